/**
 * Builds the pod of a Kafka node. It contains the sidecar and the Kafka container, which prepares configuration and
 * storage before it starts the server.
 */

import type { types } from "@pulumi/kubernetes";
import { type KafkaListener, type ListenerPurpose, listenerPortName } from "../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import type { KafkaProperty } from "../../kafka/properties.ts";
import { certificateVolume } from "../certificates/volume.ts";
import { CONFIG_REVISION_ANNOTATION, nodeSetConfigMapName } from "../shared/api/nodeSetNames.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { CLUSTER_ID_DEFERRED_KEY, deferred } from "../shared/deferred.ts";
import { initContainerEnvironment, kafkaServerEnvironment } from "../shared/jvm.ts";
import { logFormatEnv } from "../shared/logs/format.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import { emptyDirVolume, HARDENED_CONTAINER_SPEC, HARDENED_POD_SPEC, podPlacement } from "../shared/pod.ts";
import { ignoringPodsWithLabel, zoneLimitPlacement } from "../shared/scheduling/zoneLimit.ts";
import { nodeConfigVolume } from "../shared/statefulSets.ts";
import { clientTrustStorePodParts } from "./clientTrustStores.ts";
import { listenerSecretPodParts } from "./listenerSecrets.ts";
import { metricsPodParts } from "./metricsObjects.ts";
import type { KafkaNodeSetArgs } from "./nodeSetArgs.ts";
import { sidecarContainer, sidecarVolume } from "./sidecarObjects.ts";
import { kafkaProbes, stopGateLifecycle } from "./start/probes.ts";
import { kafkaInitCommand, kafkaStartCommand } from "./start/startScripts.ts";
import { tokenAuthPodParts } from "./tokenKeys.ts";
import { zoneInitContainer, zoneTokenVolume } from "./zone.ts";

export function kafkaPodSpec(args: KafkaNodeSetArgs): types.input.core.v1.PodSpec {
  const metrics = metricsPodParts(args.metrics, args.sidecar.resources);
  const tokens = tokenAuthPodParts(args.tokens);
  const listenerSecrets = listenerSecretPodParts(args.listenerCertificates);
  const clientTrustStores = clientTrustStorePodParts(args.clientTrustStores);
  const { tiered } = args;
  const mounts = [
    { name: "data", mountPath: KAFKA_NODE_PATHS.data },
    { name: "logs", mountPath: KAFKA_NODE_PATHS.logs },
    { name: "config", mountPath: KAFKA_NODE_PATHS.config, readOnly: true },
    { name: "rendered", mountPath: KAFKA_NODE_PATHS.rendered },
    { name: "tmp", mountPath: KAFKA_NODE_PATHS.tmp },
    ...secretMounts(args),
    ...metrics.mounts,
    ...tokens.mounts,
    ...listenerSecrets.mounts,
    ...clientTrustStores.mounts,
    ...(tiered?.mounts ?? []),
  ];
  const zoneReader = args.zones === "node" ? args.zoneReader : undefined;
  return {
    ...HARDENED_POD_SPEC,
    ...nodePlacement(args),
    serviceAccountName: args.serviceAccount ?? args.name,
    terminationGracePeriodSeconds: toSecondsRoundedUp(args.terminationGrace),
    initContainers: [
      ...(zoneReader ? [zoneInitContainer(zoneReader, args.logFormat)] : []),
      ...metrics.initContainers,
      ...(tiered?.initContainers ?? []),
    ],
    containers: [
      {
        ...HARDENED_CONTAINER_SPEC,
        name: "kafka",
        image: args.image,
        resources: tiered?.resources ?? args.resources,
        volumeMounts: mounts,
        // The init script runs in this container, because each init container adds at least a second to every restart.
        command: withLogWrapper(
          [
            ...initScriptEnvPrefix(args),
            ...kafkaInitCommand(),
            ...serverEnvPrefix(args),
            ...kafkaStartCommand(args.distribution),
          ],
          args.logFormat,
        ),
        lifecycle: stopGateLifecycle(args.terminationGrace),
        env: [
          { name: "CLUSTER_ID", value: deferred(CLUSTER_ID_DEFERRED_KEY) },
          {
            name: "REVISION",
            valueFrom: { fieldRef: { fieldPath: `metadata.annotations['${CONFIG_REVISION_ANNOTATION}']` } },
          },
          ...toEnvVars(containerVariables(args)),
          ...(tiered?.env ?? []),
        ],
        ports: [
          ...args.listeners.map((listener) => ({ name: listenerPortName(listener), containerPort: listener.port })),
          ...metrics.ports,
        ],
        ...kafkaProbes(listenerPortName(peerListener(args.listeners)), args.startupBudget),
      },
      sidecarContainer(
        args.sidecar,
        args.terminationGrace,
        [
          ...secretMounts(args),
          ...tokens.sidecar.mounts,
          ...listenerSecrets.sidecar.mounts,
          ...clientTrustStores.mounts,
        ],
        [...tokens.sidecar.env, ...listenerSecrets.sidecar.env, ...logFormatEnv(args.logFormat)],
      ),
    ],
    volumes: [
      nodeConfigVolume(nodeSetConfigMapName(args.name), args.voters),
      sidecarVolume(args.sidecar),
      ...secretVolumes(args),
      emptyDirVolume("rendered", "1Mi"),
      emptyDirVolume("tmp"),
      ...(args.storage.logs ? [] : [emptyDirVolume("logs")]),
      ...(zoneReader ? [zoneTokenVolume] : []),
      ...metrics.volumes,
      ...tokens.volumes,
      ...listenerSecrets.volumes,
      ...clientTrustStores.volumes,
      ...(tiered?.volumes ?? []),
    ],
  };
}

