/** Provides the three forms of a stack's objects: as the settings describe them, as Pulumi stored them and as they run. */
import type { KubernetesObject } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../../components/settings.ts";
import { deferred, plainNamespaceName } from "../../../components/shared/deferred.ts";
import { platformPodSelector } from "../../../components/shared/labels.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import type { KubernetesClient } from "../../apiServer/client.ts";
import { getField, isNested } from "../../apiServer/fieldValues.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import { componentSpecsForSettings } from "../../contents.ts";
import { type PlatformLocation, resourceNamePrefix, type StackState } from "../read.ts";

/** An object as the API server returns it. */
export type LiveKubernetesObject = KubernetesObject & { readonly kind: string };
export type LiveObjectLookup = (settings: Settings) => Promise<readonly LiveKubernetesObject[]>;

export interface DesiredObject {
  readonly kind: string;
  readonly name: string;
  /** Undefined for a cluster-scoped object. */
  readonly namespace: string | undefined;
  readonly manifest: {
    readonly apiVersion?: unknown;
    readonly metadata: { readonly labels: object; readonly annotations?: object | undefined };
    readonly spec?: unknown;
  };
  readonly ignoredPaths: readonly string[];
}

/** Jobs are left out, because a deployment replaces a Job instead of updating it. */
export const listDesiredObjects = (settings: Settings): DesiredObject[] =>
  listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((object): DesiredObject[] => {
    const { kind, name, labels, options } = object;
    const common = { name, ignoredPaths: options?.ignoreChanges ?? [] };
    if (kind === "Job") return [];
    if (kind === "Namespace")
      return object.create ? [{ ...common, kind, namespace: undefined, manifest: { metadata: { labels } } }] : [];
    const { namespace = settings.namespace.name, annotations, body } = object;
    return [
      {
        ...common,
        kind: kind === "CustomResource" ? object.body.kind : kind,
        namespace: kind.startsWith("Cluster") ? undefined : plainNamespaceName(namespace),
        manifest: {
          metadata: { labels, annotations },
          ...(kind === "Secret" ? { data: withoutValues(secretKeys(body)) } : body),
        },
      },
    ];
  });

const secretKeys = (body: object): string[] =>
  ["data", "stringData"].flatMap((field) => Object.keys(getField(body, field) ?? {}));

const withoutValues = (keys: readonly string[]): object => Object.fromEntries(keys.map((key) => [key, deferred(key)]));

/** Returns the platform's StatefulSets and Deployments as Pulumi last saw them. */
export const readStoredWorkloads = (
  { resources }: StackState,
  { name, urnStart }: PlatformLocation,
): LiveKubernetesObject[] =>
  Object.entries(resources)
    .filter(([urn]) => urn.startsWith(`${urnStart}kafka:index:`))
    .filter(([urn]) =>
      ["StatefulSet", "Deployment"].some((kind) => urn.includes(`:${kind}::${resourceNamePrefix(name)}`)),
    )
    .map(([, { outputs = {} }]) => unwrapSecrets(outputs) as LiveKubernetesObject);

function unwrapSecrets(stored: unknown): unknown {
  const value: unknown = pulumi.runtime.unwrapRpcSecret(stored);
  if (Array.isArray(value)) return value.map(unwrapSecrets);
  return isNested(value)
    ? Object.fromEntries(Object.entries(value).map(([key, child]) => [key, unwrapSecrets(child)]))
    : value;
}

/** The kinds that people edit in an emergency. The check counts as failed if one of them cannot be listed. */
const REQUIRED_KINDS: readonly string[] = [
  "StatefulSet",
  "Deployment",
  "CronJob",
  "PodDisruptionBudget",
  "Service",
  "ConfigMap",
];
const PARALLEL_REQUESTS = 32;

