/**
 * What brokers, combined nodes and dedicated controllers share: the pods of a StatefulSet whose server.properties, identity
 * and storage an init script prepares, and which come up, stop and roll one at a time without losing data.
 */
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { NODE_METRICS } from "../../kafka/metrics.ts";
import { FILES } from "../../kafka/paths.ts";
import { renderProperties } from "../../kafka/properties.ts";
import { awaitTimes, type NodeTimes, seconds } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import { loggingConfig } from "../shared/logging.ts";
import { ROLLING_UPDATE } from "../shared/pod.ts";
import { splitDynamic } from "./config/serverProperties.ts";
import { logsOf, nodePod, REVISION } from "./nodePod.ts";
import type { NodeSetArgs, NodeStorage } from "./nodeSetArgs.ts";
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
  const firstUsers = votes(args) ? args.firstUsers : undefined;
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
      firstUsers,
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

/**
 * Options of a StatefulSet that holds data.
 * @param deletionProtection refuse to delete or replace it
 */
export function nodeSetOptions(args: NodeTimes, deletionProtection: boolean): pulumi.CustomResourceOptions {
  const times = awaitTimes(args);
  return {
    protect: deletionProtection,
    // Claim templates cannot change in place, and replacing the set would stop every node at once: growing volumes is a
    // step of its own.
    ignoreChanges: ["spec.volumeClaimTemplates"],
    customTimeouts: {
      create: `${seconds(times.create)}s`,
      update: `${seconds(times.update)}s`,
      delete: `${seconds(times.delete)}s`,
    },
  };
}

/**
 * How a deletion of the StatefulSet treats its pods. Under protection they are left running, so that a set which must be
 * made anew (new claim templates) takes its own pods over; it counts only if it is on the old object already. Without
 * protection they go too, or `destroy` would leave them behind. Never `foreground`: some networks cut a pod off before it
 * has shut down (Strimzi proposal 139).
 */
export const deletionPropagation = (deletionProtection: boolean): Record<string, string> => ({
  "pulumi.com/deletionPropagationPolicy": deletionProtection ? "orphan" : "background",
});

/** The sizes that the settings ask for, so that an edit of them shows in the plan although claim templates are left alone. */
export const volumeSizes = (storage: NodeStorage): Record<string, string> => ({
  "kafka-platform/volumes": volumes(storage)
    .map(([name, size]) => `${name}=${size}`)
    .join(","),
});

/** Claim templates of a set's volumes. */
export function claims(storage: NodeStorage, labels: Labels): types.input.core.v1.PersistentVolumeClaim[] {
  return volumes(storage).map(([name, size]) => ({
    metadata: { name, labels },
    spec: {
      accessModes: ["ReadWriteOnce"],
      ...(storage.class === null ? {} : { storageClassName: storage.class }),
      resources: { requests: { storage: size } },
    },
  }));
}

export function volumes(storage: NodeStorage): (readonly [name: string, size: string])[] {
  return [["data", storage.data], ...(storage.logs ? [["logs", storage.logs] as const] : [])];
}
