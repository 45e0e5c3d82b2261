/**
 * Builds the StatefulSet that brokers, combined nodes and dedicated controllers have in common. An init script prepares
 * each pod's server.properties, identity and storage. The pods start, stop and restart one at a time without losing
 * data.
 */

import type { types } from "@pulumi/kubernetes";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { NODE_METRICS_CONFIG } from "../../kafka/metrics.ts";
import { CONVERTED_KEYSTORES_DIR, NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import { renderProperties } from "../../kafka/properties.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { CONFIG_REVISION_ANNOTATION } from "../shared/api/nodeSetNames.ts";
import { shortDigest } from "../shared/digest.ts";
import { nodeLoggingConfig } from "../shared/logging.ts";
import { memoize } from "../shared/memoize.ts";
import { NODE_UPDATE_STRATEGY, volumeClaimTemplates } from "../shared/statefulSets.ts";
import { splitStaticAndDynamic } from "./config/serverProperties.ts";
import { kafkaPodSpec, nodeLoggingOptions } from "./nodePod.ts";
import type { KafkaNodeSetArgs } from "./nodeSetArgs.ts";
import { SIDECAR_CONTRACT } from "./sidecarContract.ts";
import { kafkaInitScript } from "./start/startScripts.ts";
import { zoneLookupScript } from "./start/zone.ts";

/**
 * Returns the files of the ConfigMap: server.properties with placeholders, the init script and the other files that the
 * server reads.
 */
export function nodeConfigFiles(args: KafkaNodeSetArgs): Record<string, string> {
  const { distribution, nodeIdBase, node, zookeeper, zones, externalHosts, externalPortBase, firstVoters, tokens } =
    args;
  // Omit the version if it is the default, because some Kafka builds use different names for it.
  const metadataVersion =
    args.metadataVersion === defaultMetadataVersion(args.version) ? undefined : args.metadataVersion;
  const logging = nodeLoggingConfig({ ...nodeLoggingOptions(args), levels: args.logLevels });
  const initialScramUsers = storesInitialUsers(args) ? args.initialScramUsers : undefined;
  return {
    [NODE_CONFIG_FILES.properties]: renderProperties(args.properties),
    ...Object.fromEntries(Object.entries(args.admin).map(([file, text]) => [file, renderProperties(text)])),
    [NODE_CONFIG_FILES.init]: kafkaInitScript({
      distribution,
      nodeIdBase,
      metadataVersion,
      zones,
      externalHosts,
      externalPortBase,
      node,
      zookeeper,
      initialScramUsers,
      firstVoters,
      bootstrapsFromSnapshot: requireKafkaVersionInfo(args.version).bootstrapsFromSnapshot,
      tokens,
      convertedKeystores: args.listenerCertificates?.some(({ source }) => source === "secret")
        ? CONVERTED_KEYSTORES_DIR
        : undefined,
      sizeSetting: args.sizeSetting ?? `${args.kind === "broker" ? "kafka" : "controllers"}.storage.data`,
    }),
    ...(args.zones === "node" ? { [NODE_CONFIG_FILES.zoneScript]: zoneLookupScript() } : {}),
    [logging.file]: logging.text,
    [NODE_CONFIG_FILES.revision]: restartDigest(args),
  };
}

/**
 * Whether the node writes the initial SCRAM users. On KRaft the voters store them, and on ZooKeeper any broker may
 * write them.
 */
const storesInitialUsers = ({ listeners, node }: KafkaNodeSetArgs): boolean =>
  node === "zookeeper" || listeners.some(({ purpose }) => purpose === "CONTROLLER");

export function kafkaStatefulSetSpec(args: KafkaNodeSetArgs): types.input.apps.v1.StatefulSetSpec {
  return {
    replicas: args.replicas,
    serviceName: args.headless,
    selector: { matchLabels: args.selector },
    // A cold start needs several pods at once, and a bad revision must not block the next rollout.
    podManagementPolicy: "Parallel",
    updateStrategy: NODE_UPDATE_STRATEGY,
    persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Retain" },
    template: {
      metadata: {
        labels: args.labels,
        annotations: {
          [CONFIG_REVISION_ANNOTATION]: restartDigest(args),
          ...meshAnnotations(args),
        },
      },
      spec: kafkaPodSpec(args),
    },
    volumeClaimTemplates: volumeClaimTemplates(args.storage, args.selector),
  };
}

/**
 * Keeps the sidecar's traffic out of the service mesh. The mesh proxy may exit as soon as the pod terminates, and peers
 * could then no longer agree on which node stops next.
 */
const meshAnnotations = ({ metrics }: KafkaNodeSetArgs) => ({
  // Prometheus may be outside the mesh.
  "traffic.sidecar.istio.io/excludeInboundPorts": [
    SIDECAR_CONTRACT.port,
    ...(metrics ? [NODE_METRICS_CONFIG.port] : []),
  ].join(","),
  "traffic.sidecar.istio.io/excludeOutboundPorts": String(SIDECAR_CONTRACT.port),
  // A native proxy (Istio 1.24) starts before the server and exits after it, so a node that waits to stop keeps its
  // network.
  "sidecar.istio.io/nativeSidecar": "true",
});

/**
 * Returns a digest of everything that the server reads only at startup: the logging configuration and the static
 * properties, ignoring order and comments. It excludes the init script, which has already run, the files for admin
 * tools, which are read on every use, and the declared log levels, which the sidecar applies to the running server.
 * It also excludes the properties that can wait for the next restart.
 */
const restartDigest = memoize((args: KafkaNodeSetArgs): string => {
  const urgent = args.properties.filter(({ waitsForRestart }) => !waitsForRestart);
  return shortDigest({
    properties: Object.fromEntries(splitStaticAndDynamic(urgent, args.version).restart),
    logging: nodeLoggingConfig(nodeLoggingOptions(args)).text,
    // The init script substitutes these values for placeholders in the properties.
    ...(args.externalHosts === undefined ? {} : { externalHosts: args.externalHosts }),
    ...(args.externalPortBase === undefined ? {} : { externalPortBase: args.externalPortBase }),
  });
});
