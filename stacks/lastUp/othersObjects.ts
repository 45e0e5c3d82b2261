/**
 * An object that a stack is about to create may exist and belong to somebody else: a namespace, an object in a namespace that the stack
 * does not create, or a cluster-scoped object. The provider would take such an object over (see provider.ts), and
 * later delete it with the stack. So the program asks the API server first, and refuses the stack.
 */

import type { KubernetesObject } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { ownPods } from "../../components/shared/labels.ts";
import { ofKind } from "../../components/shared/objects.ts";
import { formatPath } from "../../components/shared/settings/path.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { messageOf } from "../../kafka/values/words.ts";
import { lazyClient } from "../apiServer/lazyClient.ts";
import { fromPreviousObjects, objectsOf } from "../contents.ts";
import { type Named, namedObjects } from "../settings/rules/names.ts";
import { appliedValues, settingsBefore } from "./appliedSettings.ts";
import type { LastUp } from "./read.ts";

export type PlacedObject = Pick<Named, "kind" | "namespace" | "name">;
/** What an object says of its owner. */
export interface Found {
  readonly labels: Readonly<Record<string, string>>;
  /** Namespaces of the platforms that it belongs to, as far as it tells them. */
  readonly platforms: readonly string[];
  /** Of the stack's own namespace: whether it has no pod, Service or claim, as one that was created for the stack's Secrets. */
  readonly isEmpty?: boolean;
}
/** Undefined for what is not there. */
export type Find = (settings: Settings, objects: readonly PlacedObject[]) => Promise<readonly (Found | undefined)[]>;

const RULE = "made-by-others";
/** Users set this variable to adopt whatever is there, for example after the state was lost. */
const TAKES_OVER = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
const MARK = Object.entries(ownPods({}));
export const textOf = ({ kind, namespace, name }: PlacedObject): string => [kind, namespace, name].join(" ");

/**
 * @param hasAnswered whether the API server has answered the look for volumes
 * @returns warnings, where nobody could look or an empty namespace is taken over
 * @throws SettingsError that names what is somebody else's
 */
export async function checkOwners(
  last: LastUp,
  next: Settings,
  find: Find = findInCluster,
  hasAnswered = false,
): Promise<Problem[]> {
  if (process.env[TAKES_OVER] === "true") return [];
  const before = previousSettings(last, next);
  if (before !== undefined && sameValues(last, next)) return [];
  const [old, now] = [before ? fromPreviousObjects(() => checkedObjects(before)) : [], checkedObjects(next)];
  const known = new Set(old.map(textOf));
  const added = now.filter((one) => !known.has(textOf(one)));
  // One that stays, and is made no more, is let go of.
  const stays = new Set([next.namespace.name, ...Object.keys(next.clients.namespaces)]);
  const deleted = old.filter(({ kind, name }) => kind === "Namespace" && !stays.has(name));
  if (added.length + deleted.length === 0) return [];
  let found: readonly (Found | undefined)[];
  try {
    found = await find(next, [...added, ...deleted]);
  } catch (error) {
    // If the look for volumes before a first deployment got no answer either, it has already warned.
    return before || hasAnswered ? [notSeen(messageOf(error))] : [];
  }
  const problems = [
    ...added.flatMap((one, index) => problemOf(one, found[index], next)),
    ...deleted.flatMap(({ name }, index) => usedByOthers(name, found[added.length + index], next)),
  ];
  // One reason a setting: of a namespace that is another platform's, its contents are too.
  const first = problems.filter(({ path }, index) => problems.findIndex((other) => other.path === path) === index);
  if (first.some(({ severity }) => severity === "error")) throw new SettingsError(first);
  return first;
}

const sameValues = ({ applied = {} }: LastUp, next: Settings): boolean => {
  const values = appliedValues(next);
  const paths = Object.keys(values);
  return paths.length === Object.keys(applied).length && paths.every((path) => values[path] === applied[path]);
};

