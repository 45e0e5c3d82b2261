/** Reads what occupies a platform's place in a Kubernetes cluster. The `view` role is enough for all but the Secrets. */
import type { KubernetesObject, V1ConfigMap, V1StatefulSet } from "@kubernetes/client-node";
import { platformPodSelector } from "../../components/shared/labels.ts";
import type { loadKubernetesClient } from "../apiServer/lazyClient.ts";
import { CLUSTER_ID_KEY, ENVIRONMENT_LABEL, type Footprint, type StoredObject, type TrackedKind } from "./footprint.ts";
import { type RequestServer, readRequestServers } from "./requestServers.ts";

export interface Occupant {
  readonly name: string;
  readonly uid: string;
  readonly environment?: string | undefined;
}

export interface LiveStatefulSet extends Occupant {
  /** Whether it runs the brokers, controllers or ZooKeeper members of some platform. */
  readonly isNodeSet: boolean;
  /** ZooKeeper has none. */
  readonly clusterId?: string | undefined;
  readonly hasReadyBroker?: boolean;
}

/** The running object that has the same kind and name as an object in the state. */
export interface Counterpart {
  readonly stored: StoredObject;
  readonly uid: string;
  /** If the object is a client ConfigMap, the namespace of the platform that it points to. */
  readonly platform?: string | undefined;
}

/** Only `statefulSets` is read if the stack's own Kafka is the only one among them, which is the usual case. */
export interface Occupants {
  readonly statefulSets: readonly LiveStatefulSet[];
  /** The claims of any platform's nodes. Claims have no environment label, so they get that of their namespace. */
  readonly claims?: readonly Occupant[];
  /** The Services of any platform's nodes. */
  readonly services?: readonly Occupant[];
  /** The cluster id in the identity Secret. */
  readonly secretClusterId?: string | undefined;
  readonly counterparts?: readonly Counterpart[];
  /** The request servers of all platforms, if the stack's Kafka shares its namespace with another. */
  readonly requestServers?: readonly RequestServer[];
}

type Client = Pick<Awaited<ReturnType<typeof loadKubernetesClient>>, "apps" | "core" | "ignoreStatus">;

const NODE_APPS = ["kafka", "kafka-controller", "zookeeper"];
const PLATFORM_LABELS = Object.entries(platformPodSelector({}));
const HELM_RELEASE_LABELS = ["release", "app.kubernetes.io/instance"];
/** A stack with many teams has thousands of objects, and a few of each kind identify the cluster. */
const MAX_OBJECTS_PER_GROUP = 20;

export const belongsToNodes = ({ metadata }: KubernetesObject): boolean =>
  NODE_APPS.includes(metadata?.labels?.["app"] ?? "") &&
  PLATFORM_LABELS.every(([key, value]) => metadata?.labels?.[key] === value);

/**
 * A claim has only the labels of its StatefulSet's selector, which lacks the platform's label. Helm charts may use the
 * same `app` label, but their selectors also contain the release.
 */
function isNodeClaim({ metadata }: KubernetesObject): boolean {
  const labels = metadata?.labels ?? {};
  return (
    NODE_APPS.includes(labels["app"] ?? "") &&
    /^(?:data|logs)-.+-\d+$/.test(metadata?.name ?? "") &&
    !HELM_RELEASE_LABELS.some((label) => label in labels)
  );
}

const toOccupant = ({ metadata }: KubernetesObject): Occupant => ({
  name: metadata?.name ?? "",
  uid: metadata?.uid ?? "",
  environment: metadata?.labels?.[ENVIRONMENT_LABEL],
});

function toLiveStatefulSet(set: V1StatefulSet): LiveStatefulSet {
  const variables = set.spec?.template.spec?.containers.find(({ name }) => name === "kafka")?.env;
  const clusterId = variables?.find(({ name }) => name === "CLUSTER_ID")?.value;
  const hasReadyBroker = set.metadata?.labels?.["app"] === "kafka" && (set.status?.readyReplicas ?? 0) > 0;
  return { ...toOccupant(set), isNodeSet: belongsToNodes(set), clusterId, hasReadyBroker };
}

