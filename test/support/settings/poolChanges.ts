/** Stack files with broker pools, for tests that compare two of them. */
import type { SettingsInput } from "../../../components/schema.ts";

type KafkaInput = NonNullable<SettingsInput["kafka"]>;
type PoolsInput = NonNullable<KafkaInput["pools"]>;

/** The default pool has three brokers, unless `kafka` specifies another number. */
export const withPools = (pools: PoolsInput, kafka: KafkaInput = {}): SettingsInput => ({ kafka: { ...kafka, pools } });

/** Adds the pool `a`, whose ids start at 10. */
export const poolA = (
  replicas: number,
  pool: Partial<PoolsInput[string]> = {},
  kafka: KafkaInput = {},
): SettingsInput => withPools({ a: { firstId: 10, replicas, ...pool } }, kafka);
