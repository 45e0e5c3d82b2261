/**
 * Applies a stack's `additions` to the finished objects, so that components need no code to support them. It only adds
 * fields, and conflicts.ts reports additions that would replace existing fields.
 */
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { containerResources, HARDENED_CONTAINER_SPEC } from "../shared/pod.ts";
import { getAtPath, type JsonObject, withValueAtPath } from "../shared/settings/path.ts";
import type { AddedContainer, PodAdditions, PodAdditionsByApp } from "./settings.ts";

interface Named {
  readonly name: string;
}

export interface PodContainer extends Named {
  readonly command?: readonly unknown[] | undefined;
  readonly env?: readonly Named[] | undefined;
  readonly volumeMounts?: readonly (Named & { readonly mountPath: string })[] | undefined;
  readonly ports?: readonly { readonly containerPort: number }[] | undefined;
}

export interface PodTemplate {
  readonly metadata: { readonly labels?: Labels; readonly annotations?: Labels };
  readonly spec: {
    readonly containers: readonly [PodContainer, ...PodContainer[]];
    readonly initContainers?: readonly PodContainer[];
    readonly volumes?: readonly Named[];
  };
}

const SPEC = ["body", "spec"];
/** The path of the pod template in each kind of workload. */
const TEMPLATE_PATHS: Partial<Record<PlatformObject["kind"], readonly string[]>> = {
  StatefulSet: [...SPEC, "template"],
  Deployment: [...SPEC, "template"],
  Job: [...SPEC, "template"],
  CronJob: [...SPEC, "jobTemplate", "spec", "template"],
};

export interface PodWorkload {
  readonly app: string;
  readonly template: PodTemplate;
  /** The names of the claim templates, each of which Kubernetes turns into a volume. */
  readonly claims: readonly string[];
  /** Whether the pods run to completion, which an extra container would prevent. */
  readonly isJob: boolean;
}

/** Returns the object's workload, or undefined if the object creates no pods. */
export function toPodWorkload(object: PlatformObject): PodWorkload | undefined {
  const path = TEMPLATE_PATHS[object.kind];
  if (path === undefined) return undefined;
  const template = getAtPath(object, path) as PodTemplate;
  const claims = (getAtPath(object, [...SPEC, "volumeClaimTemplates"]) ?? []) as { readonly metadata: Named }[];
  return {
    app: template.metadata.labels?.["app"] ?? "",
    template,
    claims: claims.map(({ metadata }) => metadata.name),
    isJob: object.kind === "Job" || object.kind === "CronJob",
  };
}

interface AdditionsSettingsView {
  /** Missing from settings that an earlier release applied. */
  readonly additions?: PodAdditionsByApp;
  readonly namespace: { readonly limitRange: { readonly max?: Ceiling | undefined } | null };
}
type Ceiling = Parameters<typeof containerResources>[1];

export function applyPodAdditions<T extends PlatformObject>(objects: readonly T[], stack: AdditionsSettingsView): T[] {
  const { additions = {} } = stack;
  return objects.map((object) => {
    if (object.kind === "Group") return { ...object, objects: applyPodAdditions(object.objects, stack) };
    const workload = toPodWorkload(object);
    const podAdditions = workload && Object.hasOwn(additions, workload.app) ? additions[workload.app] : undefined;
    if (workload === undefined || podAdditions === undefined) return object;
    const containers = workload.isJob ? [] : (podAdditions.containers ?? []);
    const added = containers.map((container) => hardenContainer(container, stack.namespace.limitRange?.max));
    const template = extendTemplate(workload.template, podAdditions, added);
    const changed = withValueAtPath(object as unknown as JsonObject, TEMPLATE_PATHS[object.kind] ?? [], template);
    if (object.kind !== "Job" || shortDigest(template) === shortDigest(workload.template)) return changed as T;
    // A Job's template is immutable, so its name ends in a digest of it.
    const name = object.name.replace(/[0-9a-f]{8}$/, (digest) => shortDigest([digest, podAdditions]));
    return { ...changed, name } as T;
  });
}

/** Applies defaults that satisfy the `restricted` Pod Security Standard, unless the container overrides them. */
const hardenContainer = (container: AddedContainer, ceiling: Ceiling): PodContainer & JsonObject => ({
  ...HARDENED_CONTAINER_SPEC,
  ...container,
  securityContext: { ...HARDENED_CONTAINER_SPEC.securityContext, ...container.securityContext },
  resources: containerResources(container.resources, ceiling),
});

function extendTemplate(
  { metadata, spec }: PodTemplate,
  podAdditions: PodAdditions,
  added: readonly PodContainer[],
): JsonObject {
  const [first, ...others] = spec.containers;
  const server = extend(first, { env: podAdditions.env, volumeMounts: podAdditions.volumeMounts });
  return {
    metadata: extend(metadata, { labels: podAdditions.labels, annotations: podAdditions.annotations }),
    spec: { ...extend(spec, { volumes: podAdditions.volumes }), containers: [server, ...others, ...added] },
  };
}

/** Appends to lists and merges into maps. An empty addition creates no key, because that would restart the pods. */
function extend(base: object, more: Readonly<Record<string, object | undefined>>): JsonObject {
  const entries = Object.entries(more).flatMap(([key, added = {}]) => {
    const existing = (base as JsonObject)[key] as object | undefined;
    if (Object.keys(added).length === 0) return [];
    return [[key, Array.isArray(added) ? [existing ?? [], added].flat() : { ...existing, ...added }] as const];
  });
  return { ...base, ...Object.fromEntries(entries) };
}
