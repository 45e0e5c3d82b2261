/**
 * Builds what the StatefulSets of brokers, controllers, ZooKeeper and ksqlDB have in common: volumes, configuration and
 * deletion protection.
 */
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { type NodeSetTimings, nodeSetTimeouts, toSecondsRoundedUp } from "./availability.ts";
import { SKIP_AWAIT_ANNOTATION } from "./commonObjects.ts";
import type { Labels } from "./labels.ts";

export interface NodeStorageSettings {
  /** The StorageClass, or null to use the cluster's default. */
  readonly class: string | null;
  readonly data: string;
  /**
   * The size of a second volume for application, GC and audit logs. If it is null, the logs go to temporary storage.
   */
  readonly logs?: string | null;
}

/**
 * Returns the Pulumi resource options for a StatefulSet that holds data.
 * @param deletionProtection whether Pulumi must refuse to delete or replace the StatefulSet
 */
export function statefulSetResourceOptions(
  args: NodeSetTimings,
  deletionProtection: boolean,
): pulumi.CustomResourceOptions {
  const times = nodeSetTimeouts(args);
  return {
    protect: deletionProtection,
    // Ignore changes to the claim templates. Kubernetes cannot update them in place, so Pulumi would replace the
    // StatefulSet and stop every node at once. A separate Job expands the volumes instead.
    ignoreChanges: ["spec.volumeClaimTemplates"],
    customTimeouts: {
      create: `${toSecondsRoundedUp(times.create)}s`,
      update: `${toSecondsRoundedUp(times.update)}s`,
      delete: `${toSecondsRoundedUp(times.delete)}s`,
    },
  };
}

/**
 * Returns the annotation that decides what happens to the pods when their StatefulSet is deleted. With deletion
 * protection they keep running, so that a StatefulSet that is recreated for new claim templates can adopt them. This
 * only works if the old object already has the annotation. Without protection the pods are deleted, because `destroy`
 * would otherwise leave them behind. `foreground` is never used, because some networks disconnect a pod before it has
 * shut down (Strimzi proposal 139).
 */
export const deletionPolicyAnnotation = (deletionProtection: boolean): Record<string, string> => ({
  "pulumi.com/deletionPropagationPolicy": deletionProtection ? "orphan" : "background",
});

export const VOLUME_SIZES_ANNOTATION = "kafka-platform/volumes";

/**
 * Returns an annotation with the configured volume sizes, so that a change shows up in the plan even though claim
 * templates are ignored.
 */
export const volumeSizesAnnotation = (storage: NodeStorageSettings): Record<string, string> => ({
  [VOLUME_SIZES_ANNOTATION]: listVolumeSizes(storage)
    .map(([name, size]) => `${name}=${size}`)
    .join(","),
});

/**
 * The update strategy of brokers, controllers and ZooKeeper. Kubernetes' rolling update would stop a healthy pod while
 * another pod is down, so a Job restarts the pods instead (see components/restartJobs.ts). A pod that is
 * lost in the meantime comes back with the new template, which matches the new ConfigMap.
 */
export const NODE_UPDATE_STRATEGY = { type: "OnDelete" } as const;

/**
 * Returns the annotations of a StatefulSet of brokers, controllers or ZooKeeper. Pulumi must not wait for its pods,
 * because a pod that is down would keep the Job that replaces it from starting.
 */
export const nodeSetAnnotations = (
  storage: NodeStorageSettings,
  deletionProtection: boolean,
): Record<string, string> => ({
  ...SKIP_AWAIT_ANNOTATION,
  ...deletionPolicyAnnotation(deletionProtection),
  ...volumeSizesAnnotation(storage),
});

/** Returns the claim templates for a StatefulSet's data and log volumes. */
export function volumeClaimTemplates(
  storage: NodeStorageSettings,
  labels: Labels,
): types.input.core.v1.PersistentVolumeClaim[] {
  return listVolumeSizes(storage).map(([name, size]) => ({
    metadata: { name, labels },
    spec: {
      accessModes: ["ReadWriteOnce"],
      ...(storage.class === null ? {} : { storageClassName: storage.class }),
      resources: { requests: { storage: size } },
    },
  }));
}

export function listVolumeSizes(storage: NodeStorageSettings): (readonly [name: string, size: string])[] {
  return [["data", storage.data], ...(storage.logs ? [["logs", storage.logs] as const] : [])];
}

/**
 * Returns the name of the ConfigMap that lists the pods that have been voters of the metadata quorum.
 * @param brokers the name of the brokers' StatefulSet
 */
export const votersConfigMapName = (brokers: string): string => `${brokers}-voters`;

/** Returns a volume that combines a pod's ConfigMap with the voters' ConfigMap, if that exists. */
export const nodeConfigVolume = (config: string, voters: string) => ({
  name: "config",
  projected: { sources: [{ configMap: { name: config } }, { configMap: { name: voters, optional: true } }] },
});
