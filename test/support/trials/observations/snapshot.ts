/** Reads the Kubernetes objects of a trial from the API server. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath, isJsonObject } from "../../../../components/shared/settings/path.ts";
import { type ApiClient, collectionPath } from "../../clouds/apiClient.ts";

export interface LiveObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
    readonly managedFields?: readonly { readonly manager: string; readonly operation: string }[];
  };
  readonly data?: Readonly<Record<string, string>>;
  readonly spec?: { readonly replicas?: number; readonly [field: string]: unknown };
  readonly status?: {
    readonly phase?: string;
    readonly readyReplicas?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly reason?: string }[];
    readonly [field: string]: unknown;
  };
}

/** The objects by their keys, such as `ConfigMap trial/kafka-config`. */
export type Snapshot = ReadonlyMap<string, LiveObject>;

/** The kinds that a stack can create on the clusters of the trials, and the pods and claims that result. */
const KINDS = {
  v1: [
    "Namespace",
    "ConfigMap",
    "Secret",
    "Service",
    "ServiceAccount",
    "Pod",
    "PersistentVolumeClaim",
    "ResourceQuota",
    "LimitRange",
  ],
  "apps/v1": ["StatefulSet", "Deployment"],
  "batch/v1": ["Job", "CronJob"],
  "policy/v1": ["PodDisruptionBudget"],
  "networking.k8s.io/v1": ["NetworkPolicy", "Ingress"],
  "rbac.authorization.k8s.io/v1": ["Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"],
  "cert-manager.io/v1": ["Certificate", "Issuer"],
};
const NODE_APPS = ["kafka", "kafka-controller", "zookeeper"];
const PART_OF_LABEL = "app.kubernetes.io/part-of";

export const keyOf = ({
  kind,
  metadata: { name, namespace },
}: Pick<LiveObject, "kind"> & { metadata: { name: string; namespace?: string } }): string =>
  `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;

export const isPartOfPlatform = ({ metadata }: LiveObject): boolean =>
  metadata.labels?.[PART_OF_LABEL] === "kafka-platform";

/** @param isOwnNamespace selects the namespaces of the trial. The name of a cluster-wide object begins with its namespace. */
export async function takeSnapshot(api: ApiClient, isOwnNamespace: (name: string) => boolean): Promise<Snapshot> {
  const lists = Object.entries(KINDS).flatMap(([apiVersion, kinds]) =>
    kinds.map(async (kind) => {
      const query = kind.startsWith("Cluster") ? `?labelSelector=${PART_OF_LABEL}` : "";
      const items = await api.list<LiveObject>(collectionPath({ apiVersion, kind }) + query);
      return items.map((item) => ({ ...item, apiVersion, kind }));
    }),
  );
  const objects = (await Promise.all(lists))
    .flat()
    .filter(({ metadata }) => isOwnNamespace(metadata.namespace ?? metadata.name));
  return new Map(objects.map((object) => [keyOf(object), object]));
}

export const listKind = (snapshot: Snapshot, ...kinds: string[]): LiveObject[] =>
  [...snapshot.values()].filter(({ kind }) => kinds.includes(kind));

export const findCondition = ({ status }: LiveObject, type: string) =>
  status?.conditions?.find((condition) => condition.type === type);

export const hasCondition = (object: LiveObject, type: string): boolean =>
  findCondition(object, type)?.status === "True";

export const isReady = (pod: LiveObject | undefined): boolean =>
  pod !== undefined && pod.metadata.deletionTimestamp === undefined && hasCondition(pod, "Ready");

export const isOwnedBy = ({ metadata }: LiveObject, kind: string): boolean =>
  metadata.ownerReferences?.some((owner) => owner.kind === kind) === true;

/** Returns whether a pod or a StatefulSet belongs to the brokers, the controllers or ZooKeeper. */
export const isNode = (object: LiveObject): boolean => {
  const labels =
    object.kind === "StatefulSet"
      ? getAtPath(object, ["spec", "template", "metadata", "labels"])
      : object.metadata.labels;
  return NODE_APPS.includes(String(getAtPath(labels, ["app"]))) && !isOwnedBy(object, "Job");
};

export const listNodePods = (snapshot: Snapshot): LiveObject[] => listKind(snapshot, "Pod").filter(isNode);

export const isBroker = (pod: LiveObject): boolean => isNode(pod) && pod.metadata.labels?.["app"] === "kafka";

export const hasEnded = (job: LiveObject): boolean => hasCondition(job, "Complete") || hasCondition(job, "Failed");

/** Leaves out what the API server and the controllers write by themselves. */
export function contentOf({ metadata, status: _status, ...content }: LiveObject): object {
  const annotations = Object.entries(metadata.annotations ?? {}).filter(
    ([name]) => !/kubernetes\.io\/(?:revision|bind|bound|storage|selected)/.test(name),
  );
  const { uid, labels, deletionTimestamp } = metadata;
  return { ...content, metadata: { uid, labels, deletionTimestamp, annotations: Object.fromEntries(annotations) } };
}

export interface FieldDifference {
  readonly at: string;
  /** The two values, or the first lines in which two texts differ. */
  readonly values?: string;
}

function formatValues(left: unknown, right: unknown): string {
  const [leftLines = [], rightLines = []] = [left, right].map((value) =>
    typeof value === "string" ? value.split("\n") : [value],
  );
  const line = Math.max(
    0,
    leftLines.findIndex((text, index) => text !== rightLines[index]),
  );
  return [leftLines[line], rightLines[line]].map((value) => JSON.stringify(value ?? null).slice(0, 200)).join(" and ");
}

export function listDifferences(left: unknown, right: unknown, at = ""): FieldDifference[] {
  if (isDeepStrictEqual(left, right)) return [];
  const areComparable = (isJsonObject(left) && isJsonObject(right)) || (Array.isArray(left) && Array.isArray(right));
  if (!areComparable) return [{ at, values: formatValues(left, right) }];
  return [...new Set([...Object.keys(left), ...Object.keys(right)])].flatMap((key) =>
    listDifferences(Reflect.get(left, key), Reflect.get(right, key), at === "" ? key : `${at}.${key}`),
  );
}

/** Describes each object that was created, deleted or changed, by its key. Pods and the runs of CronJobs are left out. */
export function listChanges(before: Snapshot, after: Snapshot): Map<string, string> {
  const changes = new Map<string, string>();
  for (const [key, object] of new Map([...before, ...after])) {
    if (object.kind === "Pod" || isOwnedBy(object, "CronJob")) continue;
    const [old, current] = [before.get(key), after.get(key)];
    if (old === undefined || current === undefined) {
      changes.set(key, `${key} was ${old === undefined ? "created" : "deleted"}`);
      continue;
    }
    const [first] = listDifferences(contentOf(old), contentOf(current));
    if (first !== undefined) changes.set(key, `${key} changed at ${first.at} (${first.values})`);
  }
  return changes;
}
