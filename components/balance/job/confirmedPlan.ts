/**
 * Keeps a rebalance within the plan that the user confirmed. That plan shows totals, and not single moves. The moves
 * depend on the traffic of the moment, so a comparison of the moves would refuse most rebalances of a busy cluster.
 */
import { createHash } from "node:crypto";
import type { BrokerCapacity, PartitionPlacement } from "../../../kafka/admin/placement.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import type { BalanceInput, BalanceScope } from "./input.ts";

/** Traffic may make a plan copy more than was confirmed, by the larger of these two margins. */
const MARGIN_FRACTION = 0.25;
const MARGIN_BYTES = 100 * 2 ** 20;

/** Returns a digest of the planner's inputs that do not change with traffic. */
export function digestBalanceLayout(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionPlacement[],
  { within, throttle, keepFree }: BalanceInput,
): string {
  const lines = [
    ...brokers.map(({ id, rack, isCordoned = false }) => JSON.stringify([id, rack, isCordoned])),
    ...partitions.map(({ topic, partition, replicas }) => JSON.stringify([topic, partition, replicas])),
  ];
  return createHash("sha256")
    .update(JSON.stringify([within, throttle, keepFree, lines.sort()]))
    .digest("base64url");
}

/** Returns why a plan exceeds the confirmed plan, or undefined if it does not. */
export function describeUnconfirmedBalance(current: BalanceScope, confirmed: BalanceScope): string | undefined {
  if (current.layout !== confirmed.layout)
    return "the brokers, the replica assignments or the rebalance settings are different now";
  if (current.bytes > confirmed.bytes + Math.max(MARGIN_FRACTION * confirmed.bytes, MARGIN_BYTES))
    return `the moves would now copy ${formatBytes(current.bytes)} instead of ${formatBytes(confirmed.bytes)}`;
  return undefined;
}
