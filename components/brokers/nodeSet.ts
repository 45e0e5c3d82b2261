/**
 * What brokers, combined nodes and dedicated controllers share: the pods of a StatefulSet whose server.properties, identity
 * and storage an init script prepares, and which come up, stop and roll one at a time without losing data.
 */
import type { types } from "@pulumi/kubernetes";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { NODE_METRICS } from "../../kafka/metrics.ts";
import { FILES } from "../../kafka/paths.ts";
import { renderProperties } from "../../kafka/properties.ts";
import { shortDigest } from "../shared/digest.ts";
import { loggingConfig } from "../shared/logging.ts";
import { ROLLING_UPDATE } from "../shared/pod.ts";
import { claims } from "../shared/statefulSets.ts";
import { splitDynamic } from "./config/serverProperties.ts";
import { logsOf, nodePod, REVISION } from "./nodePod.ts";
import type { NodeSetArgs } from "./nodeSetArgs.ts";
import { SIDECAR } from "./sidecarContract.ts";
import { initScript } from "./start/startScripts.ts";
import { zoneScript } from "./start/zone.ts";

/** The ConfigMap's files: server.properties with placeholders, the init script and what else the server reads. */
export function nodeFiles(args: NodeSetArgs): Record<string, string> {
  const { distribution, nodeIdBase, node, zookeeper, zones, externalHosts, externalPortBase, firstVoters, tokens } =
    args;
  // Left out where it says nothing new, as some builds of Kafka know other names.
  const metadataVersion =
    args.metadataVersion === defaultMetadataVersion(args.version) ? undefined : args.metadataVersion;
  const logging = loggingConfig(logsOf(args));
  const initialScramUsers = votes(args) ? args.initialScramUsers : undefined;
  return {
    [FILES.properties]: renderProperties(args.properties),
    ...Object.fromEntries(Object.entries(args.admin).map(([file, text]) => [file, renderProperties(text)])),
    [FILES.init]: initScript({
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
      tokens,
      sizeSetting: `${args.kind === "broker" ? "kafka" : "controllers"}.storage.data`,
    }),
    ...(args.zones === "node" ? { [FILES.zoneScript]: zoneScript() } : {}),
    [logging.file]: logging.text,
    [FILES.revision]: restartDigest(args),
  };
}

/** Voters keep what new storage begins with; on ZooKeeper any broker may write it there. */
const votes = ({ listeners, node }: NodeSetArgs): boolean =>
  node === "zookeeper" || listeners.some(({ purpose }) => purpose === "CONTROLLER");

export function nodeSetSpec(args: NodeSetArgs): types.input.apps.v1.StatefulSetSpec {
  return {
    replicas: args.replicas,
    serviceName: args.headless,
    selector: { matchLabels: args.selector },
    // A cold start needs peers, and one bad revision must not block the way to the next.
    podManagementPolicy: "Parallel",
    updateStrategy: ROLLING_UPDATE,
    // No minReadySeconds: ready is in sync, and the gate before each stop asks all peers anew. A wait would only make a roll
    // longer, by more than it says (the controller counts in whole seconds and may sleep until something else happens).
    persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Retain" },
    template: {
      metadata: {
        labels: args.labels,
        annotations: {
          [REVISION]: restartDigest(args),
          ...outsideMesh(args),
        },
      },
      spec: nodePod(args),
    },
    volumeClaimTemplates: claims(args.storage, args.selector),
  };
}

/** A mesh's proxy may leave as soon as its pod is told to stop: peers could no longer ask whose turn it is. */
const outsideMesh = ({ metrics }: NodeSetArgs) => ({
  // Prometheus may be outside the mesh.
  "traffic.sidecar.istio.io/excludeInboundPorts": [SIDECAR.port, ...(metrics ? [NODE_METRICS.port] : [])].join(","),
  "traffic.sidecar.istio.io/excludeOutboundPorts": String(SIDECAR.port),
  // One that starts before the server and ends after it (Istio 1.24): else a node that waits to stop could reach nobody.
  "sidecar.istio.io/nativeSidecar": "true",
});

/**
 * Changes with what a running server reads at its start alone: its logging, and the properties that it does not take over
 * while it runs, whatever their order and comments. The init script does not count: it has done its work; nor do the files
 * for tools, which each of them reads anew.
 */
function restartDigest(args: NodeSetArgs): string {
  return shortDigest({
    properties: Object.fromEntries(splitDynamic(args.properties, args.version).restart),
    logging: loggingConfig(logsOf(args)).text,
    // The init script puts them in place of words in the properties.
    ...(args.externalHosts === undefined ? {} : { externalHosts: args.externalHosts }),
    ...(args.externalPortBase === undefined ? {} : { externalPortBase: args.externalPortBase }),
  });
}
