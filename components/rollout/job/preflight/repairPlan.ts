/**
 * Decides whether a deployment repairs the nodes that are down without putting a healthy node at risk.
 *
 * The StatefulSet controller replaces pods from the highest ordinal downwards. It deletes the next outdated pod as soon as all pods
 * above it are ready, whatever the state of the pods below it. The sidecar delays an unsafe stop, but only for half of the termination
 * grace period. A repair is therefore safe only if every pod that is down comes before every healthy pod in that order.
 */
import { firstNodeId, majoritySize } from "../../../../kafka/quorum.ts";
import { formatPodNames, type ObservedNodePod, type ObservedStatefulSet, unreadyPods } from "./nodePods.ts";
import { checkPoolRestartOrder, type PoolRestartOrder } from "./poolOrder.ts";

export interface PodRepairPlan {
  /** Pods that are stuck and that the deployment replaces before any healthy node stops. */
  readonly pods: readonly string[];
  /** The node ids of the brokers and controllers among them. */
  readonly nodeIds: readonly number[];
  /** Whether they include a voter or a ZooKeeper member, so that a missing leader is no reason to refuse. */
  readonly restoresQuorum: boolean;
  readonly restoresEnsemble: boolean;
  /** Why the deployment does not count as a repair, although pods are failing. */
  readonly obstacles: readonly string[];
  /** Undefined if the stack has no pools, or if the pods could not be read. */
  readonly poolOrder?: PoolRestartOrder | undefined;
}

export const EMPTY_REPAIR_PLAN: PodRepairPlan = {
  pods: [],
  nodeIds: [],
  restoresQuorum: false,
  restoresEnsemble: false,
  obstacles: [],
};

const mayRestartPods = ({ pods }: ObservedStatefulSet): boolean => pods.some(({ mayRestart }) => mayRestart);
const isBroken = ({ failing, unschedulable }: ObservedNodePod): boolean => failing || unschedulable;

/** Whether so many voters are broken that the others cannot form a quorum. */
const blocksQuorum = ({ votes, pods }: ObservedStatefulSet): boolean =>
  votes && pods.some(isBroken) && pods.filter((pod) => !isBroken(pod)).length < majoritySize(pods.length);

/** Outdated pods that will not become ready by themselves. A pod that is only starting may be recovering its logs, and is given time. */
function podsToReplace(set: ObservedStatefulSet, sets: readonly ObservedStatefulSet[]): ObservedNodePod[] {
  // Voters never wait for a StatefulSet that is updated after their own.
  const waitsForVoters = sets.slice(0, sets.indexOf(set) + 1).some(blocksQuorum);
  return unreadyPods(set).filter((pod) => pod.outdated && (isBroken(pod) || waitsForVoters));
}

/**
 * @param sets the StatefulSets, in the order in which the deployment updates them
 * @param restartTogether the value of `kafka.restartTogether`
 */
export function planPodRepair(sets: readonly ObservedStatefulSet[], restartTogether = false): PodRepairPlan {
  const poolOrder = checkPoolRestartOrder(sets, restartTogether);
  const obstacles = [
    ...sets.flatMap((set, index) => findObstacles(set, sets.slice(index + 1))),
    ...(poolOrder?.conflicts ?? []),
  ];
  const repaired = sets.filter((set) => podsToReplace(set, sets).length > 0);
  if (obstacles.length > 0 || repaired.length === 0) {
    const isFailing = sets.some((set) => unreadyPods(set).some(({ failing }) => failing));
    return { ...EMPTY_REPAIR_PLAN, obstacles: isFailing ? obstacles : [], poolOrder };
  }
  return {
    pods: repaired.flatMap((set) => podsToReplace(set, sets)).map(({ name }) => name),
    nodeIds: repaired.flatMap((set) => toNodeIds(set, podsToReplace(set, sets))),
    restoresQuorum: repaired.some(({ votes }) => votes),
    restoresEnsemble: repaired.some(({ role }) => role === "zookeeper"),
    obstacles: [],
    poolOrder,
  };
}

const toNodeIds = ({ role, pool }: ObservedStatefulSet, pods: readonly ObservedNodePod[]): number[] =>
  role === "zookeeper" ? [] : pods.map(({ ordinal }) => (pool?.firstId ?? firstNodeId(role)) + ordinal);

function findObstacles(set: ObservedStatefulSet, later: readonly ObservedStatefulSet[]): string[] {
  const down = unreadyPods(set);
  const removed = set.pods.filter(({ ordinal, serving }) => serving && ordinal >= set.replicas);
  if (removed.length > 0) return [`the deployment also removes ${formatPodNames(removed)}; repair the cluster first`];
  const [lowest] = down;
  if (lowest === undefined) return [];
  const untouched = down.filter(({ outdated }) => !outdated);
  // The order among pools is checked separately.
  const next = later.filter(({ role }) => role !== set.role).find(mayRestartPods);
  // Pulumi does not wait for a StatefulSet that it leaves unchanged.
  if (untouched.length > 0 && next !== undefined) {
    return [
      `the deployment does not change ${formatPodNames(untouched)}, and would restart the ${next.role} while that is down`,
    ];
  }
  const stoppedFirst = set.pods.filter(
    ({ ordinal, serving, mayRestart }) => serving && mayRestart && ordinal > lowest.ordinal,
  );
  if (stoppedFirst.length === 0 || mayStopVoter(set)) return [];
  return [`Kubernetes would stop ${formatPodNames(stoppedFirst)} before it replaces ${lowest.name}, which is down`];
}

/**
 * Without a majority, the remaining voters accept no changes, so stopping a dedicated voter loses nothing more. A combined node still
 * serves its partitions, so it may stop only if the deployment is likely to bring the other nodes back.
 */
function mayStopVoter({ role, votes, pods }: ObservedStatefulSet): boolean {
  const down = pods.filter(({ serving }) => !serving);
  if (!votes || pods.length - down.length >= majoritySize(pods.length)) return false;
  return role !== "brokers" || down.every(({ failing, outdated }) => failing && outdated);
}

/**
 * The pods to delete once the StatefulSet has the planned template. The StatefulSet controller replaces one pod and waits until it is
 * ready, which a voter never is while the majority is down. Some releases of Kubernetes do not replace a pod that is not ready at all.
 */
export function findStuckPods(set: ObservedStatefulSet, sets: readonly ObservedStatefulSet[]): ObservedNodePod[] {
  if (set.plannedRevision === undefined) return [];
  const down = unreadyPods(set);
  return podsToReplace(set, sets).filter(({ uid, terminating, revision, serving, failing }) => {
    if (uid === undefined || terminating || revision === set.plannedRevision) return false;
    // A server that runs beside a failing container still counts for its partitions, so all its peers must be ready.
    return !serving || (failing && down.length === 1);
  });
}

/** Whether a pod is down with a template that the deployment has yet to replace. A pod that is starting counts, because it may still fail. */
export const hasPodsAwaitingRepair = (set: ObservedStatefulSet): boolean =>
  unreadyPods(set).some(({ outdated, uid, terminating }) => outdated && uid !== undefined && !terminating);
