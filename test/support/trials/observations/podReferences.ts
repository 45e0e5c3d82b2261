/** Finds the Secrets and ConfigMaps that pods need. The simulated kubelet starts a pod without them, unlike a real one. */
import type { V1PodSpec } from "@kubernetes/client-node";
import { getAtPath, isJsonObject } from "../../../../components/shared/settings/path.ts";
import { keyOf, listKind, type Snapshot } from "./snapshot.ts";

/** Matches the fields of volumes, projected volumes, `env` and `envFrom`. */
const REFERENCE_FIELD = /^(secret|configMap)(?:KeyRef|Ref)?$/;

function listRequiredKeys(value: unknown, namespace: string): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([field, child]: [string, unknown]) => {
    const [, source] = REFERENCE_FIELD.exec(field) ?? [];
    if (source === undefined || !isJsonObject(child)) return listRequiredKeys(child, namespace);
    const name = child["secretName"] ?? child["name"];
    if (child["optional"] === true || typeof name !== "string") return [];
    return [keyOf({ kind: source === "secret" ? "Secret" : "ConfigMap", metadata: { name, namespace } })];
  });
}

/** The kubelet skips a volume that no container mounts. */
function withoutUnusedVolumes({ volumes = [], initContainers = [], containers }: V1PodSpec): unknown {
  const mounts = [...initContainers, ...containers].flatMap(({ volumeMounts = [] }) => volumeMounts);
  return [initContainers, containers, volumes.filter(({ name }) => mounts.some((mount) => mount.name === name))];
}

/** Returns the keys of the missing objects without which a workload or a CronJob cannot start its next pod. */
export function listMissingPodReferences(snapshot: Snapshot): string[] {
  const keys = listKind(snapshot, "Deployment", "StatefulSet", "CronJob")
    .filter(({ spec }) => spec?.replicas !== 0 && spec?.["suspend"] !== true)
    .flatMap(({ kind, metadata, spec }) => {
      const podSpec = getAtPath(spec, [...(kind === "CronJob" ? ["jobTemplate", "spec"] : []), "template", "spec"]);
      return listRequiredKeys(withoutUnusedVolumes(podSpec as V1PodSpec), metadata.namespace ?? "");
    });
  return [...new Set(keys)].filter((key) => !snapshot.has(key));
}
