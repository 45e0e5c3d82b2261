/**
 * Which replicas to move: for a balance, after brokers have joined, before brokers go, and for another replication factor. Pure, no
 * requests. No plan puts two replicas of a partition on one broker, or leaves a partition in fewer racks than it must.
 */
import { sum } from "../../../kafka/values/lists.ts";
import { Assignment, type Node, violation } from "./assignment.ts";
import { evenLeaders, ledBy, sentFor, spreadLeaders } from "./leaders.ts";
import { leastBytes, setLimits } from "./limits.ts";
import type { BoundedPlan, Broker, BrokerLoad, Goals, Move, Partition, Plan } from "./model.ts";
import { place, shrink } from "./place.ts";
import { MOVE_COST, relieve } from "./relieve.ts";
import { isNeeded, spread } from "./spread.ts";
import { trim } from "./trim.ts";

/** Bytes a second under which a broker's traffic is no reason to move anything. */
export const MIN_RATE = 2 ** 20;
/** A broker that has joined is filled to within 10 % of the average, however little the cluster holds. */
const GROWTH: Goals = { within: 0.1, fill: 0.9, minDisk: 0, minRate: MIN_RATE };
/** Replicas move as a whole, so a plan may leave a broker this far outside its limits without anybody having to hear of it. */
const CLOSE_ENOUGH = 0.01;

/** @param brokers all that hold replicas, and those that may get some */
export function planBalance(brokers: readonly Broker[], partitions: readonly Partition[], goals: Goals): Plan {
  const assignment = new Assignment(brokers, partitions);
  setLimits(assignment, goals);
  const [before, least] = [loads(assignment), leastBytes(assignment)];
  relieve(assignment);
  trim(assignment);
  spreadLeaders(assignment, goals);
  const moves = assignment.moves();
  return {
    moves,
    bytes: sum(moves.map(({ bytes }) => bytes)),
    leastBytes: least,
    before,
    after: loads(assignment),
    unbalanced: assignment.nodes.filter((node) => violation(node) > CLOSE_ENOUGH).map(({ broker }) => broker.id),
  };
}

/**
 * Gives brokers that have joined their share of every topic and of leaders. Large partitions move only to them, and only until
 * all brokers are within their limits; small ones move until no broker holds two more of them than another.
 */
export function planSpread(
  brokers: readonly Broker[],
  partitions: readonly Partition[],
  joined: readonly number[],
): Move[] {
  // What a file system keeps for itself would make an empty volume look as if it had its share of a small cluster.
  const [large, small] = bySize(
    brokers.map((broker) => ({ ...broker, other: 0 })),
    partitions,
  );
  setLimits(large, GROWTH);
  const hasJoined = ({ broker }: Node) => joined.includes(broker.id);
  for (const node of large.nodes) node.maxReplicas = hasJoined(node) ? Number.POSITIVE_INFINITY : 0;
  // Topic by topic as long as that copies hardly more than is needed; for the rest, whichever replica fits best.
  spread(large, large.nodes.filter(hasJoined), isNeeded);
  relieve(large);
  evenLeaders(large);
  spreadLeaders(large, GROWTH);

  spread(small, small.nodes, (_, from, to) => from.held.size - to.held.size > 1);
  evenLeaders(small);
  return [...large.moves(), ...small.moves()];
}

/**
 * Moves every replica of the brokers that go, and no other: no plan copies less.
 * @param brokers those that stay and are up; one that is merely down keeps what it has
 * @param goes whether a broker is about to go, or gone
 */
export function planDrain(
  brokers: readonly Broker[],
  partitions: readonly Partition[],
  goes: (id: number) => boolean,
): BoundedPlan {
  return withNewReplicas(brokers, partitions, ({ replicas }) => replicas.flatMap((id, at) => (goes(id) ? [at] : [])), {
    after: evenLeaders,
  });
}

/**
 * Gives partitions as many replicas as their topics are to have; no replica that is there moves for it.
 * @param brokers those that are up
 * @param factors by topic; others keep what they have
 */
export function planReplicationFactors(
  brokers: readonly Broker[],
  partitions: readonly Partition[],
  factors: ReadonlyMap<string, number>,
): BoundedPlan {
  const wanted = ({ topic, replicas }: Partition) => factors.get(topic) ?? replicas.length;
  const positions = (one: Partition) => Array.from({ length: wanted(one) }, (_, at) => at).slice(one.replicas.length);
  // Replicas go first, so that new ones see where there is room.
  const before = (assignment: Assignment) => {
    for (const item of assignment.items) shrink(assignment, item, wanted(item.partition));
  };
  return withNewReplicas(brokers, partitions, positions, { before });
}

/** @param positions among a partition's replicas, those that need a broker */
function withNewReplicas(
  brokers: readonly Broker[],
  partitions: readonly Partition[],
  positions: (partition: Partition) => number[],
  { before, after }: Partial<Record<"before" | "after", (assignment: Assignment) => void>>,
): BoundedPlan {
  const up = new Set(brokers.filter(({ isCordoned }) => !isCordoned).map(({ id }) => id));
  const fits = (one: Partition) => positions(one).length <= up.size - one.replicas.filter((id) => up.has(id)).length;
  const moves = bySize(brokers, partitions.filter(fits)).flatMap((assignment) => {
    before?.(assignment);
    place(
      assignment,
      assignment.items.flatMap((item) => positions(item.partition).map((at) => ({ item, at }))),
    );
    after?.(assignment);
    return assignment.moves();
  });
  return { moves, impossible: partitions.filter((one) => !fits(one)) };
}

/** Small partitions cost next to nothing to move, and their size says nothing about what they will hold: they are planned by number. */
function bySize(brokers: readonly Broker[], partitions: readonly Partition[]): [large: Assignment, small: Assignment] {
  const large = partitions.filter(({ size }) => size > MOVE_COST);
  const small = partitions.filter(({ size }) => size <= MOVE_COST);
  return [new Assignment(brokers, large), new Assignment(brokers, small, true)];
}

/** How brokers stand, without the work of a plan. */
export function loadsOf(brokers: readonly Broker[], partitions: readonly Partition[], goals: Goals): BrokerLoad[] {
  const assignment = new Assignment(brokers, partitions);
  setLimits(assignment, goals);
  return loads(assignment);
}

const loads = ({ nodes }: Assignment): BrokerLoad[] =>
  nodes.map((node) => ({
    id: node.broker.id,
    disk: node.size.load / node.broker.capacity,
    write: node.write.load,
    sent: sum(ledBy(node).map(sentFor)),
    leaders: ledBy(node).length,
    ofLimit: Math.max(node.size.load / node.size.high, node.write.load / node.write.high),
  }));
