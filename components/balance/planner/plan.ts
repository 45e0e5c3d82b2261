/** Which replicas to move so that no broker has more than its share of disk usage and traffic: pure, no requests. */
import { Assignment, sum, violation } from "./assignment.ts";
import { ledBy, sentFor, spreadLeaders } from "./leaders.ts";
import { leastBytes, setLimits } from "./limits.ts";
import type { Broker, BrokerLoad, Goals, Partition, Plan } from "./model.ts";
import { relieve } from "./relieve.ts";
import { trim } from "./trim.ts";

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
    bytes: sum(moves, ({ bytes }) => bytes),
    leastBytes: least,
    before,
    after: loads(assignment),
    unbalanced: assignment.nodes.filter((node) => violation(node) > CLOSE_ENOUGH).map(({ broker }) => broker.id),
  };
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
    sent: sum(ledBy(node), sentFor),
    leaders: ledBy(node).length,
    ofLimit: Math.max(node.size.load / node.size.high, node.write.load / node.write.high),
  }));