function previousSettings({ applied }: LastUp, next: Settings): Settings | undefined {
  const before = applied && settingsBefore(applied, next);
  return before === undefined || before instanceof Error ? undefined : { ...before, kubernetes: next.kubernetes };
}

/** In a namespace that the stack does not create, another Kafka may use the same names. */
function checkedObjects(settings: Settings): Named[] {
  if (settings.namespace.create) return sharedObjects(settings);
  // The other Secrets are issued by cert-manager, so they don't have the platform's labels.
  const secrets = new Set(ofKind(objectsOf(settings), "Secret").map(({ name }) => name));
  const own = namedObjects(settings).filter(
    ({ kind, namespace, name }) =>
      namespace === settings.namespace.name && !kind.startsWith("Cluster") && (kind !== "Secret" || secrets.has(name)),
  );
  return [...sharedObjects(settings), ...own];
}

/** Objects of the cluster, and those in namespaces of applications. */
export function sharedObjects(settings: Settings): Named[] {
  const { namespace, clients } = settings;
  const isMade = (name: string) => (name === namespace.name ? namespace : clients.namespaces[name])?.create === true;
  return namedObjects(settings)
    .map((one) => (one.kind.startsWith("Cluster") ? { ...one, namespace: "" } : one))
    .filter((one) => (one.kind === "Namespace" ? isMade(one.name) : one.namespace !== namespace.name));
}

/** The setting by which a stack makes one of them. */
export function pathOf({ kind, namespace, name, path }: Named, settings: Settings): string {
  if (kind === "Namespace")
    return name === settings.namespace.name
      ? "namespace.create"
      : formatPath(["clients", "namespaces", name, "create"]);
  if (namespace === settings.namespace.name) return path ?? "namespace.name";
  // Names of the cluster's objects begin with the namespace, which is not to change.
  return path ?? (namespace === "" ? "names.brokers" : formatPath(["clients", "namespaces", namespace]));
}

function problemOf(one: Named, found: Found | undefined, settings: Settings): Problem[] {
  if (found === undefined) return [];
  const path = pathOf(one, settings);
  const [other] = found.platforms.filter((name) => name !== settings.namespace.name);
  if (other === undefined && MARK.every(([key, value]) => found.labels[key] === value)) return [];
  const { kind, name } = one;
  const place = one.namespace === "" ? "" : ` in ${one.namespace}`;
  const owner = other === undefined ? "that somebody else has made" : `of the platform in namespace ${other}`;
  const said = { rule: RULE, severity: "error", found: `a ${kind} ${name}${place} ${owner}` } as const;
  if (kind === "Namespace") {
    const expected = "false, by which it is used as it is and never deleted";
    const refusal = { ...said, path, expected, remedy: `set ${path}=false` };
    // A recovery creates it for the keys to the bucket, and people do for other Secrets that the first pods need.
    return found.isEmpty === true
      ? [
          {
            ...refusal,
            severity: "warning",
            found: `an empty Namespace ${name}, which the stack takes over and deletes with itself`,
          },
        ]
      : [refusal];
  }
  return [{ ...said, path, expected: "a name that nobody else has there", remedy: `choose another ${path}` }];
}

/** A namespace that would go, with what another platform has there for its applications. */
function usedByOthers(name: string, found: Found | undefined, next: Settings): Problem[] {
  const [other] = found?.platforms.filter((one) => one !== next.namespace.name) ?? [];
  const path = formatPath(["clients", "namespaces", name]);
  if (other === undefined) return [];
  return [
    {
      rule: RULE,
      severity: "error",
      path,
      found: `nothing, which deletes namespace ${name}, while the platform in namespace ${other} has clients there`,
      expected: "the namespace to stay",
      remedy: `set ${path}={ create: false } now, and take it out in the next up`,
    },
  ];
}

const notSeen = (reason: string): Problem => ({
  rule: "owners-not-seen",
  severity: "warning",
  path: "clients.namespaces",
  found: `objects to make, where nobody could look whether others have them (${reason})`,
  expected: "an answer of the API server",
  remedy: "check the kubeconfig and its context",
});

