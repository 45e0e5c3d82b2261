/** Finds the objects to which a pod refers. */
import type { V1PodSpec } from "@kubernetes/client-node";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";

export interface PodReference {
  readonly kind: "ConfigMap" | "Secret";
  readonly name: string;
}

/** Returns the ConfigMaps and Secrets without which the kubelet does not start a pod. */
export function listRequiredReferences({
  volumes = [],
  initContainers = [],
  containers,
}: V1PodSpec | ApiJson<V1PodSpec, "containers">): PodReference[] {
  const allContainers = [...initContainers, ...containers];
  // The kubelet skips a volume that no container mounts.
  const mountNames = new Set(allContainers.flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name)));
  const mounted = volumes.filter(({ name }) => mountNames.has(name));
  const sources = [
    ...mounted.map(({ configMap, secret }) => ({
      configMap,
      secret: { name: secret?.secretName, optional: secret?.optional },
    })),
    ...mounted.flatMap(({ projected }) => projected?.sources ?? []),
    ...allContainers.flatMap(({ env = [], envFrom = [] }) => [
      ...env.map(({ valueFrom }) => ({ configMap: valueFrom?.configMapKeyRef, secret: valueFrom?.secretKeyRef })),
      ...envFrom.map(({ configMapRef, secretRef }) => ({ configMap: configMapRef, secret: secretRef })),
    ]),
  ];
  return sources.flatMap(({ configMap, secret }) => [
    ...(configMap?.name && !configMap.optional ? [{ kind: "ConfigMap", name: configMap.name } as const] : []),
    ...(secret?.name && !secret.optional ? [{ kind: "Secret", name: secret.name } as const] : []),
  ]);
}