export function isOwnStatefulSet(
  { clusterIds, isEstablished, environments, objects }: Footprint,
  set: LiveStatefulSet,
): boolean {
  const isInState = objects.some(({ uid }) => uid === set.uid);
  if (set.clusterId === undefined) return isInState;
  if (!clusterIds.includes(set.clusterId)) return isInState && !isEstablished;
  // Two stacks have the same id if `coordination.clusterId` was copied along with a stack file.
  return isInState || !isEstablished || !isOfOtherEnvironment(environments, set);
}

export const isOfOtherEnvironment = (own: readonly string[], { environment }: Occupant): boolean =>
  environment !== undefined && own.length > 0 && !own.includes(environment);

/** @throws Error if the API server does not answer, or does not allow listing the StatefulSets */
export async function readOccupants(client: Client, footprint: Footprint): Promise<Occupants> {
  const { apps, core, ignoreStatus } = client;
  const { namespace, identitySecret } = footprint;
  if (namespace === undefined) return { statefulSets: [], counterparts: await readCounterparts(client, footprint) };
  const statefulSets = (await apps.listNamespacedStatefulSet({ namespace })).items
    .filter(({ metadata }) => metadata?.deletionTimestamp === undefined)
    .map(toLiveStatefulSet);
  const kafkaSets = statefulSets.filter(({ clusterId }) => clusterId !== undefined);
  if (kafkaSets.some((set) => isOwnStatefulSet(footprint, set))) {
    if (!kafkaSets.some((set) => set.isNodeSet && !isOwnStatefulSet(footprint, set))) return { statefulSets };
    // The servers are needed only for a warning, so a failure must not leave the cluster unidentified.
    return { statefulSets, requestServers: await readRequestServers(core, namespace).catch(() => []) };
  }
  const [namespaceObject, claims, services, secret, counterparts] = await Promise.all([
    core.readNamespace({ name: namespace }).catch(ignoreStatus(403, 404)),
    core.listNamespacedPersistentVolumeClaim({ namespace }).catch(ignoreStatus(403)),
    core.listNamespacedService({ namespace }).catch(ignoreStatus(403)),
    identitySecret === undefined
      ? undefined
      : core.readNamespacedSecret({ namespace, name: identitySecret }).catch(ignoreStatus(403, 404)),
    readCounterparts(client, footprint),
  ]);
  const encodedId = secret?.data?.[CLUSTER_ID_KEY];
  const environment = namespaceObject?.metadata?.labels?.[ENVIRONMENT_LABEL];
  return {
    statefulSets,
    claims: (claims?.items ?? []).filter(isNodeClaim).map((claim) => ({ ...toOccupant(claim), environment })),
    services: (services?.items ?? []).filter(belongsToNodes).map(toOccupant),
    secretClusterId: encodedId && Buffer.from(encodedId, "base64").toString(),
    counterparts,
  };
}

async function readCounterparts({ apps, core, ignoreStatus }: Client, footprint: Footprint): Promise<Counterpart[]> {
  const readers: Record<TrackedKind, (object: StoredObject) => Promise<Pick<V1ConfigMap, "metadata" | "data">>> = {
    Namespace: (object) => core.readNamespace(object),
    StatefulSet: (object) => apps.readNamespacedStatefulSet(object),
    Service: (object) => core.readNamespacedService(object),
    ConfigMap: (object) => core.readNamespacedConfigMap(object),
    ServiceAccount: (object) => core.readNamespacedServiceAccount(object),
    Secret: (object) => core.readNamespacedSecret(object),
  };
  const read = async (stored: StoredObject): Promise<Counterpart[]> => {
    const { metadata, data } = (await readers[stored.kind](stored).catch(ignoreStatus(403, 404))) ?? {};
    const [, platform] = /^[^.]+\.([^.]+)\.svc\b/.exec(data?.["KAFKA_BOOTSTRAP_SERVERS"] ?? "") ?? [];
    return metadata?.uid === undefined ? [] : [{ stored, uid: metadata.uid, platform }];
  };
  const groupOf = ({ kind, namespace }: StoredObject): string => (namespace === footprint.namespace ? "own" : kind);
  const found: Counterpart[] = [];
  for (const group of new Set(footprint.objects.map(groupOf))) {
    const sample = footprint.objects.filter((object) => groupOf(object) === group).slice(0, MAX_OBJECTS_PER_GROUP);
    found.push(...(await Promise.all(sample.map(read))).flat());
  }
  return found;
}
