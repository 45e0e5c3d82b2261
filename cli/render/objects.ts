/** Renders a stack as Kubernetes objects, without the Pulumi engine, a cluster or network access. */
import { bundlePrograms } from "../../agent/bundle.ts";
import type { Settings } from "../../components/settings.ts";
import { apiVersionOf } from "../../components/shared/api/resources.ts";
import {
  CLUSTER_ID_DEFERRED_KEY,
  NAMESPACE_DEFERRED_KEY,
  NAMESPACE_DEFERRED_KEY_PREFIX,
  resolveDeferredValues,
} from "../../components/shared/deferred.ts";
import {
  type KubernetesKind,
  type KubernetesObjectSpec,
  listKubernetesObjects,
  type NamespaceSpec,
} from "../../components/shared/objects.ts";
import { FIRST_ROLLOUT_RECORD, platformComponentSpecs } from "../../stacks/contents.ts";
import { createPlatformContext } from "../../stacks/context.ts";
import { addClusterIdGuard, CLUSTER_ID_PLACEHOLDER } from "./clusterId.ts";
import { gitOpsAnnotations } from "./gitOps.ts";
import { adaptJobForKubectl } from "./jobs.ts";
import { REDACTED_SECRET_VALUE, type RenderedManifest } from "./manifests.ts";
import { mergeRolloutJobs } from "./rolloutJob.ts";

/** These kinds are listed first, because other objects refer to them only by name. */
const EARLY_KINDS = ["Namespace", "ResourceQuota", "LimitRange", "ServiceAccount", "ConfigMap", "Secret", "Service"];

/**
 * Returns the manifests of all objects in a stack.
 * @param clusterId 22 characters of URL-safe base64. Defaults to a placeholder, with which no new Kafka node starts.
 */
export async function renderStackManifests(settings: Settings, clusterId?: string): Promise<RenderedManifest[]> {
  const rollout = { ...FIRST_ROLLOUT_RECORD, isRendered: true } as const;
  const context = createPlatformContext(settings, await bundlePrograms(), rollout);
  const objects = listKubernetesObjects(mergeRolloutJobs(platformComponentSpecs(context), context.overrides)).filter(
    (object) => object.kind !== "Namespace" || object.create,
  );
  const rank = (kind: string) => (EARLY_KINDS.includes(kind) ? EARLY_KINDS.indexOf(kind) : EARLY_KINDS.length);
  const rendered = objects
    .toSorted((a, b) => rank(a.kind) - rank(b.kind))
    .map((object) => toManifest(object, settings.namespace.name, clusterId ?? CLUSTER_ID_PLACEHOLDER));
  return (clusterId === undefined ? rendered.map(addClusterIdGuard) : rendered).map(adaptJobForKubectl);
}

function toManifest(
  object: KubernetesObjectSpec<KubernetesKind> | NamespaceSpec,
  platform: string,
  clusterId: string,
): RenderedManifest {
  const resolveDeferred = (name: string) => {
    if (name === NAMESPACE_DEFERRED_KEY) return platform;
    if (name.startsWith(NAMESPACE_DEFERRED_KEY_PREFIX)) return name.slice(NAMESPACE_DEFERRED_KEY_PREFIX.length);
    return name === CLUSTER_ID_DEFERRED_KEY ? clusterId : "";
  };
  const { kind, name, labels } = object;
  const gitOps = gitOpsAnnotations(kind, object.options?.protect === true);
  if (object.kind === "Namespace") {
    const manifest = { apiVersion: "v1", kind, metadata: { name, labels, annotations: gitOps } };
    return { file: `namespace-${name}.yaml`.toLowerCase(), kind, object: manifest };
  }
  const { body, namespace = platform, annotations = {} } = resolveDeferredValues(object, resolveDeferred);
  const keptAnnotations = Object.entries({ ...gitOps, ...annotations }).filter(
    ([key]) => !key.startsWith("pulumi.com/"),
  );
  const scope = kind.startsWith("Cluster") ? {} : { namespace: namespace as string };
  const metadata = {
    name,
    ...scope,
    labels,
    ...(keptAnnotations.length > 0 ? { annotations: Object.fromEntries(keptAnnotations) } : {}),
  };
  const actualKind = object.kind === "CustomResource" ? object.body.kind : object.kind;
  const manifest = {
    apiVersion: apiVersionOf(object),
    kind: actualKind,
    metadata,
    ...(object.kind === "Secret" ? redactSecretValues(body) : body),
  };
  const file = [actualKind, ...Object.values(scope), name].join("-").toLowerCase();
  return { file: `${file}.yaml`, kind: actualKind, object: manifest };
}

/** Replaces a Secret's values but keeps its keys, so that the user can see what to fill in. */
const redactSecretValues = (body: object) =>
  Object.fromEntries(
    Object.entries(body).map(([part, keys]) => [
      part,
      Object.fromEntries(Object.keys(keys as object).map((key) => [key, REDACTED_SECRET_VALUE])),
    ]),
  );
