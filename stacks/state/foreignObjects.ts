/**
 * Refuses a stack that would take over somebody else's objects. This can affect a namespace, an object in a namespace
 * that the stack does not create, or a cluster-scoped object. The provider would adopt such an object (see
 * stacks/provider.ts) and later delete it with the stack, so the program queries the API server first.
 */

import type { KubernetesObject } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { formatLabelSelector, platformPodSelector } from "../../components/shared/labels.ts";
import { filterByKind } from "../../components/shared/objects.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";
import { componentSpecsForSettings, ignoreObjectGenerationError } from "../contents.ts";
import { listNamedObjects, type NamedStackObject } from "../settings/rules/names.ts";
import { flattenAppliedSettings, restoreAppliedSettings } from "./appliedSettings.ts";
import type { PreviousUpdate } from "./read.ts";

export type KubernetesObjectRef = Pick<NamedStackObject, "kind" | "namespace" | "name">;
/** The clues that an existing object gives about its owner. */
export interface ObjectOwnership {
  readonly labels: Readonly<Record<string, string>>;
  /** The Kafka platforms that own or use the object, as far as the object shows. Each is given by its namespace. */
  readonly platforms: readonly string[];
  /**
   * True if the object is the stack's own namespace and contains no pod, Service or PersistentVolumeClaim. For example,
   * a user may have created the namespace in advance to put the stack's Secrets there.
   */
  readonly isEmpty?: boolean;
}
/** Looks up the owner of each object. The result is undefined for an object that does not exist. */
export type OwnerLookup = (
  settings: Settings,
  objects: readonly KubernetesObjectRef[],
) => Promise<readonly (ObjectOwnership | undefined)[]>;

const RULE = "made-by-others";
/** If this variable is `true`, the stack adopts existing objects unchecked, for example after its state was lost. */
const ADOPT_EXISTING_ENV = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
const PLATFORM_LABELS = Object.entries(platformPodSelector({}));
export const objectRefKey = ({ kind, namespace, name }: KubernetesObjectRef): string =>
  [kind, namespace, name].join(" ");

/**
 * Checks that the objects which this deployment adds, and the namespaces which it deletes, don't belong to somebody
 * else.
 * @param apiServerResponded whether the API server responded to the volume lookup
 * @returns warnings if the cluster could not be queried or an empty namespace is adopted
 * @throws SettingsError that lists the objects that belong to somebody else
 */
export async function assertNoForeignObjects(
  previous: PreviousUpdate,
  next: Settings,
  findOwners: OwnerLookup = findOwnersInCluster,
  apiServerResponded = false,
): Promise<SettingsProblem[]> {
  if (process.env[ADOPT_EXISTING_ENV] === "true") return [];
  const before = previousSettings(previous, next);
  if (before !== undefined && hasSameValues(previous, next)) return [];
  const [oldObjects, newObjects] = [
    before ? ignoreObjectGenerationError(() => objectsToCheck(before)) : [],
    objectsToCheck(next),
  ];
  const known = new Set(oldObjects.map(objectRefKey));
  const added = newObjects.filter((object) => !known.has(objectRefKey(object)));
  // Find the namespaces that this deployment deletes. A namespace that is only switched to `create: false` is kept.
  const remainingNamespaces = new Set([next.namespace.name, ...Object.keys(next.clients.namespaces)]);
  const deleted = oldObjects.filter(({ kind, name }) => kind === "Namespace" && !remainingNamespaces.has(name));
  if (added.length + deleted.length === 0) return [];
  let found: readonly (ObjectOwnership | undefined)[];
  try {
    found = await findOwners(next, [...added, ...deleted]);
  } catch (error) {
    // Warn about the failed lookup, unless this is a first deployment whose earlier search for existing volumes failed
    // too. That search has already warned that the API server does not respond.
    return before || apiServerResponded ? [lookupFailedWarning(getErrorMessage(error))] : [];
  }
  const problems = [
    ...added.flatMap((object, index) => ownershipProblems(object, found[index], next)),
    ...deleted.flatMap(({ name }, index) => sharedNamespaceProblems(name, found[added.length + index], next)),
  ];
  // Report only the first problem of each setting. Otherwise a namespace that belongs to another platform would cause
  // one problem for every object in it.
  const firstPerSetting = problems.filter(
    ({ path }, index) => problems.findIndex((other) => other.path === path) === index,
  );
  if (firstPerSetting.some(({ severity }) => severity === "error")) throw new SettingsError(firstPerSetting);
  return firstPerSetting;
}

const hasSameValues = ({ applied = {} }: PreviousUpdate, next: Settings): boolean => {
  const values = flattenAppliedSettings(next);
  const paths = Object.keys(values);
  return paths.length === Object.keys(applied).length && paths.every((path) => values[path] === applied[path]);
};

