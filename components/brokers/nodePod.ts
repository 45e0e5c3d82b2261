/** The pod of a Kafka node: the sidecar, and the server, whose container prepares configuration and storage first. */

import type { types } from "@pulumi/kubernetes";
import type { Listener, ListenerPurpose } from "../../kafka/listeners.ts";
import { NODE_PATHS } from "../../kafka/paths.ts";
import type { Property } from "../../kafka/properties.ts";
import { certificateVolume } from "../certificates/volume.ts";
import { seconds } from "../shared/availability.ts";
import { initEnvironment, serverEnvironment } from "../shared/jvm.ts";
import { CLUSTER_ID, learned } from "../shared/learned.ts";
import { hardenedContainer, hardenedPod, placement, scratch } from "../shared/pod.ts";
import { configName, configVolume } from "../shared/statefulSets.ts";
import { metricsParts } from "./metricsObjects.ts";
import type { NodeSetArgs } from "./nodeSetArgs.ts";
import { sidecarContainer, sidecarVolume } from "./sidecarObjects.ts";
import { nodeProbes, stopGate } from "./start/probes.ts";
import { initCommand, startCommand } from "./start/startScripts.ts";
import { tokenParts } from "./tokenKeys.ts";
import { zoneContainer, zoneVolume } from "./zone.ts";

/** Annotation that changes with whatever a running server reads at its start alone. */
export const REVISION = "kafka-platform/config";

export function nodePod(args: NodeSetArgs): types.input.core.v1.PodSpec {
  const metrics = metricsParts(args.metrics, args.sidecar.resources);
  const tokens = tokenParts(args.tokens);
  const { tiered } = args;
  const mounts = [
    { name: "data", mountPath: NODE_PATHS.data },
    { name: "logs", mountPath: NODE_PATHS.logs },
    { name: "config", mountPath: NODE_PATHS.config, readOnly: true },
    { name: "rendered", mountPath: NODE_PATHS.rendered },
    { name: "tmp", mountPath: NODE_PATHS.tmp },
    ...secretMounts(args),
    ...metrics.mounts,
    ...tokens.mounts,
    ...(tiered?.mounts ?? []),
  ];
  const zoneReader = args.zones === "node" ? args.zoneReader : undefined;
  return {
    ...hardenedPod,
    ...placement(args.scheduling, args.selector),
    serviceAccountName: args.name,
    terminationGracePeriodSeconds: seconds(args.terminationGrace),
    initContainers: [
      ...(zoneReader ? [zoneContainer(zoneReader)] : []),
      ...metrics.initContainers,
      ...(tiered?.initContainers ?? []),
    ],
    containers: [
      {
        ...hardenedContainer,
        name: "kafka",
        image: args.image,
        resources: tiered?.resources ?? args.resources,
        volumeMounts: mounts,
        // In one container, as each further one before the server's costs a start, and a roll, a second and more.
        command: [...forInitScript(args), ...initCommand(), ...forServer(args), ...startCommand(args.distribution)],
        lifecycle: stopGate(args.terminationGrace),
        env: [
          { name: "CLUSTER_ID", value: learned(CLUSTER_ID) },
          { name: "REVISION", valueFrom: { fieldRef: { fieldPath: `metadata.annotations['${REVISION}']` } } },
          ...environment(forEveryone(args)),
          ...(tiered?.env ?? []),
        ],
        ports: [
          ...args.listeners.map((listener) => ({ name: portName(listener), containerPort: listener.port })),
          ...metrics.ports,
        ],
        ...nodeProbes(portName(peerListener(args.listeners)), args.startupBudget),
      },
      sidecarContainer(
        args.sidecar,
        args.terminationGrace,
        [...secretMounts(args), ...tokens.sidecar.mounts],
        tokens.sidecar.env,
      ),
    ],
    volumes: [
      configVolume(configName(args.name), args.voters),
      sidecarVolume(args.sidecar),
      ...secretVolumes(args),
      scratch("rendered", "1Mi"),
      scratch("tmp"),
      ...(args.storage.logs ? [] : [scratch("logs")]),
      ...(zoneReader ? [zoneVolume] : []),
      ...metrics.volumes,
      ...tokens.volumes,
      ...(tiered?.volumes ?? []),
    ],
  };
}

/** Whole folders: a file that is mounted by itself would never be brought up to date. */
const secretMounts = (args: NodeSetArgs) =>
  secretVolumes(args).map(({ name }) => ({ name, mountPath: NODE_PATHS[name], readOnly: true }));
const secretVolumes = ({ secret, certificate }: NodeSetArgs) => [
  ...(secret === undefined ? [] : [{ name: "secrets" as const, secret: { secretName: secret } }]),
  ...(certificate === undefined ? [] : [certificateVolume(certificate)]),
];

/** At most 15 characters, and a mesh reads the protocol from the prefix. */
const PORT_NAMES: Readonly<Record<ListenerPurpose, readonly [used: string, alongside: string]>> = {
  CLIENT: ["tcp-client", "tcp-client-2"],
  REPLICATION: ["tcp-replication", "tcp-replica-2"],
  CONTROLLER: ["tcp-controller", "tcp-control-2"],
  EXTERNAL: ["tcp-external", "tcp-external-2"],
  MIRROR: ["tcp-mirror", "tcp-mirror-2"],
};
export const portName = ({ purpose, used }: Pick<Listener, "purpose" | "used">): string =>
  PORT_NAMES[purpose][used ? 0 : 1];

/** The listener that peers use: the one that shows a node alive, whatever clients may do to theirs. */
const peerListener = (listeners: readonly Listener[]): Pick<Listener, "purpose" | "used"> => ({
  purpose: listeners.some(({ purpose }) => purpose === "REPLICATION") ? "REPLICATION" : "CONTROLLER",
  used: true,
});

export const logsOf = ({ version, storage, secret, tokens }: NodeSetArgs) => ({
  version,
  logVolume: Boolean(storage.logs),
  // Where nodes have passwords everybody logs in, and an authorizer decides.
  audit: secret !== undefined,
  tokens: tokens !== undefined,
});

/**
 * Admin tools are run in the server's container (`kubectl exec`), share its memory and inherit its environment: with the
 * server's heap each of them would take as much again. So they get only the folder for logs, and their own small defaults.
 */
const forEveryone = (args: NodeSetArgs) => serverVariables(args).filter(([name]) => name === "LOG_DIR");
const forInitScript = (args: NodeSetArgs) => assigned(initEnvironment(logsOf(args)));
const forServer = (args: NodeSetArgs) => assigned(serverVariables(args));
const assigned = (variables: readonly Property[]) => [
  "env",
  ...variables.filter(([name]) => name !== "LOG_DIR").map(([name, value]) => `${name}=${value}`),
];
const serverVariables = (args: NodeSetArgs) =>
  serverEnvironment({
    ...args,
    ...logsOf(args),
    agents: [...metricsParts(args.metrics, args.sidecar.resources).agents, ...tokenParts(args.tokens).agents],
    tokenKeys: tokenParts(args.tokens).files,
  });

const environment = (variables: readonly Property[]) => variables.map(([name, value]) => ({ name, value }));
