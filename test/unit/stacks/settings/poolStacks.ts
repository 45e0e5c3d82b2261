/** Stack files with broker pools, for the tests of rules. */

import type { SettingsInput } from "../../../../components/schema.ts";

type KafkaInput = NonNullable<SettingsInput["kafka"]>;
type Pools = NonNullable<KafkaInput["pools"]>;
export type PoolInput = NonNullable<Pools[string]>;

/** Returns a stack whose default pool is empty, unless `kafka` gives it brokers. A pool with a zone enables rack awareness. */
export const withPools = (pools: Pools, kafka: KafkaInput = {}): SettingsInput => ({
  controllers: { mode: "dedicated" },
  rackAwareness: { enabled: Object.values(pools).some((pool) => pool?.zone !== undefined) },
  kafka: { replicas: 0, storage: { data: "100Gi" }, pools, ...kafka },
});

/** Returns a stack with the pools a, b and c, which have two brokers each in their own zone. `third` changes pool c. */
export const poolsInZones = (third: PoolInput = {}, kafka: KafkaInput = {}): SettingsInput =>
  withPools(
    {
      a: { firstId: 10, replicas: 2, zone: "zone-a" },
      b: { firstId: 20, replicas: 2, zone: "zone-b" },
      c: { firstId: 30, replicas: 2, zone: "zone-c", ...third },
    },
    kafka,
  );
