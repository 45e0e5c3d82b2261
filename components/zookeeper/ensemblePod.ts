/** Builds the pod of a ZooKeeper member. An init container writes the member's id before the server starts. */

import type { types } from "@pulumi/kubernetes";
import { certificateMount, certificateVolume } from "../certificates/volume.ts";
import { nodeSetConfigMapName } from "../shared/api/nodeSetNames.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import { emptyDirVolume, HARDENED_CONTAINER_SPEC, HARDENED_POD_SPEC, podPlacement } from "../shared/pod.ts";
import { zoneLimitPlacement } from "../shared/scheduling/zoneLimit.ts";
import { nodeConfigVolume } from "../shared/statefulSets.ts";
import type { ZooKeeperSetArgs } from "./args.ts";
import { zookeeperTlsStage } from "./ensembleTls.ts";
import { enabledZooKeeperPorts, ZOOKEEPER_PATHS, type ZooKeeperPort } from "./zookeeper.ts";
import {
  ZOOKEEPER_ENV,
  ZOOKEEPER_LIVENESS_COMMAND,
  ZOOKEEPER_READINESS_COMMAND,
  ZOOKEEPER_START_COMMAND,
  zookeeperInitCommand,
  zookeeperPreStopCommand,
} from "./zookeeperScripts.ts";

/** A service mesh reads the protocol from the prefix of the port name. */
export const ZOOKEEPER_PORT_NAMES: Readonly<Record<ZooKeeperPort, string>> = {
  client: "tcp-client",
  secure: "tcp-secure",
  peer: "tcp-peer",
  election: "tcp-election",
  metrics: "http-metrics",
};

const PURPOSES = ["client", "secure", "peer", "election", "metrics"] as const;

/** Returns the name and number of each requested port that the members have open. */
export function zookeeperNamedPorts(
  { security }: ZooKeeperSetArgs["ensemble"],
  purposes: readonly ZooKeeperPort[] = PURPOSES,
) {
  const open = enabledZooKeeperPorts(zookeeperTlsStage({ security }));
  return purposes.flatMap((purpose) => {
    const port = open[purpose];
    return port === undefined ? [] : [{ name: ZOOKEEPER_PORT_NAMES[purpose], port }];
  });
}

const PROBE_PERIOD_SECONDS = 10;
/** This period is short, because every start and every step of a rolling restart waits for the next probe. */
const STARTUP_PERIOD_SECONDS = 2;

const probe = (command: readonly string[], failureThreshold: number, periodSeconds = PROBE_PERIOD_SECONDS) => ({
  exec: { command: [...command] },
  periodSeconds,
  timeoutSeconds: 5,
  failureThreshold,
});

export function zookeeperPodSpec(args: ZooKeeperSetArgs): types.input.core.v1.PodSpec {
  const { log } = ZOOKEEPER_PATHS;
  const logFormat = args.ensemble.logging?.format;
  const mounts = [
    { name: "data", mountPath: ZOOKEEPER_PATHS.data },
    ...(args.storage.logs ? [{ name: "logs", mountPath: log }] : []),
    { name: "config", mountPath: ZOOKEEPER_PATHS.config, readOnly: true },
    { name: "rendered", mountPath: ZOOKEEPER_PATHS.rendered },
    { name: "tmp", mountPath: "/tmp" },
    ...(args.certificate ? [certificateMount(ZOOKEEPER_PATHS.certificates)] : []),
  ];
  const shared = { ...HARDENED_CONTAINER_SPEC, image: args.image, resources: args.resources, volumeMounts: mounts };
  return {
    ...HARDENED_POD_SPEC,
    ...podPlacement(args.scheduling, args.selector),
    ...zoneLimitPlacement(args),
    serviceAccountName: args.name,
    terminationGracePeriodSeconds: toSecondsRoundedUp(args.terminationGrace),
    initContainers: [{ ...shared, name: "prepare", command: withLogWrapper(zookeeperInitCommand(), logFormat) }],
    containers: [
      {
        ...shared,
        name: "zookeeper",
        command: withLogWrapper(ZOOKEEPER_START_COMMAND, logFormat),
        lifecycle: {
          preStop: { exec: { command: zookeeperPreStopCommand(toSecondsRoundedUp(args.terminationGrace / 2)) } },
        },
        env: Object.entries(ZOOKEEPER_ENV).map(([name, value]) => ({ name, value })),
        ports: zookeeperNamedPorts(args.ensemble).map(({ name, port }) => ({ name, containerPort: port })),
        // Startup only requires a response, because a member cannot serve until a majority has started.
        startupProbe: probe(
          ZOOKEEPER_LIVENESS_COMMAND,
          Math.ceil(toSecondsRoundedUp(args.startupBudget) / STARTUP_PERIOD_SECONDS),
          STARTUP_PERIOD_SECONDS,
        ),
        livenessProbe: probe(ZOOKEEPER_LIVENESS_COMMAND, 6),
        readinessProbe: probe(ZOOKEEPER_READINESS_COMMAND, 2),
      },
    ],
    volumes: [
      nodeConfigVolume(nodeSetConfigMapName(args.name), args.voters),
      emptyDirVolume("rendered", "1Mi"),
      emptyDirVolume("tmp"),
      ...(args.certificate ? [certificateVolume(args.certificate)] : []),
    ],
  };
}
