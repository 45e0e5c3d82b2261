/** What the StatefulSets of brokers, controllers, ZooKeeper and ksqlDB have in common: volumes, configuration, protection. */
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { awaitTimes, type NodeTimes, seconds } from "./availability.ts";
import type { Labels } from "./labels.ts";

export interface NodeStorage {
  /** StorageClass; null for the cluster's default. */
  readonly class: string | null;
  readonly data: string;
  /** A second volume for application, GC and audit logs; null for scratch space. */
  readonly logs?: string | null;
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

/** Name of the ConfigMap that belongs to a set of nodes. */
export const configName = (set: string): string => `${set}-config`;

/** Name of the ConfigMap that lists the pods which have voted, by that of the brokers' set. */
export const votersName = (brokers: string): string => `${brokers}-voters`;

/** A pod's own ConfigMap and, where it is there, that of the voters, in one folder. */
export const configVolume = (config: string, voters: string) => ({
  name: "config",
  projected: { sources: [{ configMap: { name: config } }, { configMap: { name: voters, optional: true } }] },
});
