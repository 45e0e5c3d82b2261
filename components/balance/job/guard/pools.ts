/** Finds the claim and the sizes of a broker in the disk guard's input. */
import { poolBrokerIds } from "../../../../kafka/brokers/ids.ts";
import type { DiskGuardInput, GuardedPool } from "../input.ts";

/** Returns the input's pools. The input of a stack without pools describes the default pool. */
export function readGuardedPools({ pools, declared, expand }: DiskGuardInput): readonly GuardedPool[] {
  if (pools !== undefined) return pools;
  const claims = declared?.claims ?? [];
  return [
    {
      path: "kafka",
      firstId: 0,
      replicas: claims.length,
      claims: [...claims, ...(expand?.claims.slice(claims.length) ?? [])],
      bytes: declared?.bytes ?? 0,
      maxBytes: expand?.maxBytes ?? null,
    },
  ];
}

/**
 * Returns the pool that has a claim for a broker. It is undefined for a broker of a pool that a running deployment is
 * adding, because the guard is updated afterwards.
 */
export function findGuardedPool(pools: readonly GuardedPool[], id: number): GuardedPool | undefined {
  return (
    pools.find((pool) => poolBrokerIds(pool).includes(id)) ??
    // The spare claims of two pools can cover the same id. The pool that starts closer to it is more likely to grow to it.
    pools.findLast(({ firstId, claims }) => claims[id - firstId] !== undefined)
  );
}
