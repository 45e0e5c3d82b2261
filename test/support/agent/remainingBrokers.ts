/** Describes brokers in pools in the form that the preflight and settle Jobs receive. */
import type { RemainingBrokerOptions } from "../../../components/rollout/job/reassign/remaining.ts";

const POOL_PATHS = ["kafka", "kafka.pools.a", "kafka.pools.b", "kafka.pools.c"];

/**
 * The ids below 10 belong to the default pool, those from 10 to pool a, from 20 to b and from 30 to c.
 * @param bytes the declared size of a broker's volume
 */
export const declareBrokers = (
  ids: readonly number[],
  bytes?: (id: number) => number,
): Required<RemainingBrokerOptions> => ({
  replicas: ids.length,
  declaredBrokers: ids.map((id) => ({
    id,
    address: `127.0.0.1:${id + 1}`,
    poolPath: POOL_PATHS[Math.floor(id / 10)] ?? "",
    bytes: bytes?.(id),
  })),
});
