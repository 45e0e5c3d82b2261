/** Rejected changes to broker pools, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { poolA, withPools } from "../../../../../support/settings/poolChanges.ts";
import { type ChangeCases, phase } from "./case.ts";

const dedicated: SettingsInput = { coordination: { quorum: "dynamic" }, controllers: { mode: "dedicated" } };

export const POOLS: ChangeCases = {
  "pool-id-changed": [
    {
      what: "other ids for a pool",
      from: poolA(2),
      bad: poolA(2, { firstId: 20 }),
      good: poolA(3),
      at: "kafka.pools.a.firstId",
      says: "keep kafka.pools.a.firstId=10",
    },
    {
      what: "other ids for an empty pool, whose PersistentVolumeClaims remain",
      from: poolA(0),
      bad: poolA(0, { firstId: 20 }),
      good: withPools({ b: { firstId: 20, replicas: 1 } }),
      at: "kafka.pools.a.firstId",
      says: "from 10 to 20",
    },
  ],
  "pool-removed-with-brokers": [
    {
      what: "removing the last pool while it has brokers",
      from: poolA(2),
      bad: {},
      good: poolA(0),
      at: "kafka.pools.a",
      says: "set kafka.pools.a.firstId=10 and kafka.pools.a.replicas=0",
    },
    {
      what: "renaming a pool",
      from: poolA(2),
      bad: withPools({ b: { firstId: 10, replicas: 2 } }),
      good: withPools({ a: { firstId: 10, replicas: 2 }, b: { firstId: 30, replicas: 2 } }),
      at: "kafka.pools.a",
      says: "previously 2 brokers",
    },
  ],
  "pool-shrinks-alone": [
    {
      what: "a move to a new pool in one deployment",
      from: {},
      bad: poolA(3, {}, { replicas: 0 }),
      good: poolA(3),
      at: "kafka.replicas",
      says: "adds brokers to pool a. 0 (previously 3) 3 until the other changes are deployed keep kafka.replicas=3 now",
    },
    {
      what: "a smaller pool while another pool grows, but not while brokers restart",
      from: poolA(2),
      bad: poolA(1, {}, { replicas: 4 }),
      good: poolA(1, { heap: "900m" }, { heap: "900m" }),
      at: "kafka.pools.a.replicas",
      says: "adds brokers to the default pool",
    },
  ],
  "pool-added-too-soon": [
    {
      what: "a new pool while the brokers leave the quorum",
      from: { ...dedicated, controllers: { mode: "dedicated", joining: true } },
      bad: { ...dedicated, ...poolA(1) },
      good: dedicated,
      at: "kafka.pools",
      says: "to dedicated controllers",
    },
    {
      what: "a new pool in the last step of a migration",
      from: phase("kraft"),
      bad: poolA(1),
      good: {},
      at: "kafka.pools",
      says: "from ZooKeeper to KRaft",
    },
  ],
  "broker-addresses-gone": [
    {
      what: "removing the last broker of the default pool",
      from: poolA(3),
      bad: poolA(3, {}, { replicas: 0 }),
      good: poolA(3, {}, { replicas: 1 }),
      at: "kafka.replicas",
      says: "use the Service kafka",
    },
  ],
};