/** The address of a platform's Service has its namespace. */
const platformOf = (data: Readonly<Record<string, string>> = {}): string[] =>
  (/^[^.]+\.([^.]+)\.svc\b/.exec(data["KAFKA_BOOTSTRAP_SERVERS"] ?? "") ?? []).slice(1);

export const findInCluster: Find = async (settings, objects) => {
  const { apps, batch, core, networking, policy, rbac, ignoring } = await lazyClient(settings.kubernetes);
  const labelSelector = MARK.map((one) => one.join("=")).join();
  const isEmpty = async (namespace: string): Promise<boolean> => {
    const one = { namespace, limit: 1 };
    const lists = await Promise.all([
      core.listNamespacedPod(one),
      core.listNamespacedService(one),
      core.listNamespacedPersistentVolumeClaim(one),
    ]);
    return lists.every(({ items }) => items.length === 0);
  };
  const readers: Readonly<Record<string, (one: PlacedObject) => Promise<Found>>> = {
    Namespace: async ({ name }) => {
      const found = await core.readNamespace({ name });
      const [maps, services] = await Promise.all([
        core.listNamespacedConfigMap({ namespace: name, labelSelector }),
        core.listNamespacedService({ namespace: name, labelSelector }),
      ]);
      const itself = services.items.length > 0 ? [name] : [];
      const platforms = [...itself, ...maps.items.flatMap(({ data }) => platformOf(data))];
      const mayBeEmpty = name === settings.namespace.name && platforms.length === 0;
      return { ...told(found, platforms), isEmpty: mayBeEmpty && (await isEmpty(name)) };
    },
    ConfigMap: async (one) => {
      const found = await core.readNamespacedConfigMap(one);
      return told(found, platformOf(found.data));
    },
    Secret: async (one) => told(await core.readNamespacedSecret(one)),
    Service: async (one) => told(await core.readNamespacedService(one)),
    StatefulSet: async (one) => told(await apps.readNamespacedStatefulSet(one)),
    Deployment: async (one) => told(await apps.readNamespacedDeployment(one)),
    CronJob: async (one) => told(await batch.readNamespacedCronJob(one)),
    PodDisruptionBudget: async (one) => told(await policy.readNamespacedPodDisruptionBudget(one)),
    NetworkPolicy: async (one) => told(await networking.readNamespacedNetworkPolicy(one)),
    ServiceAccount: async (one) => told(await core.readNamespacedServiceAccount(one)),
    Role: async (one) => told(await rbac.readNamespacedRole(one)),
    RoleBinding: async (one) => told(await rbac.readNamespacedRoleBinding(one)),
    ClusterRole: async (one) => told(await rbac.readClusterRole(one)),
    ClusterRoleBinding: async (one) => {
      const found = await rbac.readClusterRoleBinding(one);
      return told(
        found,
        (found.subjects ?? []).flatMap(({ namespace }) => namespace ?? []),
      );
    },
  };
  const absent = new Set<string>();
  const look = async (one: PlacedObject): Promise<Found | undefined> => {
    const read = readers[one.kind];
    // A new stack may have thousands of objects in namespaces that it makes itself.
    if (read === undefined || absent.has(one.namespace)) return undefined;
    const found = await read(one).catch(ignoring(403, 404));
    if (found === undefined && one.kind === "Namespace") absent.add(one.name);
    return found;
  };
  // The first one alone: where a program gets the token, as for EKS, each request that has none yet starts it.
  const found = await Promise.all(objects.slice(0, 1).map(look));
  for (let at = 1; at < objects.length; at += AT_ONCE)
    found.push(...(await Promise.all(objects.slice(at, at + AT_ONCE).map(look))));
  return found;
};
const AT_ONCE = 20;

const told = ({ metadata }: KubernetesObject, platforms: readonly string[] = []): Found => ({
  labels: metadata?.labels ?? {},
  platforms,
});