/** Returns the settings of the last finished deployment, or undefined if there is none or they are unreadable. */
export function previousSettings({ applied }: PreviousUpdate, next: Settings): Settings | undefined {
  const before = applied && restoreAppliedSettings(applied, next);
  return before === undefined || before instanceof Error ? undefined : { ...before, kubernetes: next.kubernetes };
}

/**
 * Returns the stack's objects whose names somebody else may already use. The objects in the stack's own namespace are
 * included only if the stack does not create that namespace, because another Kafka cluster may then run there.
 */
function objectsToCheck(settings: Settings): NamedStackObject[] {
  if (settings.namespace.create) return objectsOutsideOwnNamespace(settings);
  // Check only the Secrets that the stack creates itself. Those that cert-manager issues lack the platform's labels, so
  // they would be mistaken for somebody else's.
  const secrets = new Set(filterByKind(componentSpecsForSettings(settings), "Secret").map(({ name }) => name));
  const inOwnNamespace = listNamedObjects(settings).filter(
    ({ kind, namespace, name }) =>
      namespace === settings.namespace.name && !kind.startsWith("Cluster") && (kind !== "Secret" || secrets.has(name)),
  );
  return [...objectsOutsideOwnNamespace(settings), ...inOwnNamespace];
}

/** Returns the stack's cluster-scoped objects and its objects in client namespaces. */
export function objectsOutsideOwnNamespace(settings: Settings): NamedStackObject[] {
  const { namespace, clients } = settings;
  const isCreated = (name: string) => (name === namespace.name ? namespace : clients.namespaces[name])?.create === true;
  return listNamedObjects(settings)
    .map((object) => (object.kind.startsWith("Cluster") ? { ...object, namespace: "" } : object))
    .filter((object) => (object.kind === "Namespace" ? isCreated(object.name) : object.namespace !== namespace.name));
}

/** Returns the path of the setting that makes the stack create an object. */
export function settingPathForObject({ kind, namespace, name, path }: NamedStackObject, settings: Settings): string {
  if (kind === "Namespace")
    return name === settings.namespace.name
      ? "namespace.create"
      : formatSettingPath(["clients", "namespaces", name, "create"]);
  if (namespace === settings.namespace.name) return path ?? "namespace.name";
  // The name of a cluster-scoped object contains the stack's namespace and `names.brokers`. The namespace must not
  // change, so `names.brokers` is the setting to report.
  return path ?? (namespace === "" ? "names.brokers" : formatSettingPath(["clients", "namespaces", namespace]));
}

function ownershipProblems(
  object: NamedStackObject,
  found: ObjectOwnership | undefined,
  settings: Settings,
): SettingsProblem[] {
  if (found === undefined) return [];
  const path = settingPathForObject(object, settings);
  const [other] = found.platforms.filter((name) => name !== settings.namespace.name);
  if (other === undefined && PLATFORM_LABELS.every(([key, value]) => found.labels[key] === value)) return [];
  const { kind, name } = object;
  const location = object.namespace === "" ? "" : ` in ${object.namespace}`;
  const owner = other === undefined ? "that somebody else created" : `of the platform in namespace ${other}`;
  const message = `${kind} ${name}${location} already exists, and does not belong to this stack.`;
  const problem = { rule: RULE, severity: "error", message, found: `a ${kind} ${name}${location} ${owner}` } as const;
  if (kind === "Namespace") {
    const expected = "false, so that the stack uses the namespace and never deletes it";
    const refusal = { ...problem, path, expected, remedy: `set ${path}=false` };
    // An empty namespace causes only a warning, because users create it in advance for Secrets that the first pods
    // need, such as the keys of the backup bucket during a recovery.
    return found.isEmpty === true
      ? [
          {
            ...refusal,
            severity: "warning",
            message: `The stack takes over the empty namespace ${name}, and deletes it when the stack is destroyed.`,
            found: `an empty Namespace ${name}`,
          },
        ]
      : [refusal];
  }
  return [{ ...problem, path, expected: "a name that is not in use", remedy: `choose another ${path}` }];
}

/** Refuses to delete a namespace in which another platform keeps objects for its clients. */
function sharedNamespaceProblems(name: string, found: ObjectOwnership | undefined, next: Settings): SettingsProblem[] {
  const [other] = found?.platforms.filter((platform) => platform !== next.namespace.name) ?? [];
  const path = formatSettingPath(["clients", "namespaces", name]);
  if (other === undefined) return [];
  return [
    {
      rule: RULE,
      severity: "error",
      message: `Removing namespace ${name} from the stack file deletes it, but the platform in namespace ${other} has clients there.`,
      path,
      found: "no entry",
      expected: "an entry",
      remedy: `set ${path}={ create: false } now, and remove the entry in the next deployment`,
    },
  ];
}

