/** Whether a balance would interfere with somebody else's reassignment or throttle. */
import { count, some } from "../../../kafka/values/words.ts";
import { type ClusterState, partitionName } from "../../rollout/reassign/state.ts";
import { type BrokerRate, describeRates, foreignRates, removalCommand } from "../../rollout/reassign/throttle.ts";

/**
 * Kafka does not record who began a reassignment. Copies that run at the stack's rate are left from an earlier balance or deployment,
 * and a balance continues them. All others are somebody else's.
 * @param own the stack's rate, or null if it has none
 */
export function foreignReassignment(
  { partitions }: ClusterState,
  rates: readonly BrokerRate[],
  own: number | null,
): string | undefined {
  const names = partitions
    .filter(({ moving }) => moving)
    .map(({ topic, partition }) => partitionName(topic, partition));
  const foreign = foreignRates(rates, own);
  const isOwn = foreign.length === 0 && (own === null || rates.length > 0);
  if (names.length === 0 || isOwn) return undefined;
  const how = foreign.length > 0 ? `with ${describeRates(foreign)}` : "without a throttle";
  return `somebody else is reassigning ${count(names.length, "partition")} (${some(names)}) ${how}`;
}

/** Why no copy may begin, with the remedy: copies would need the rates that somebody else has set. */
export function foreignThrottle(rates: readonly BrokerRate[], own: number | null): string | undefined {
  const foreign = foreignRates(rates, own);
  const [first] = foreign;
  if (!first) return undefined;
  return (
    `somebody else has set ${describeRates(foreign)}, and kafka.rebalance.throttle is ${own ?? "unlimited"}; ` +
    `if that throttle is no longer needed, remove it from each broker, for example with ${removalCommand(first.broker)}`
  );
}
