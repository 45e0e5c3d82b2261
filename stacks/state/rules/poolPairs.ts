/** Matches the broker pools before and after a change, for the rules that apply to each pool. */

import type { Settings } from "../../../components/settings.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { type BrokerPool, listBrokerPools } from "../../../kafka/brokers/pools.ts";
import type { AppliedSettings } from "../appliedSettings.ts";

export interface PoolPair {
  readonly before: BrokerPool;
  readonly after: BrokerPool;
}

/** Returns the pools that exist both before and after the change, beginning with the default pool. */
export function pairPools(previous: AppliedSettings, next: Settings): PoolPair[] {
  const old = listBrokerPools(previous);
  return listBrokerPools(next).flatMap((after) => {
    const before = old.find(({ name }) => name === after.name);
    return before === undefined ? [] : [{ before, after }];
  });
}

export const listShrinkingPools = (previous: AppliedSettings, next: Settings): PoolPair[] =>
  pairPools(previous, next).filter(({ before, after }) => after.replicas < before.replicas);

/** Returns how many brokers of a pool exist both before and after the change. */
export const countRemainingBrokers = ({ before, after }: PoolPair): number => Math.min(before.replicas, after.replicas);

/** Whether an entry of `kafka.pools` specifies a value, instead of inheriting it. */
export const poolSpecifies = (
  { kafka }: AppliedSettings,
  { name }: Pick<BrokerPool, "name">,
  ...keys: string[]
): boolean => name !== undefined && getAtPath(kafka, ["pools", name, ...keys]) !== undefined;
