/** What readiness and a safe stop mean, as pure functions. Sources: Strimzi's KafkaAvailability and KafkaQuorumCheck. */
import { majority } from "../../../kafka/quorum.ts";
import type { Quorum } from "./protocol/quorumRequests.ts";
import type { Metadata, Replica } from "./protocol/requests.ts";

/** Milliseconds that a voter may be behind the leader and still counts: twice the fetch time-out, and a little. */
export const QUORUM_LAG = 5_000;

/** What a node says of itself to its peers. */
export interface PeerState {
  readonly id: number;
  /** The ticket by which nodes that are to stop take turns; see bakery.ts. */
  readonly choosing: boolean;
  readonly number: number;
  /** Asked to stop. */
  readonly stopping: boolean;
  /** Let through: it is stopping now, whatever its server still answers. */
  readonly passed: boolean;
  /** Its server accepts connections. */
  readonly serving: boolean;
  /** While it is to stop itself: the others that it saw stopping, of which some may no longer answer. */
  readonly seen: readonly number[];
}

/** Peers that answer, by id; one that does not is not there. */
export type Peers = ReadonlyMap<number, PeerState>;

/** Partitions whose in-sync replicas the broker has still to join. One without a leader has nobody to catch up with. */
export function outOfSync(id: number, held: readonly Replica[]): readonly Replica[] {
  return held.filter(({ leader, isr }) => leader >= 0 && !isr.includes(id));
}

/**
 * Why the broker is not ready, nothing if it is. Its own state alone counts: that of its peers would take all brokers of a
 * partition out of service because one is ill.
 * @param added `topic-partition` of the replicas that it is only being given
 * @param wasReady once in sync, a broker is no more suspect than a single leader that finds others behind as well: one with an ill
 * disk has nobody in its ISRs but itself
 */
export function brokerUnready(id: number, metadata: Metadata, added: ReadonlySet<string>, wasReady: boolean): string[] {
  if (!metadata.brokers.has(id)) return [`broker ${id} is not registered, or fenced`];
  const behind = outOfSync(id, metadata.held).filter((replica) => !added.has(nameOf(replica)));
  const leaders = new Set(behind.map(({ leader }) => leader));
  const others = behind.some(({ replicas, isr }) =>
    replicas.some((one) => one !== id && metadata.brokers.has(one) && !isr.includes(one)),
  );
  if (leaders.size === 0 || (wasReady && leaders.size === 1 && others)) return [];
  return [`broker ${id} is not in the ISR of ${some(behind.map(nameOf))}`];
}

/**
 * Why the broker is not ready though its own metadata is fine, nothing if it is: with less than half of the brokers, itself
 * included, it is on the side that is cut off. Of two brokers neither can tell which one that is.
 * @param fencing other brokers for which it is not registered, or fenced
 * @param silent those that cannot be reached
 * @param others how many there are, by its own metadata
 */
export function brokerCutOff(
  id: number,
  fencing: readonly number[],
  silent: readonly number[],
  others: number,
): string[] {
  if ((fencing.length + silent.length) * 2 <= others + 1) return [];
  return [
    ...(fencing.length === 0 ? [] : [`broker ${id} is not registered, or fenced, by brokers ${fencing.join(", ")}`]),
    ...(silent.length === 0 ? [] : [`broker ${id} is cut off: no answer from brokers ${silent.join(", ")}`]),
  ];
}

/**
 * Why the controller is not ready, nothing if it is.
 * @param view as the quorum's leader has it; undefined without one
 * @param mayJoin whether it may be made a voter once it has the whole log, which waits for the node to be ready
 */
export function controllerUnready(id: number, view: Quorum | undefined, mayJoin = false): string[] {
  if (!view) return ["the metadata quorum has no leader that answers"];
  const joining = mayJoin ? view.replicas.filter((one) => one.id === id && !one.votes) : [];
  const lag = view.lag.get(id) ?? (joining.length > 0 ? Math.min(...joining.map((one) => one.lag)) : undefined);
  if (lag === undefined) return [`controller ${id} is not a voter`];
  if (lag <= QUORUM_LAG) return [];
  return [
    `controller ${id} is behind the leader, ${view.leader}, by ${Number.isFinite(lag) ? `${lag} ms` : "all of its log"}`,
  ];
}

