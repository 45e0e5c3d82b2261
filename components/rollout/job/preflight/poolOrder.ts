/**
 * Checks that a deployment stops brokers of only one pool at a time. Pulumi updates the StatefulSets of the pools in
 * order, but it waits only for a StatefulSet that it changes. Each StatefulSet then restarts its pods without regard to
 * the other pools, and the sidecar delays an unsafe stop only for half of the termination grace period.
 */
import { formatPodNames, type ObservedNodePod, type ObservedStatefulSet, unreadyPods } from "./nodePods.ts";

export interface PoolRestartOrder {
  /** The last broker of each pool, unless another pool would restart while that broker is down. */
  readonly lastBrokerIds: readonly number[];
  /** The pods that would still be down when a broker of another pool stops, each with a remedy. */
  readonly conflicts: readonly string[];
  /** The unfinished rolling restarts and unscheduled pods that would overlap with the restart of another pool. */
  readonly overlaps: readonly string[];
}

const remainingPods = ({ pods, replicas }: ObservedStatefulSet): ObservedNodePod[] =>
  pods.filter(({ ordinal }) => ordinal < replicas);
const stopsRunningBroker = (pool: ObservedStatefulSet): boolean =>
  remainingPods(pool).some(({ serving, mayRestart }) => serving && mayRestart);

/**
 * @param sets the StatefulSets, in the order in which the deployment updates them
 * @param restartTogether the value of `kafka.restartTogether`
 * @returns undefined if the stack has no pools
 */
export function checkPoolRestartOrder(
  sets: readonly ObservedStatefulSet[],
  restartTogether: boolean,
): PoolRestartOrder | undefined {
  const pools = sets.filter(({ role }) => role === "brokers");
  if (pools.length < 2) return undefined;
  const conflicts = pools.map((pool) => findConflict(pool, pools, restartTogether));
  return {
    lastBrokerIds: pools
      .filter(({ replicas, pods }, index) => replicas > 0 && pods.length >= replicas && conflicts[index] === undefined)
      .map(({ pool, replicas }) => (pool?.firstId ?? 0) + replicas - 1),
    conflicts: conflicts.filter((conflict) => conflict !== undefined),
    overlaps: restartTogether
      ? []
      : pools.flatMap((pool) => findOverlap(pool, pools) ?? findUnscheduled(pool, pools) ?? []),
  };
}

/**
 * Returns a pool that would stop a broker without waiting for this pool.
 * @param isAwaited whether Pulumi waits for this pool before it updates the later pools
 */
function findConcurrentPool(
  pool: ObservedStatefulSet,
  pools: readonly ObservedStatefulSet[],
  isAwaited: boolean,
): ObservedStatefulSet | undefined {
  const others = isAwaited ? pools.slice(0, pools.indexOf(pool)) : pools.filter((other) => other !== pool);
  return others.find(stopsRunningBroker);
}

const restartFirstRemedy = ({ pool }: ObservedStatefulSet): string =>
  pool === undefined ? "remove kafka.restartFirst" : `set kafka.restartFirst=${pool.name}`;

function findConflict(
  pool: ObservedStatefulSet,
  pools: readonly ObservedStatefulSet[],
  restartTogether: boolean,
): string | undefined {
  const down = unreadyPods(pool);
  if (down.length === 0) return undefined;
  const unchanged = down.filter(({ outdated }) => !outdated);
  if (restartTogether && unchanged.length === 0) {
    // A pool with a pod that is down begins with that pod, but a healthy pool begins with a running broker.
    const healthy = pools.find((other) => unreadyPods(other).length === 0 && stopsRunningBroker(other));
    return (
      healthy &&
      `kafka.restartTogether would restart StatefulSet ${healthy.name} while ${formatPodNames(down)} is down; change only the settings of the pools that are down`
    );
  }
  const other = findConcurrentPool(pool, pools, unchanged.length === 0);
  if (other === undefined) return undefined;
  if (unchanged.length > 0)
    return `the deployment does not change ${formatPodNames(unchanged)}, and would restart StatefulSet ${other.name} while that is down`;
  const found = `the deployment would restart StatefulSet ${other.name} before it replaces ${formatPodNames(down)}, which is down`;
  // With the opposite order, the pods of the other pool would be the problem.
  if (unreadyPods(other).length > 0) return `${found}; to repair both pools at once, set kafka.restartTogether=true`;
  return `${found}; to replace it first, ${restartFirstRemedy(pool)}`;
}

/** Between two pods of a rolling restart, Kafka looks healthy, so only the revisions of the pods show that more will stop. */
function findOverlap(pool: ObservedStatefulSet, pools: readonly ObservedStatefulSet[]): string | undefined {
  const pods = remainingPods(pool);
  if (!pods.some(({ awaitsRestart }) => awaitsRestart)) return undefined;
  const isAwaited = pods.some(({ outdated }) => outdated);
  const other = findConcurrentPool(pool, pools, isAwaited);
  return (
    other &&
    `StatefulSet ${pool.name} has not finished an earlier rolling restart, and StatefulSet ${other.name} would restart at the same time`
  );
}

/**
 * Kafka looks healthy if a pod has never run. While that pod waits for room, however, the scheduler can give it the
 * Kubernetes node of a broker that restarts, and that broker then stays down.
 */
function findUnscheduled(pool: ObservedStatefulSet, pools: readonly ObservedStatefulSet[]): string | undefined {
  const waiting = pool.pods.filter(({ unschedulable }) => unschedulable);
  if (waiting.length === 0) return undefined;
  const isAwaited = waiting.every(({ outdated, ordinal }) => outdated || ordinal >= pool.replicas);
  const other = findConcurrentPool(pool, pools, isAwaited);
  return (
    other &&
    `${formatPodNames(waiting)} cannot be scheduled, and could take the Kubernetes node of a broker that StatefulSet ${other.name} restarts; ` +
      `add Kubernetes nodes, or correct or shrink the pool and ${restartFirstRemedy(pool)}`
  );
}