/** Lists the platform's running objects and pods, with one request for each kind and namespace. */
export const listLiveObjectsInCluster: LiveObjectLookup = async (settings) => {
  const client = await loadKubernetesClient(settings.kubernetes);
  const samples = new Map(
    listDesiredObjects(settings).map((object) => [`${object.kind} ${object.namespace ?? ""}`, object]),
  );
  const list = async (sample: DesiredObject): Promise<LiveKubernetesObject[]> => {
    try {
      return (await listSimilarObjects(client, sample)).items.map((item) => ({ ...item, kind: sample.kind }));
    } catch (error) {
      // This deployment may be about to install the kind. Outside its own namespace, a deployer may have permissions
      // only for objects with certain names, and an account for previews may have none for Secrets and roles.
      const isRequired = sample.namespace === settings.namespace.name && REQUIRED_KINDS.includes(sample.kind);
      const code = getField(error, "code");
      if (code === 404 || (code === 403 && !isRequired)) return [];
      throw error;
    }
  };
  const manifest = { metadata: { labels: {} } };
  const pods = { kind: "Pod", name: "", namespace: settings.namespace.name, manifest, ignoredPaths: [] };
  const waiting: DesiredObject[] = [...samples.values(), pods];
  const objects: LiveKubernetesObject[] = [];
  while (waiting.length > 0)
    objects.push(...(await Promise.all(waiting.splice(0, PARALLEL_REQUESTS).map(list))).flat());
  return objects;
};

type ObjectList = Promise<{ readonly items: readonly KubernetesObject[] }>;

function listSimilarObjects(client: KubernetesClient, { kind, namespace = "", manifest }: DesiredObject): ObjectList {
  const { batch, core, custom, metadata, policy, rbac } = client;
  const labelSelector = Object.entries(platformPodSelector({}))
    .map((label) => label.join("="))
    .join();
  const query = { namespace, labelSelector };
  // The typed methods drop the fields that they do not know, and rename the field `from` of a NetworkPolicy.
  const listAsJson = (apiVersion: string): ObjectList => {
    const [group = "", version = ""] = apiVersion.split("/");
    const plural = `${kind
      .toLowerCase()
      .replace(/(?<![aeiou])y$/, "ie")
      .replace(/s$/, "se")}s`;
    return custom.listNamespacedCustomObject({ ...query, group, version, plural }) as ObjectList;
  };
  const requests: Readonly<Record<string, () => ObjectList>> = {
    ClusterRole: () => rbac.listClusterRole(query),
    ClusterRoleBinding: () => rbac.listClusterRoleBinding(query),
    ConfigMap: () => core.listNamespacedConfigMap(query),
    CronJob: () => batch.listNamespacedCronJob(query),
    Deployment: () => listAsJson("apps/v1"),
    LimitRange: () => core.listNamespacedLimitRange(query),
    Namespace: () => core.listNamespace(query),
    NetworkPolicy: () => listAsJson("networking.k8s.io/v1"),
    Pod: () => core.listNamespacedPod(query),
    PodDisruptionBudget: () => policy.listNamespacedPodDisruptionBudget(query),
    ResourceQuota: () => core.listNamespacedResourceQuota(query),
    Role: () => rbac.listNamespacedRole(query),
    RoleBinding: () => rbac.listNamespacedRoleBinding(query),
    Secret: async () => ({ items: (await metadata.listNamespacedSecret(query)).items.map(withSecretKeys) }),
    Service: () => core.listNamespacedService(query),
    ServiceAccount: () => core.listNamespacedServiceAccount(query),
    StatefulSet: () => listAsJson("apps/v1"),
  };
  return requests[kind]?.() ?? listAsJson(String(manifest.apiVersion));
}

/** A Secret's data is never requested, so that it cannot appear in a plan. Its managed fields show which keys exist. */
function withSecretKeys(secret: KubernetesObject): KubernetesObject & { readonly data: object } {
  const fields = (secret.metadata?.managedFields ?? []).flatMap(({ fieldsV1 }) =>
    Object.keys(getField(fieldsV1, "f:data") ?? {}),
  );
  return { ...secret, data: withoutValues(fields.map((field) => field.slice(2))) };
}
