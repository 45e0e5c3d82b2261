import type { EmbeddedClusterPaths } from "../layout.ts";
import { applyClusterObject } from "./api.ts";

/**
 * The default StorageClass and the names that stack files commonly use. All of them store volumes in folders on this
 * machine.
 */
const classNames = ["standard", "fast-ssd", "gp3"];

/** Applies the provisioner's namespace and scripts, and the StorageClasses. */
export async function applyLocalStorageClasses(paths: EmbeddedClusterPaths): Promise<void> {
  const namespace = "local-path-storage";
  await applyClusterObject(paths, `/api/v1/namespaces/${namespace}`, {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: namespace },
  });
  await applyClusterObject(paths, `/api/v1/namespaces/${namespace}/configmaps/local-path-config`, {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "local-path-config", namespace },
    data: { setup: 'mkdir -p "$VOL_DIR"\n', teardown: 'rm -rf "$VOL_DIR"\n' },
  });
  for (const name of classNames) {
    await applyClusterObject(paths, `/apis/storage.k8s.io/v1/storageclasses/${name}`, {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: {
        name,
        annotations: {
          "storageclass.kubernetes.io/is-default-class": String(name === "standard"),
          // Kubernetes applies the pod's fsGroup to local volumes, as it does to cloud disks, but not to hostPath
          // volumes.
          defaultVolumeType: "local",
        },
      },
      provisioner: "rancher.io/local-path",
      volumeBindingMode: "WaitForFirstConsumer",
      reclaimPolicy: "Delete",
      allowVolumeExpansion: true,
    });
  }
}
