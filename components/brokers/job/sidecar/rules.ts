/**
 * Pure functions that define readiness and a safe stop. They are based on Strimzi's KafkaAvailability and
 * KafkaQuorumCheck.
 */
import { majoritySize } from "../../../../kafka/quorum.ts";
import type { QuorumStatus } from "./protocol/quorumRequests.ts";
import type { BrokerMetadataView, HostedReplica } from "./protocol/requests.ts";

/**
 * How far a voter may lag behind the leader and still count as caught up. This is slightly more than twice the fetch
 * timeout.
 */
export const MAX_QUORUM_LAG_MS = 5_000;

/** The state that a sidecar reports to its peers. */
export interface SidecarPeerState {
  readonly id: number;
  /** `choosing` and `number` form the node's ticket in the stop queue. See stopQueue.ts. */
  readonly choosing: boolean;
  readonly number: number;
  /** A stop has been requested. */
  readonly stopping: boolean;
  /** The node has passed its gate and is stopping now, even if its server still responds. */
  readonly passed: boolean;
  /** The node's server accepts connections. */
  readonly serving: boolean;
  /** While the node is stopping, the peers that it saw stopping. Some of them may no longer respond. */
  readonly seen: readonly number[];
}

/** The states of the peers that responded, by node id. */
export type PeerStatesById = ReadonlyMap<number, SidecarPeerState>;

/**
 * Returns the partitions whose ISR the broker has not yet joined. Leaderless partitions are ignored, because the broker
 * cannot catch up on them.
 */
export function outOfSyncReplicas(id: number, held: readonly HostedReplica[]): readonly HostedReplica[] {
  return held.filter(({ leader, isr }) => leader >= 0 && !isr.includes(id));
}

/**
 * Returns the reasons why the broker is not ready, or an empty list. Only the broker's own state counts, because
 * otherwise one unhealthy broker would take all brokers of a partition out of service.
 * @param added the `topic-partition` names of the replicas that a reassignment is still adding
 * @param wasReady if true, the broker stays ready if it lags behind only one leader and other brokers lag too, because
 * a leader with a failing disk drops all followers from its ISRs
 */
export function brokerUnreadyReasons(
  id: number,
  metadata: BrokerMetadataView,
  added: ReadonlySet<string>,
  wasReady: boolean,
): string[] {
  if (!metadata.brokers.has(id)) return [`broker ${id} is not registered or is fenced`];
  const behind = outOfSyncReplicas(id, metadata.held).filter((replica) => !added.has(partitionName(replica)));
  const leaders = new Set(behind.map(({ leader }) => leader));
  const others = behind.some(({ replicas, isr }) =>
    replicas.some((nodeId) => nodeId !== id && metadata.brokers.has(nodeId) && !isr.includes(nodeId)),
  );
  if (leaders.size === 0 || (wasReady && leaders.size === 1 && others)) return [];
  return [`broker ${id} is not in the ISR of ${summarizePartitions(behind.map(partitionName))}`];
}

/**
 * Returns the reasons why a broker with healthy metadata is cut off, or an empty list. It is cut off if its side has
 * fewer than half of the brokers, itself included. With two brokers, neither can tell which side is cut off.
 * @param fencing the other brokers that see this broker as unregistered or fenced
 * @param silent the other brokers that are unreachable
 * @param others the number of other brokers in this broker's metadata
 */
export function brokerIsolationReasons(
  id: number,
  fencing: readonly number[],
  silent: readonly number[],
  others: number,
): string[] {
  if ((fencing.length + silent.length) * 2 <= others + 1) return [];
  return [
    ...(fencing.length === 0
      ? []
      : [`broker ${id} is not registered or is fenced, according to brokers ${fencing.join(", ")}`]),
    ...(silent.length === 0 ? [] : [`broker ${id} is cut off: no answer from brokers ${silent.join(", ")}`]),
  ];
}

/**
 * Returns the reasons why the controller is not ready, or an empty list.
 * @param view the quorum as its leader sees it, or undefined if there is no leader
 * @param mayJoin whether a caught-up non-voter counts as ready, because it is made a voter only after it is ready
 */
export function controllerUnreadyReasons(id: number, view: QuorumStatus | undefined, mayJoin = false): string[] {
  if (!view) return ["the metadata quorum has no reachable leader"];
  const joining = mayJoin ? view.replicas.filter((replica) => replica.id === id && !replica.votes) : [];
  const lag = view.lag.get(id) ?? (joining.length > 0 ? Math.min(...joining.map((replica) => replica.lag)) : undefined);
  if (lag === undefined) return [`controller ${id} is not a voter`];
  if (lag <= MAX_QUORUM_LAG_MS) return [];
  return [
    `controller ${id} is behind the leader, ${view.leader}, by ${Number.isFinite(lag) ? `${lag} ms` : "all of its log"}`,
  ];
}

