/** Provides the three forms of a stack's objects: as the settings describe them, as Pulumi stored them and as they run. */
import type { KubernetesObject } from "@kubernetes/client-node";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../../components/settings.ts";
import { deferred, plainNamespaceName } from "../../../components/shared/deferred.ts";
import { formatLabelSelector, platformPodSelector } from "../../../components/shared/labels.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import type { KubernetesClient } from "../../apiServer/client.ts";
import { getField, isNested } from "../../apiServer/fieldValues.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import { componentSpecsForSettings } from "../../contents.ts";
import { type PlatformLocation, resourceNamePrefix, type StackState } from "../read.ts";
import type { ObjectReference } from "./types.ts";

/** An object as the API server returns it. */
export type LiveKubernetesObject = KubernetesObject & { readonly kind: string };

export interface NameSearchResult {
  /** The objects for which the API server has answered. Nothing is known about the others. */
  readonly searched: readonly DesiredObject[];
  /** It may also include objects that were not asked for. */
  readonly found: readonly LiveKubernetesObject[];
}

/** The running objects that have the platform's label. */
export interface LiveObjects extends ReadonlyArray<LiveKubernetesObject> {
  /** Searches the same cluster regardless of labels. It is absent if the list does not come from a cluster. */
  readonly findByName?: (objects: readonly DesiredObject[]) => Promise<NameSearchResult>;
  /** Whether the account may not list pods. */
  readonly lacksPods?: boolean;
}
export type LiveObjectLookup = (settings: Settings) => Promise<LiveObjects>;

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

export const toReference = ({ kind, name, namespace }: DesiredObject): ObjectReference =>
  namespace === undefined ? { kind, name } : { kind, name, namespace };

export const keyOfObject = ({ kind, namespace, name }: DesiredObject): string => [kind, namespace, name].join();

/** Returns the objects by {@link keyOfObject}. */
export const indexObjects = (objects: readonly LiveKubernetesObject[]): ReadonlyMap<string, LiveKubernetesObject> =>
  new Map(objects.map((object) => [[object.kind, object.metadata?.namespace, object.metadata?.name].join(), object]));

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

/** Returns the platform's Kubernetes objects as Pulumi last saw them. They include the values of Secrets. */
export const readStoredObjects = (
  { resources }: StackState,
  { name, urnStart }: PlatformLocation,
): LiveKubernetesObject[] =>
  Object.entries(resources)
    .filter(([urn]) => urn.startsWith(`${urnStart}kafka:index:`))
    .filter(([urn]) => /\$kubernetes:[^:$]+:\w+::(.*)/.exec(urn)?.[1]?.startsWith(resourceNamePrefix(name)))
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

const LABEL_SELECTOR = formatLabelSelector(platformPodSelector({}));

type Selector = { readonly labelSelector?: string; readonly fieldSelector?: string };
/** The objects of one kind in one namespace, which a single request can list. */
type ObjectGroup = readonly [DesiredObject, ...DesiredObject[]];

const keyOfGroup = ({ kind, namespace }: DesiredObject): string => [kind, namespace].join();

function groupObjects(objects: readonly DesiredObject[]): ObjectGroup[] {
  const groups = new Map<string, [DesiredObject, ...DesiredObject[]]>();
  for (const object of objects) {
    const group = groups.get(keyOfGroup(object));
    if (group === undefined) groups.set(keyOfGroup(object), [object]);
    else group.push(object);
  }
  return [...groups.values()];
}

/** Lists the platform's running objects and pods, with one request for each kind and namespace. */
export const listLiveObjectsInCluster: LiveObjectLookup = async (settings) =>
  listLiveObjects(await loadKubernetesClient(settings.kubernetes), settings);

export async function listLiveObjects(client: KubernetesClient, settings: Settings): Promise<LiveObjects> {
  const unlistable = new Set<string>();
  const isListable = (object: DesiredObject): boolean => !unlistable.has(keyOfGroup(object));
  async function list(sample: DesiredObject, selector: Selector): Promise<LiveKubernetesObject[]> {
    try {
      const { items } = await listSimilarObjects(client, sample, selector);
      return items.map((item) => ({ ...item, kind: sample.kind }));
    } catch (error) {
      // This deployment may be about to install the kind. Outside its own namespace, a deployer may have permissions
      // only for objects with certain names, and an account for previews may have none for Secrets and roles.
      const isRequired = sample.namespace === settings.namespace.name && REQUIRED_KINDS.includes(sample.kind);
      const code = getField(error, "code");
      if (code !== 404 && (code !== 403 || isRequired)) throw error;
      unlistable.add(keyOfGroup(sample));
      return [];
    }
  }
  async function listGroups(
    objects: readonly DesiredObject[],
    select: (group: ObjectGroup) => Selector,
  ): Promise<LiveKubernetesObject[]> {
    const waiting = groupObjects(objects);
    const lists: LiveKubernetesObject[][] = [];
    while (waiting.length > 0) {
      const groups = waiting.splice(0, PARALLEL_REQUESTS);
      lists.push(...(await Promise.all(groups.map((group) => list(group[0], select(group))))));
    }
    return lists.flat();
  }
  async function findByName(objects: readonly DesiredObject[]): Promise<NameSearchResult> {
    // A field selector cannot specify several names.
    const found = await listGroups(objects.filter(isListable), (group) =>
      group.length === 1 ? { fieldSelector: `metadata.name=${group[0].name}` } : {},
    );
    return { searched: objects.filter(isListable), found };
  }
  const manifest = { metadata: { labels: {} } };
  const pods = { kind: "Pod", name: "", namespace: settings.namespace.name, manifest, ignoredPaths: [] };
  const labelled = await listGroups([...listDesiredObjects(settings), pods], () => ({ labelSelector: LABEL_SELECTOR }));
  return Object.assign(labelled, { findByName, lacksPods: !isListable(pods) });
}

type ObjectList = Promise<{ readonly items: readonly KubernetesObject[] }>;

function listSimilarObjects(
  client: KubernetesClient,
  { kind, namespace = "", manifest }: DesiredObject,
  selector: Selector,
): ObjectList {
  const { batch, core, custom, metadata, policy, rbac } = client;
  const query = { namespace, ...selector };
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
