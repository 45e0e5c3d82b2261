/** Derives from the settings which data claims the disk guard may expand, and how far. */
import { hasPools, listPoolRanges } from "../../kafka/brokers/ids.ts";
import { type BrokerSet, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { DiskGuardInput, GuardedPool } from "./job/input.ts";
import type { BalanceSettingsView } from "./settingsView.ts";

const MIN_SPARE_CLAIMS = 6;

/** Returns the default pool, followed by the other pools. */
export function listGuardedPools(stack: BalanceSettingsView): GuardedPool[] {
  return listBrokerSets(stack).map((pool) => {
    const { path, firstId, replicas, statefulSet, storage } = pool;
    const length = replicas + countSpareClaims(stack, pool);
    return {
      path,
      firstId,
      replicas,
      claims: Array.from({ length }, (_, ordinal) => `data-${statefulSet}-${ordinal}`),
      bytes: parseQuantityBytes(storage.data) ?? 0,
      maxBytes: storage.max === null ? null : (parseQuantityBytes(storage.max) ?? 0),
    };
  });
}

/**
 * A deployment that adds brokers moves replicas to them before it updates the guard. The guard has to expand their claims before that
 * move, so with `storage.max` it may also expand the claims of brokers that don't exist yet. They end where the next pool's ids begin.
 */
function countSpareClaims(stack: BalanceSettingsView, { firstId, replicas, storage }: BrokerSet): number {
  if (storage.max === null) return 0;
  const nextId = firstId + replicas;
  const gaps = listPoolRanges(stack)
    .filter((other) => other.replicas > 0 && other.firstId >= nextId)
    .map((other) => other.firstId - nextId);
  return Math.min(Math.max(MIN_SPARE_CLAIMS, replicas), ...gaps);
}

/** A stack without pools keeps the released form of the input, because a different input would restart the guard. */
export function guardedClaimsInput(stack: BalanceSettingsView): Pick<DiskGuardInput, "expand" | "declared" | "pools"> {
  const pools = listGuardedPools(stack);
  const [defaultPool] = pools;
  if (hasPools(stack) || defaultPool === undefined) return { expand: null, pools };
  const { claims, replicas, bytes, maxBytes } = defaultPool;
  return {
    expand: maxBytes === null ? null : { claims, maxBytes },
    declared: { claims: claims.slice(0, replicas), bytes },
  };
}
