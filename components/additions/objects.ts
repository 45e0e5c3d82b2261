/**
 * Lays a stack's additions over the finished objects, so that every component has them without a line of its own. It only adds:
 * conflicts.ts finds what would take the place of something that a pod has already.
 */
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { containerResources, hardenedContainer } from "../shared/pod.ts";
import { type Tree, valueAt, withValue } from "../shared/settings/path.ts";
import type { AddedContainer, Additions, PodAdditions } from "./settings.ts";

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
/** Where each kind that makes pods has their template. */
const TEMPLATES: Partial<Record<PlatformObject["kind"], readonly string[]>> = {
  StatefulSet: [...SPEC, "template"],
  Deployment: [...SPEC, "template"],
  Job: [...SPEC, "template"],
  CronJob: [...SPEC, "jobTemplate", "spec", "template"],
};

export interface Workload {
  readonly app: string;
  readonly template: PodTemplate;
  /** Kubernetes makes a volume of each claim template. */
  readonly claims: readonly string[];
  /** Whether its pods run to an end, which a further container would keep them from. */
  readonly isJob: boolean;
}

/** Undefined for an object that makes no pods. */
export function workloadOf(object: PlatformObject): Workload | undefined {
  const path = TEMPLATES[object.kind];
  if (path === undefined) return undefined;
  const template = valueAt(object, path) as PodTemplate;
  const claims = (valueAt(object, [...SPEC, "volumeClaimTemplates"]) ?? []) as { readonly metadata: Named }[];
  return {
    app: template.metadata.labels?.["app"] ?? "",
    template,
    claims: claims.map(({ metadata }) => metadata.name),
    isJob: object.kind === "Job" || object.kind === "CronJob",
  };
}

interface AddingStack {
  /** Settings that an earlier release has applied have none. */
  readonly additions?: Additions;
  readonly namespace: { readonly limitRange: { readonly max?: Ceiling | undefined } | null };
}
type Ceiling = Parameters<typeof containerResources>[1];

export function withAdditions<One extends PlatformObject>(objects: readonly One[], stack: AddingStack): One[] {
  const { additions = {} } = stack;
  return objects.map((object) => {
    if (object.kind === "Group") return { ...object, objects: withAdditions(object.objects, stack) };
    const workload = workloadOf(object);
    const own = workload && Object.hasOwn(additions, workload.app) ? additions[workload.app] : undefined;
    if (workload === undefined || own === undefined) return object;
    const containers = workload.isJob ? [] : (own.containers ?? []);
    const added = containers.map((one) => hardened(one, stack.namespace.limitRange?.max));
    const template = templateWith(workload.template, own, added);
    const changed = withValue(object as unknown as Tree, TEMPLATES[object.kind] ?? [], template);
    if (object.kind !== "Job" || shortDigest(template) === shortDigest(workload.template)) return changed as One;
    // A Job's template is immutable, so its name ends in a digest of it.
    const name = object.name.replace(/[0-9a-f]{8}$/, (digest) => shortDigest([digest, own]));
    return { ...changed, name } as One;
  });
}

/** Pod Security's `restricted` standard admits it, unless it says otherwise. */
const hardened = (container: AddedContainer, ceiling: Ceiling): PodContainer & Tree => ({
  ...hardenedContainer,
  ...container,
  securityContext: { ...hardenedContainer.securityContext, ...container.securityContext },
  resources: containerResources(container.resources, ceiling),
});

function templateWith({ metadata, spec }: PodTemplate, own: PodAdditions, added: readonly PodContainer[]): Tree {
  const [first, ...others] = spec.containers;
  const server = extended(first, { env: own.env, volumeMounts: own.volumeMounts });
  return {
    metadata: extended(metadata, { labels: own.labels, annotations: own.annotations }),
    spec: { ...extended(spec, { volumes: own.volumes }), containers: [server, ...others, ...added] },
  };
}

/** Appends to lists and merges into maps. An empty one adds no key, which would restart the pods. */
function extended(base: object, more: Readonly<Record<string, object | undefined>>): Tree {
  const entries = Object.entries(more).flatMap(([key, added = {}]) => {
    const own = (base as Tree)[key] as object | undefined;
    if (Object.keys(added).length === 0) return [];
    return [[key, Array.isArray(added) ? [own ?? [], added].flat() : { ...own, ...added }] as const];
  });
  return { ...base, ...Object.fromEntries(entries) };
}
