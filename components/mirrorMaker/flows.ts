/** Turns the replication flows in a stack's settings into MirrorMaker connectors. */

import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { producerMaxRequestBytes } from "../../kafka/recordSizes.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import type { ConnectorSpec } from "../connect/config/connector.ts";
import { toMirrorConnectorConfig } from "./config.ts";
import { type MirrorCluster, mirrorFlowConnectors } from "./connectors.ts";
import { detectManagedKafka } from "./managedKafka.ts";
import type { MirrorMakerSettingsView, RemoteClusterSettings } from "./settings.ts";

export type { MirrorMakerSettingsView, RemoteClusterSettings };

export const remoteClusterEntries = ({ mirrorMaker }: MirrorMakerSettingsView) => Object.entries(mirrorMaker.clusters);
export const isMirrorTarget = ({ direction = "to" }: RemoteClusterSettings): boolean => direction !== "from";
export const isMirrorSource = ({ direction = "to" }: RemoteClusterSettings): boolean => direction !== "to";

/**
 * Whether the remote cluster's clients can fail over to this stack, which requires that topics keep their names here.
 */
export const isFailoverSource = ({ direction, names, state }: RemoteClusterSettings): boolean =>
  direction === "from" && names === "same" && state !== "absent";

/** Returns the DNS name that moves external clients between this cluster and another, or undefined if there is none. */
export const sharedFailoverHost = ({
  externalAccess: { enabled, sharedHost },
}: MirrorMakerSettingsView): string | undefined => (enabled ? (sharedHost ?? undefined) : undefined);

/**
 * Returns the connectors of all replication flows.
 * @param localAccess how the workers connect to the stack's own brokers
 */
export function mirrorMakerConnectors(
  stack: MirrorMakerSettingsView,
  localAccess: { readonly brokers: string; readonly protocol: SecurityProtocol; readonly login?: string | undefined },
): ConnectorSpec[] {
  const { mirrorMaker, kafka } = stack;
  const local: MirrorCluster = { ...localAccess, alias: mirrorMaker.alias, replicationFactor: kafka.replicationFactor };
  return remoteClusterEntries(stack).flatMap(([alias, cluster]) => {
    const { protocol = "SASL_SSL", replicationFactor = 3, names = "prefix", state = "running" } = cluster;
    const service = detectManagedKafka(cluster.brokers);
    const remote: MirrorCluster = {
      alias,
      replicationFactor,
      protocol,
      brokers: cluster.brokers,
      login: cluster.secret === undefined ? undefined : alias,
      mechanism: cluster.mechanism ?? service?.mechanism,
      ownAuthority: (cluster.authority ?? (service === undefined ? "own" : "public")) === "own",
    };
    const config = toMirrorConnectorConfig({ ...mirrorMaker.config, ...cluster.config });
    const customRequestSize = config["producer.override.max.request.size"];
    const shared = {
      topics: cluster.topics ?? mirrorMaker.topics,
      groups: cluster.groups ?? mirrorMaker.groups,
      tasks: mirrorMaker.tasks,
      names,
      // Config sync would remove every config that is declared only on this stack. If that is a longer retention,
      // records would be deleted.
      syncsConfigs: !(isFailoverSource(cluster) && stack.topics.items.length > 0),
      state,
      monitored: stack.monitoring.enabled,
      requestBytes: customRequestSize === undefined ? producerMaxRequestBytes(stack) : Number(customRequestSize),
      skipsInternalNames: !requireKafkaVersionInfo(kafka.version).mirrorsInternalNames,
      config,
    };
    const outboundRequestBytes =
      customRequestSize === undefined ? (service?.requestBytes ?? shared.requestBytes) : shared.requestBytes;
    return [
      ...(isMirrorTarget(cluster)
        ? mirrorFlowConnectors({ ...shared, from: local, to: remote, requestBytes: outboundRequestBytes })
        : []),
      ...(isMirrorSource(cluster) ? mirrorFlowConnectors({ ...shared, from: remote, to: local }) : []),
    ];
  });
}

/**
 * Returns the connectors that replicate back to a cluster that clients have left. They run only during a failback,
 * because topics keep their names and two opposite flows would replicate each other's records.
 */
export function failbackConnectors(
  stack: MirrorMakerSettingsView,
  localAccess: Parameters<typeof mirrorMakerConnectors>[1],
): ConnectorSpec[] {
  const reversed = remoteClusterEntries(stack)
    .filter(([, cluster]) => isFailoverSource(cluster))
    .map(([alias, cluster]) => [alias, { ...cluster, direction: "to", state: "running" }] as const);
  const clusters = Object.fromEntries(reversed);
  return mirrorMakerConnectors({ ...stack, mirrorMaker: { ...stack.mirrorMaker, clusters } }, localAccess)
    .filter(({ config }) => config["connector.class"]?.endsWith(".MirrorSourceConnector"))
    .map(({ config, ...connector }) => ({
      ...connector,
      // The topics on the original cluster keep their existing configs.
      config: { ...config, "sync.topic.configs.enabled": "false", "heartbeats.replication.enabled": "false" },
    }));
}

/** Returns whether the stack runs MirrorMaker, which needs at least one remote cluster. */
export const isMirrorMakerEnabled = (stack: MirrorMakerSettingsView): boolean =>
  stack.mirrorMaker.enabled && remoteClusterEntries(stack).length > 0;