const lookupFailedWarning = (reason: string): SettingsProblem => ({
  rule: "owners-not-seen",
  severity: "warning",
  message: `The preview could not check whether the stack's new objects already belong to somebody else (${reason}).`,
  path: "clients.namespaces",
  found: `no way to check who owns the objects (${reason})`,
  expected: "an answer from the API server",
  remedy: "check the kubeconfig and its context",
});

/** Reads a platform's namespace from the bootstrap address in its client ConfigMap. */
const platformNamespaces = (data: Readonly<Record<string, string>> = {}): string[] =>
  (/^[^.]+\.([^.]+)\.svc\b/.exec(data["KAFKA_BOOTSTRAP_SERVERS"] ?? "") ?? []).slice(1);

export const findOwnersInCluster: OwnerLookup = async (settings, objects) => {
  const { apps, batch, core, networking, policy, rbac, ignoreStatus } = await loadKubernetesClient(settings.kubernetes);
  const labelSelector = formatLabelSelector(platformPodSelector({}));
  const isEmpty = async (namespace: string): Promise<boolean> => {
    const query = { namespace, limit: 1 };
    const lists = await Promise.all([
      core.listNamespacedPod(query),
      core.listNamespacedService(query),
      core.listNamespacedPersistentVolumeClaim(query),
    ]);
    return lists.every(({ items }) => items.length === 0);
  };
  const readers: Readonly<Record<string, (object: KubernetesObjectRef) => Promise<ObjectOwnership>>> = {
    Namespace: async ({ name }) => {
      const found = await core.readNamespace({ name });
      const [configMaps, services] = await Promise.all([
        core.listNamespacedConfigMap({ namespace: name, labelSelector }),
        core.listNamespacedService({ namespace: name, labelSelector }),
      ]);
      const ownPlatform = services.items.length > 0 ? [name] : [];
      const platforms = [...ownPlatform, ...configMaps.items.flatMap(({ data }) => platformNamespaces(data))];
      const mayBeEmpty = name === settings.namespace.name && platforms.length === 0;
      return { ...toOwnership(found, platforms), isEmpty: mayBeEmpty && (await isEmpty(name)) };
    },
    ConfigMap: async (object) => {
      const found = await core.readNamespacedConfigMap(object);
      return toOwnership(found, platformNamespaces(found.data));
    },
    Secret: async (object) => toOwnership(await core.readNamespacedSecret(object)),
    Service: async (object) => toOwnership(await core.readNamespacedService(object)),
    StatefulSet: async (object) => toOwnership(await apps.readNamespacedStatefulSet(object)),
    Deployment: async (object) => toOwnership(await apps.readNamespacedDeployment(object)),
    CronJob: async (object) => toOwnership(await batch.readNamespacedCronJob(object)),
    PodDisruptionBudget: async (object) => toOwnership(await policy.readNamespacedPodDisruptionBudget(object)),
    NetworkPolicy: async (object) => toOwnership(await networking.readNamespacedNetworkPolicy(object)),
    ServiceAccount: async (object) => toOwnership(await core.readNamespacedServiceAccount(object)),
    Role: async (object) => toOwnership(await rbac.readNamespacedRole(object)),
    RoleBinding: async (object) => toOwnership(await rbac.readNamespacedRoleBinding(object)),
    ClusterRole: async (object) => toOwnership(await rbac.readClusterRole(object)),
    ClusterRoleBinding: async (object) => {
      const found = await rbac.readClusterRoleBinding(object);
      return toOwnership(
        found,
        (found.subjects ?? []).flatMap(({ namespace }) => namespace ?? []),
      );
    },
  };
  const missingNamespaces = new Set<string>();
  const readOwnership = async (object: KubernetesObjectRef): Promise<ObjectOwnership | undefined> => {
    const read = readers[object.kind];
    // Send no request for an object whose namespace is known to be missing. A new stack may have thousands of objects
    // in namespaces that it has yet to create.
    if (read === undefined || missingNamespaces.has(object.namespace)) return undefined;
    const found = await read(object).catch(ignoreStatus(403, 404));
    if (found === undefined && object.kind === "Namespace") missingNamespaces.add(object.name);
    return found;
  };
  // Send the first request alone, because it may show that the namespace of the other objects is missing.
  const found = await Promise.all(objects.slice(0, 1).map(readOwnership));
  for (let start = 1; start < objects.length; start += MAX_PARALLEL_REQUESTS)
    found.push(...(await Promise.all(objects.slice(start, start + MAX_PARALLEL_REQUESTS).map(readOwnership))));
  return found;
};
const MAX_PARALLEL_REQUESTS = 20;

const toOwnership = ({ metadata }: KubernetesObject, platforms: readonly string[] = []): ObjectOwnership => ({
  labels: metadata?.labels ?? {},
  platforms,
});
