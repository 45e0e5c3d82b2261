/** Helps rules to refer to the right setting, whether or not a stack has pools. */

import { type BrokerIdsView, countBrokers, hasPools } from "../../../kafka/brokers/ids.ts";
import { type BrokerPool, listBrokerPools } from "../../../kafka/brokers/pools.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { Settings } from "../../settings.ts";
import { getAtPath } from "../../shared/settings/path.ts";

/** Returns the pool's path if the pool sets any of the keys, such as `storage.data`, and `kafka` if it inherits them all. */
export function sectionThatSets(
  { kafka }: Settings,
  { name, path }: Pick<BrokerPool, "name" | "path">,
  keys: readonly string[],
): string {
  const isOwn =
    name !== undefined && keys.some((key) => getAtPath(kafka.pools, [name, ...key.split(".")]) !== undefined);
  return isOwn ? path : "kafka";
}

/**
 * Returns one pool with brokers for each section that sets the keys, with that section as its path. A value that
 * several pools inherit is therefore reported once, at the place where the stack file has it.
 */
export function poolsBySection(settings: Settings, ...keys: readonly string[]): BrokerPool[] {
  const pools = listBrokerPools(settings).filter(({ replicas }) => replicas > 0);
  return [...Map.groupBy(pools, (pool) => sectionThatSets(settings, pool, keys))].flatMap(([path, [first]]) =>
    first ? [{ ...first, path }] : [],
  );
}

/** Returns a clause that tells where the number of brokers comes from. */
export const describeBrokerCount = (settings: BrokerIdsView): string =>
  hasPools(settings)
    ? `all pools together have ${pluralize(countBrokers(settings), "broker")}`
    : `kafka.replicas is ${countBrokers(settings)}`;

/** Returns the remedy that gives the cluster `total` brokers. With pools, only the user knows which of them should grow. */
export const addBrokersRemedy = (settings: BrokerIdsView, total: number): string =>
  hasPools(settings)
    ? `add ${pluralize(total - countBrokers(settings), "broker")} to the pools`
    : `set kafka.replicas=${total}`;
