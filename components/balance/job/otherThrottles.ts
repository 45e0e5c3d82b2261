/** Checks whether a rebalance would interfere with somebody else's reassignment or throttle. */

import { type ClusterState, formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import {
  type BrokerThrottleRate,
  describeThrottleRates,
  foreignThrottleRates,
  throttleRemovalCommand,
} from "../../../kafka/admin/throttle.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";

/**
 * Describes a reassignment that somebody else is running, if there is one. Kafka does not record who started a
 * reassignment. Copies that run at the stack's rate are left from an earlier rebalance or deployment, and a rebalance
 * continues them. All other copies are somebody else's.
 * @param stackRate the stack's rate, or null if it has none
 */
export function findForeignReassignment(
  { partitions }: ClusterState,
  rates: readonly BrokerThrottleRate[],
  stackRate: number | null,
): string | undefined {
  const names = partitions
    .filter(({ moving }) => moving)
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
  const foreign = foreignThrottleRates(rates, stackRate);
  const isOwn = foreign.length === 0 && (stackRate === null || rates.length > 0);
  if (names.length === 0 || isOwn) return undefined;
  const throttleDescription = foreign.length > 0 ? `with ${describeThrottleRates(foreign)}` : "without a throttle";
  return `somebody else is reassigning ${pluralize(names.length, "partition")} (${summarizeList(names)}) ${throttleDescription}`;
}

/**
 * Returns a message with the remedy if somebody else has set throttle rates. No copy may start then, because it would
 * have to overwrite those rates.
 */
export function findForeignThrottle(
  rates: readonly BrokerThrottleRate[],
  stackRate: number | null,
): string | undefined {
  const foreign = foreignThrottleRates(rates, stackRate);
  const [first] = foreign;
  if (!first) return undefined;
  return (
    `somebody else has set ${describeThrottleRates(foreign)}, and kafka.rebalance.throttle is ${stackRate ?? "unlimited"}; ` +
    `if that throttle is no longer needed, remove it from each broker, for example with ${throttleRemovalCommand(first.broker)}`
  );
}
