/**
 * The `settle` agent command, which runs after the brokers have changed. It waits until all replicas are in sync,
 * spreads partitions onto new brokers, elects the preferred leaders and unregisters removed brokers.
 */

import { type ClusterState, formatTopicPartition, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { addQuorumVoters, type DesiredVoters, removeQuorumVoters } from "../../../../kafka/client/voters.ts";
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { describeCordonedBroker, findCordonedBrokers, uncordonBrokers } from "../reassign/cordon.ts";
import { describeOfflinePartitions } from "../reassign/offline.ts";
import { drainBrokers, reassignAndWait, spreadOntoNewBrokers } from "../reassign/reassign.ts";
import {
  declaredBytesById,
  formatBrokerIds,
  type RemainingBrokerOptions,
  remainingBrokerIds,
  toRemainingBrokers,
} from "../reassign/remaining.ts";
import { electPreferredLeaders } from "./leaders.ts";
import { prepareDynamicQuorum } from "./prepareQuorum.ts";
import { unregisterRemovedBrokers } from "./unregister.ts";

export interface PostRolloutOptions extends RemainingBrokerOptions {
  /** Whether to move partitions onto new brokers. */
  readonly spread: boolean;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** The fraction of each volume that moves must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  /**
   * The lowest id of the brokers that the deployment adds, or keeps after an interrupted scale-down. Omit it if there
   * are none.
   */
  readonly joinedFrom?: number | undefined;
  /** The ids of those brokers. A stack with pools has this instead of `joinedFrom`. */
  readonly joining?: readonly number[] | undefined;
  /** Waits until clients can reach the brokers that the deployment adds. It is called before partitions move to them. */
  readonly waitUntilReachable?: ((brokers: readonly number[], retry: RetryOptions) => Promise<void>) | undefined;
  readonly deadline: number;
  /** Whether to record the voters in the metadata log. Defaults to false. */
  readonly prepareQuorum?: boolean;
  /** The desired voters, if the quorum is dynamic. */
  readonly voters?: DesiredVoters | undefined;
  /** The brokers that are down although the deployment has not touched them. They are not waited for. */
  readonly downBrokers?: readonly number[] | undefined;
  /** Shows a warning in the deployment. By default the warning is only logged. */
  readonly warn?: ((warning: string) => Promise<void>) | undefined;
}

/** The report that `--json` prints. */
export interface PostRolloutReport {
  readonly outcome: "settled";
  /** The number of partitions that were moved off removed brokers. */
  readonly rescued: number;
  /** The number of partitions that were moved onto new brokers. */
  readonly spread: number;
  /** The number of partitions whose preferred leader was elected. */
  readonly elected: number;
  /** The ids of the brokers that were unregistered. */
  readonly unregistered: readonly number[];
  /** The ids of the nodes that became voters. It is absent if no voter was added. */
  readonly voters?: readonly number[];
}

export async function runPostRolloutTasks(
  cluster: KafkaClusterClient,
  options: PostRolloutOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  const moveOptions = { retry, throttle: options.throttle, keepFree: options.keepFree };
  const remaining = toRemainingBrokers(options);
  const remainingIds = remainingBrokerIds(remaining);
  const { replicas, joinedFrom = Number.POSITIVE_INFINITY } = options;
  const joining = options.joining ?? remainingIds.filter((id) => id >= joinedFrom);

  const { downBrokers = [] } = options;
  const upIds = remainingIds.filter((id) => !downBrokers.includes(id));

  await waitForAllBrokers(cluster, upIds, retry);
  const offline = await retryUntilDeadline("the partitions", retry, async () =>
    describeOfflinePartitions(await readClusterState(cluster), remainingIds),
  );
  if (offline !== undefined) {
    out.error(`failed: ${offline}`);
    return AGENT_EXIT_CODES.failed;
  }
  const voters = options.voters ? await addQuorumVoters(cluster, options.voters, retry) : [];
  // Remove the brokers from the quorum if dedicated controllers have replaced them as voters.
  const removedVoters = options.voters
    ? await removeQuorumVoters(cluster, { stay: [...options.voters.keys()] }, retry)
    : [];
  // A reassignment that involves a broker that is down cannot finish.
  if (downBrokers.length === 0) await reassignAndWait(cluster, [], moveOptions);
  // A remaining broker may be cordoned if its removal was cancelled, or if it reuses the id of a removed broker.
  // This step connects to every broker by name, so it also keeps the election below from choosing a restarted broker
  // whose old address is still cached (test/endurance/dnsCache.test.ts).
  const cordoned = await retryUntilDeadline("the remaining brokers", retry, async () => {
    const live = (await readClusterState(cluster)).brokers.filter(({ id }) => upIds.includes(id));
    await uncordonBrokers(cluster, live, { joining, say: out.line });
    return findCordonedBrokers(cluster, live);
  });
  for (const id of cordoned) out.line(describeCordonedBroker(id));
  // A topic that was created between the preflight and the scale-down may have replicas on a removed broker.
  const rescued = await drainBrokers(cluster, remaining, moveOptions);
  await waitForInSyncReplicas(cluster, retry, downBrokers);
  const state = await readClusterState(cluster);
  const usable = state.brokers.filter(({ id }) => upIds.includes(id) && !cordoned.includes(id));
  const joined = findBrokersWithFewReplicas({ ...state, brokers: usable }, declaredBytesById(remaining));
  let moved = 0;
  if (joined.length > 0 && !options.spread)
    out.line(
      `${formatBrokerIds(joined)} ${joined.length === 1 ? "has" : "have"} few replicas; no partitions are moved, because kafka.rebalance.onScaleUp is leave`,
    );
  if (joined.length > 0 && options.spread && downBrokers.length > 0) {
    const warning =
      `No partitions were moved to ${formatBrokerIds(joined)}, because ${formatBrokerIds(downBrokers)} ${downBrokers.length === 1 ? "is" : "are"} down. ` +
      `Once all brokers are Ready, run \`${commandLine("rebalance <stack>")}\`.`;
    out.line(warning);
    await options.warn?.(warning);
  } else if (joined.length > 0 && options.spread) {
    const added = joined.filter((id) => joining.includes(id));
    if (added.length > 0) await options.waitUntilReachable?.(added, retry);
    out.progress(`spreading partitions onto ${formatBrokerIds(joined)}`);
    moved = await spreadOntoNewBrokers(cluster, remaining, joined, moveOptions);
    await waitForInSyncReplicas(cluster, retry);
  }
  const elected = await electPreferredLeaders(cluster, retry);
  const unregistered = await unregisterRemovedBrokers(cluster, remaining, retry);

  if (removedVoters.length > 0) out.line(`nodes ${removedVoters.join(", ")} are no longer voters`);
  const isPrepared = options.prepareQuorum === true && (await prepareDynamicQuorum(cluster, retry));

  const done = [
    ...(isPrepared ? ["the metadata log now records its voters"] : []),
    ...(voters.length > 0
      ? [`${voters.length === 1 ? "controller" : "controllers"} ${voters.join(", ")} joined the quorum`]
      : []),
    ...(rescued > 0 ? [`${pluralize(rescued, "partition")} moved off removed brokers`] : []),
    ...(moved > 0 ? [`${pluralize(moved, "partition")} moved onto ${formatBrokerIds(joined)}`] : []),
    ...(elected > 0 ? [`${pluralize(elected, "partition")} led by their preferred leader again`] : []),
    ...(unregistered.length > 0 ? [`${formatBrokerIds(unregistered)} unregistered`] : []),
  ];
  const exception = downBrokers.length > 0 ? ` except on ${formatBrokerIds(downBrokers)}` : "";
  out.line(
    `settled: ${pluralize(replicas, "broker")}, every replica in sync${exception}${done.map((action) => `; ${action}`).join("")}`,
  );
  out.document({
    outcome: "settled",
    rescued,
    spread: moved,
    elected,
    unregistered,
    ...(voters.length > 0 ? { voters } : {}),
  } satisfies PostRolloutReport);
  return AGENT_EXIT_CODES.ok;
}

async function waitForAllBrokers(
  cluster: KafkaClusterClient,
  ids: readonly number[],
  retry: RetryOptions,
): Promise<void> {
  await retryUntilDeadline(pluralize(ids.length, "broker"), retry, async () => {
    const up = (await cluster.call("any", "Metadata", [], false, false)).brokers.filter(({ nodeId }) =>
      ids.includes(nodeId),
    );
    if (up.length < ids.length) throw new TransientError(`${up.length}/${ids.length} brokers are up`);
  });
}

async function waitForInSyncReplicas(
  cluster: KafkaClusterClient,
  retry: RetryOptions,
  downBrokers: readonly number[] = [],
): Promise<void> {
  await retryUntilDeadline("replicas in sync", retry, async () => {
    const { partitions } = await readClusterState(cluster);
    const behind = partitions.filter(
      ({ replicas, isr, moving }) => !moving && replicas.some((id) => !isr.includes(id) && !downBrokers.includes(id)),
    );
    const names = behind.map(({ topic, partition }) => formatTopicPartition(topic, partition));
    if (behind.length > 0)
      throw new TransientError(`${pluralize(behind.length, "partition")} under-replicated: ${summarizeList(names)}`);
  });
}

/**
 * Returns the ids of the brokers that hold fewer than half of their share of the replicas. The share is the average, or
 * less for a broker whose volume is smaller than the average.
 * @param declaredBytes the size of each broker's volume by id, if the sizes can differ
 */
export function findBrokersWithFewReplicas(state: ClusterState, declaredBytes?: ReadonlyMap<number, number>): number[] {
  const load = new Map(state.brokers.map(({ id }) => [id, 0]));
  for (const id of state.partitions.flatMap(({ target }) => target))
    if (load.has(id)) load.set(id, (load.get(id) ?? 0) + 1);
  const bytesOf = (id: number) => declaredBytes?.get(id) ?? 1;
  const meanReplicas = sum([...load.values()]) / load.size;
  const meanBytes = sum([...load.keys()].map(bytesOf)) / load.size;
  const share = (id: number) => meanReplicas * Math.min(1, bytesOf(id) / meanBytes);
  return [...load]
    .filter(([id, replicaCount]) => replicaCount < share(id) / 2)
    .map(([id]) => id)
    .sort((a, b) => a - b);
}