/** Returns the peers that respond, accept connections and have not passed their gate. */
export function availablePeerIds(peers: PeerStatesById): ReadonlySet<number> {
  return new Set([...peers.values()].filter(({ serving, passed }) => serving && !passed).map(({ id }) => id));
}

/**
 * Returns how many in-sync replicas among `up` remain after the broker stops, or undefined if the broker is not in the
 * ISR.
 */
function remainingIsrCount(id: number, up: ReadonlySet<number>, { isr }: HostedReplica): number | undefined {
  return isr.includes(id) ? isr.filter((nodeId) => nodeId !== id && up.has(nodeId)).length : undefined;
}

/**
 * Returns the topics whose `min.insync.replicas` matters, because a partition would be missing more than this one
 * replica after the stop.
 */
export function topicsNeedingMinIsrCheck(
  id: number,
  up: ReadonlySet<number>,
  held: readonly HostedReplica[],
): string[] {
  const short = held.filter(
    (replica) => (remainingIsrCount(id, up, replica) ?? replica.replicas.length) < replica.replicas.length - 1,
  );
  return [...new Set(short.map(({ topic }) => topic))];
}

/**
 * Returns the reasons why the broker must not stop, which are partitions that would fall below `min.insync.replicas`.
 * If a partition has no more replicas than that minimum, no stop order keeps it writable, but one in-sync replica must
 * still remain.
 */
export function brokerStopBlockers(
  id: number,
  up: ReadonlySet<number>,
  held: readonly HostedReplica[],
  minIsr: ReadonlyMap<string, number>,
): string[] {
  const needed = ({ topic }: HostedReplica) => minIsr.get(topic) ?? 1;
  const canKeep = (replica: HostedReplica) => replica.replicas.length > needed(replica);
  const lacking = held.filter((replica) => {
    const rest = remainingIsrCount(id, up, replica);
    return rest !== undefined && replica.replicas.length > 1 && rest < (canKeep(replica) ? needed(replica) : 1);
  });
  const [short, last] = [lacking.filter(canKeep), lacking.filter((replica) => !canKeep(replica))];
  return [
    ...(short.length === 0
      ? []
      : [`stopping would take ${summarizePartitions(short.map(partitionName))} below min.insync.replicas`]),
    ...(last.length === 0
      ? []
      : [`stopping would remove the last in-sync replica of ${summarizePartitions(last.map(partitionName))}`]),
  ];
}

/** Returns a reason why a broker that will not come back must not stop, if it has the only replica of a partition. */
export function leavingBrokerStopBlockers(held: readonly HostedReplica[]): string[] {
  const names = held.filter(({ replicas }) => replicas.length === 1).map(partitionName);
  return names.length === 0
    ? []
    : [`the broker is being removed, and has the only replica of ${summarizePartitions(names)}`];
}

/**
 * Returns a reason why the controller must not stop if the other caught-up voters are not a majority.
 * @param mayVote the node ids that can become voters in a dynamic quorum
 */
export function controllerStopBlockers(
  id: number,
  up: ReadonlySet<number>,
  view: QuorumStatus | undefined,
  mayVote: ReadonlySet<number> = new Set(),
): string[] {
  if (!view) return ["the metadata quorum has no reachable leader"];
  const needed = majoritySize(view.lag.size);
  if (!view.lag.has(id)) return [];
  // A controller that lost its volume leaves the quorum briefly, and becomes ready before it votes again.
  const joining = [...view.observers]
    .filter(([nodeId, silent]) => mayVote.has(nodeId) && !view.lag.has(nodeId) && silent <= MAX_QUORUM_LAG_MS)
    .map(([nodeId]) => nodeId);
  const areTwo = view.lag.size === 2 && joining.length > 0;
  // A quorum of one or two voters can never spare a voter, so waiting would not help.
  if (needed >= view.lag.size && !areTwo) return [];
  const others = [...view.lag].filter(([voter, lag]) => voter !== id && up.has(voter) && lag <= MAX_QUORUM_LAG_MS);
  if (others.length >= needed) return [];
  const late = areTwo ? `, and controllers ${joining.join(", ")} are not voters yet` : "";
  return [
    `only ${others.length} of ${view.lag.size} voters would be up and caught up, but ${needed} are needed${late}`,
  ];
}

const partitionName = ({ topic, partition }: HostedReplica): string => `${topic}-${partition}`;

const MAX_NAMES_SHOWN = 3;
function summarizePartitions(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMES_SHOWN).join(", ");
  return names.length > MAX_NAMES_SHOWN ? `${names.length} partitions: ${shown}, …` : shown;
}