/** Peers that hold up nothing: those that answer, serve, and have not been let through. */
export function availablePeers(peers: Peers): ReadonlySet<number> {
  return new Set([...peers.values()].filter(({ serving, passed }) => serving && !passed).map(({ id }) => id));
}

/** Replicas that stay in sync when the broker stops and only `up` are there; undefined where its stop changes nothing. */
function staying(id: number, up: ReadonlySet<number>, { isr }: Replica): number | undefined {
  return isr.includes(id) ? isr.filter((one) => one !== id && up.has(one)).length : undefined;
}

/** Topics whose min.insync.replicas matters: the stop leaves one of their partitions short of more than this replica. */
export function topicsToCheck(id: number, up: ReadonlySet<number>, held: readonly Replica[]): string[] {
  const short = held.filter(
    (replica) => (staying(id, up, replica) ?? replica.replicas.length) < replica.replicas.length - 1,
  );
  return [...new Set(short.map(({ topic }) => topic))];
}

/**
 * Why the broker must not stop: partitions that would have fewer in-sync replicas than acknowledged writes need. Where there
 * are no more replicas than that, no order of stops would help the writes, but one in-sync replica has to stay all the same.
 */
export function brokerStopBlockers(
  id: number,
  up: ReadonlySet<number>,
  held: readonly Replica[],
  minIsr: ReadonlyMap<string, number>,
): string[] {
  const needed = ({ topic }: Replica) => minIsr.get(topic) ?? 1;
  const canKeep = (replica: Replica) => replica.replicas.length > needed(replica);
  const lacking = held.filter((replica) => {
    const rest = staying(id, up, replica);
    return rest !== undefined && replica.replicas.length > 1 && rest < (canKeep(replica) ? needed(replica) : 1);
  });
  const [short, last] = [lacking.filter(canKeep), lacking.filter((replica) => !canKeep(replica))];
  return [
    ...(short.length === 0 ? [] : [`the stop takes ${some(short.map(nameOf))} below min.insync.replicas`]),
    ...(last.length === 0 ? [] : [`the stop takes the last in-sync replica of ${some(last.map(nameOf))}`]),
  ];
}

/**
 * Why the controller must not stop: the other voters that have caught up are no majority.
 * @param mayVote node ids that can be voters, in a quorum whose voters change
 */
export function controllerStopBlockers(
  id: number,
  up: ReadonlySet<number>,
  view: Quorum | undefined,
  mayVote: ReadonlySet<number> = new Set(),
): string[] {
  if (!view) return ["the metadata quorum has no leader that answers"];
  const needed = majority(view.lag.size);
  if (!view.lag.has(id)) return [];
  // One that has lost its volume leaves the quorum for a moment, and is ready before it votes again.
  const joining = [...view.observers]
    .filter(([one, silent]) => mayVote.has(one) && !view.lag.has(one) && silent <= QUORUM_LAG)
    .map(([one]) => one);
  const areTwo = view.lag.size === 2 && joining.length > 0;
  // Of one or two voters none can be spared, ever.
  if (needed >= view.lag.size && !areTwo) return [];
  const others = [...view.lag].filter(([voter, lag]) => voter !== id && up.has(voter) && lag <= QUORUM_LAG);
  if (others.length >= needed) return [];
  const late = areTwo ? `, and controllers ${joining.join(", ")} do not vote yet` : "";
  return [`${others.length} of ${view.lag.size} voters would be left that have caught up, ${needed} are needed${late}`];
}

const nameOf = ({ topic, partition }: Replica): string => `${topic}-${partition}`;

const NAMED = 3;
function some(names: readonly string[]): string {
  const shown = names.slice(0, NAMED).join(", ");
  return names.length > NAMED ? `${names.length} partitions: ${shown}, …` : shown;
}