function nodePlacement(args: KafkaNodeSetArgs): Partial<types.input.core.v1.PodSpec> {
  const { scheduling, selector, antiAffinitySelector, spreadIgnores } = args;
  const placement = { ...podPlacement(scheduling, selector, antiAffinitySelector), ...zoneLimitPlacement(args) };
  return spreadIgnores === undefined ? placement : ignoringPodsWithLabel(placement, spreadIgnores);
}

/** Mounts whole folders, because the kubelet never updates a file that is mounted with `subPath`. */
const secretMounts = (args: KafkaNodeSetArgs) =>
  secretVolumes(args).map(({ name }) => ({ name, mountPath: KAFKA_NODE_PATHS[name], readOnly: true }));
const secretVolumes = ({ secret, certificate, listenerCertificates }: KafkaNodeSetArgs) => [
  ...(secret === undefined ? [] : [{ name: "secrets" as const, secret: { secretName: secret } }]),
  ...(certificate === undefined
    ? []
    : [
        certificateVolume(
          certificate,
          listenerCertificates?.filter(({ source }) => source === "issuer"),
        ),
      ]),
];

/** Returns the listener that other Kafka nodes use. Probes check this listener, because clients cannot overload it. */
const peerListener = (listeners: readonly KafkaListener[]): { purpose: ListenerPurpose; used: boolean } => ({
  purpose: listeners.some(({ purpose }) => purpose === "REPLICATION") ? "REPLICATION" : "CONTROLLER",
  used: true,
});

export const nodeLoggingOptions = ({
  version,
  storage,
  secret,
  tokens,
  subjectPrincipals = false,
  logFormat,
}: KafkaNodeSetArgs) => ({
  version,
  logVolume: Boolean(storage.logs),
  // If the nodes have passwords, all clients authenticate and an authorizer is active.
  audit: secret !== undefined,
  tokens: tokens !== undefined,
  subjectPrincipals,
  logFormat,
});

/**
 * Returns the variables for the whole container, which is only the log folder. Admin tools run in this container
 * (`kubectl exec`), share its memory and inherit its environment. If they inherited the server's heap size, each tool
 * would use as much memory as the server.
 */
const containerVariables = (args: KafkaNodeSetArgs) => serverVariables(args).filter(([name]) => name === "LOG_DIR");
const initScriptEnvPrefix = (args: KafkaNodeSetArgs) => envCommand(initContainerEnvironment(nodeLoggingOptions(args)));
const serverEnvPrefix = (args: KafkaNodeSetArgs) => envCommand(serverVariables(args));
const envCommand = (variables: readonly KafkaProperty[]) => [
  "env",
  ...variables.filter(([name]) => name !== "LOG_DIR").map(([name, value]) => `${name}=${value}`),
];
const serverVariables = (args: KafkaNodeSetArgs) =>
  kafkaServerEnvironment({
    ...args,
    ...nodeLoggingOptions(args),
    agents: [...metricsPodParts(args.metrics, args.sidecar.resources).agents, ...tokenAuthPodParts(args.tokens).agents],
    tokenKeys: tokenAuthPodParts(args.tokens).files,
  });

const toEnvVars = (variables: readonly KafkaProperty[]) => variables.map(([name, value]) => ({ name, value }));
