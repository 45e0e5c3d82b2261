/**
 * Decides whether a deployment repairs the nodes that are down without putting a healthy node at risk.
 *
 * The StatefulSet controller replaces pods from the highest ordinal downwards. It deletes the next outdated pod as soon as all pods
 * above it are ready, whatever the state of the pods below it. The sidecar delays an unsafe stop, but only for half of the termination
 * grace period. A repair is therefore safe only if every pod that is down comes before every healthy pod in that order.
 */
import { majority, nodeIdBase } from "../../../kafka/quorum.ts";
import type { NodePod, ObservedSet } from "./nodePods.ts";

export interface RepairPlan {
  /** Pods that are not ready and that the deployment replaces before any healthy node stops. */
  readonly pods: readonly string[];
  /** The node ids of the brokers and controllers among them. */
  readonly nodeIds: readonly number[];
  /** Whether they include a voter or a ZooKeeper member, so that a missing leader is no reason to refuse. */
  readonly restoresQuorum: boolean;
  readonly restoresEnsemble: boolean;
  /** Why the deployment does not count as a repair, although pods are failing. */
  readonly obstacles: readonly string[];
}

export const NO_REPAIR: RepairPlan = {
  pods: [],
  nodeIds: [],
  restoresQuorum: false,
  restoresEnsemble: false,
  obstacles: [],
};

const unready = ({ pods, replicas }: ObservedSet): NodePod[] =>
  pods.filter(({ ready, ordinal }) => !ready && ordinal < replicas);
const replaced = (set: ObservedSet): NodePod[] => unready(set).filter(({ outdated }) => outdated);
const restarts = ({ pods }: ObservedSet): boolean => pods.some(({ outdated }) => outdated);
const names = (pods: readonly NodePod[]): string => pods.map(({ name }) => name).join(", ");

/** @param sets in the order in which the deployment updates them */
export function planRepair(sets: readonly ObservedSet[]): RepairPlan {
  const obstacles = sets.flatMap((set, index) => obstaclesIn(set, sets.slice(index + 1)));
  const repaired = sets.filter((set) => replaced(set).length > 0);
  if (obstacles.length > 0 || repaired.length === 0) {
    const isFailing = sets.some((set) => unready(set).some(({ failing }) => failing));
    return { ...NO_REPAIR, obstacles: isFailing ? obstacles : [] };
  }
  return {
    pods: repaired.flatMap(replaced).map(({ name }) => name),
    nodeIds: repaired.flatMap(replacedNodeIds),
    restoresQuorum: repaired.some(({ votes }) => votes),
    restoresEnsemble: repaired.some(({ role }) => role === "zookeeper"),
    obstacles: [],
  };
}

function replacedNodeIds(set: ObservedSet): number[] {
  const { role } = set;
  return role === "zookeeper" ? [] : replaced(set).map(({ ordinal }) => nodeIdBase(role) + ordinal);
}

function obstaclesIn(set: ObservedSet, later: readonly ObservedSet[]): string[] {
  const down = unready(set);
  const removed = set.pods.filter(({ ordinal, serving }) => serving && ordinal >= set.replicas);
  if (removed.length > 0) return [`the deployment also removes ${names(removed)}; repair the cluster first`];
  const [lowest] = down;
  if (lowest === undefined) return [];
  const untouched = down.filter(({ outdated }) => !outdated);
  const next = later.find(restarts);
  // Pulumi does not wait for a StatefulSet that it leaves unchanged.
  if (untouched.length > 0 && next !== undefined) {
    return [
      `the deployment does not change ${names(untouched)}, and would restart the ${next.role} while that is down`,
    ];
  }
  const stoppedFirst = set.pods.filter(({ ordinal, serving }) => serving && ordinal > lowest.ordinal);
  if (!restarts(set) || stoppedFirst.length === 0 || hasLostQuorum(set)) return [];
  return [`Kubernetes would stop ${names(stoppedFirst)} before it replaces ${lowest.name}, which is down`];
}

/** Without a majority, the remaining voters accept no changes, so stopping one of them loses nothing more. */
const hasLostQuorum = ({ votes, pods }: ObservedSet): boolean =>
  votes && pods.filter(({ serving }) => serving).length < majority(pods.length);

/**
 * The pods to delete once the StatefulSet has the planned template. The StatefulSet controller replaces one pod and waits until it is
 * ready, which a voter never is while the majority is down. Some releases of Kubernetes do not replace a pod that is not ready at all.
 */
export function stuckPods(set: ObservedSet): NodePod[] {
  if (set.plannedRevision === undefined) return [];
  const down = unready(set);
  return down.filter(({ uid, terminating, revision, serving, failing }) => {
    if (uid === undefined || terminating || revision === set.plannedRevision) return false;
    // A server that runs beside a failing container still counts for its partitions, so all its peers must be ready.
    return !serving || (failing && down.length === 1);
  });
}

/** Whether a pod is down with a template that the deployment has yet to replace. */
export const awaitsRepair = (set: ObservedSet): boolean =>
  replaced(set).some(({ uid, terminating }) => uid !== undefined && !terminating);
