/** Extracts the Kubernetes manifests from a recording, in the order in which `kubectl apply` needs them. */
import { REDACTED_SECRET_VALUE, type RenderedManifest } from "../../../cli/render/manifests.ts";
import type { RecordedResource } from "./registration.ts";

/** Returns the Kubernetes objects of a recording in dependency order, without the objects that are only read. */
export function recordedManifests(resources: readonly RecordedResource[]): RenderedManifest[] {
  return inDependencyOrder(resources)
    .filter((resource) => resource.type.startsWith("kubernetes:") && !resource.read)
    .map(toManifest);
}

function toManifest(resource: RecordedResource): RenderedManifest {
  const object = withoutPulumi(redactSecretPaths(resource.inputs, "", resource.secrets)) as Record<string, unknown>;
  const kind = String(object["kind"]);
  const { name, namespace } = object["metadata"] as { name: string; namespace?: string };
  const parts = [kind, ...(namespace === undefined ? [] : [namespace]), name];
  return { file: `${parts.join("-").toLowerCase()}.yaml`, kind, object };
}

/** Returns a copy in which every scalar at or below a secret path is redacted. */
export function redactSecretPaths(value: unknown, path: string, secrets: readonly string[]): unknown {
  const hidden = secrets.includes(path);
  if (Array.isArray(value))
    return value.map((item, index) => redactSecretPaths(item, hidden ? path : `${path}[${index}]`, secrets));
  if (typeof value === "object" && value !== null) {
    const child = (key: string) => (path === "" ? key : `${path}.${key}`);
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, redactSecretPaths(item, hidden ? path : child(key), secrets)]),
    );
  }
  return hidden ? REDACTED_SECRET_VALUE : value;
}

/** Removes the annotations that only Pulumi reads. */
function withoutPulumi(value: unknown): unknown {
  const object = value as { metadata?: { annotations?: Record<string, string> } };
  const { annotations, ...metadata } = object.metadata ?? {};
  const kept = Object.entries(annotations ?? {}).filter(([key]) => !key.startsWith("pulumi.com/"));
  return {
    ...object,
    metadata: kept.length > 0 ? { ...metadata, annotations: Object.fromEntries(kept) } : metadata,
  };
}

/** These kinds go first if dependencies allow it. Other objects refer to them only by name, without a dependency. */
const EARLY = ["Namespace", "ResourceQuota", "LimitRange", "ServiceAccount", "ConfigMap", "Secret", "Service"];

/** Sorts dependencies first, and otherwise by kind and then by URN, so that equal recordings have the same order. */
function inDependencyOrder(resources: readonly RecordedResource[]): RecordedResource[] {
  const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
  const rank = (resource: RecordedResource) => {
    const kind = resource.type.split(":").at(-1) ?? "";
    return EARLY.includes(kind) ? EARLY.indexOf(kind) : EARLY.length;
  };
  const waiting = [...resources].sort((a, b) => rank(a) - rank(b) || (a.urn < b.urn ? -1 : 1));
  const needs = (resource: RecordedResource) =>
    [resource.options.parent, ...resource.options.dependsOn].filter((urn) => byUrn.has(urn));
  const done = new Set<string>();
  const sorted: RecordedResource[] = [];
  while (waiting.length > 0) {
    const next = waiting.findIndex((resource) => needs(resource).every((urn) => done.has(urn)));
    const [resource] = waiting.splice(Math.max(next, 0), 1);
    if (!resource) break;
    done.add(resource.urn);
    sorted.push(resource);
  }
  return sorted;
}
