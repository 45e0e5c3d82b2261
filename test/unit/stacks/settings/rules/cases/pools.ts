/** The cases of the rules for broker pools. */

import type { SettingsInput } from "../../../../../../components/schema.ts";
import { poolsInZones, withPools } from "../../poolStacks.ts";
import type { CasesByRule } from "./case.ts";

const THREE = { firstId: 10, replicas: 3 };
const ONE_POOL = withPools({ a: THREE });
const ZONED = poolsInZones();
const named = (name: string): SettingsInput => withPools({ [name]: THREE });
const secondAt = (firstId: number, replicas = 2): SettingsInput => withPools({ a: THREE, b: { firstId, replicas } });
const selecting = (zone: string): SettingsInput =>
  poolsInZones({ nodeSelector: { "topology.kubernetes.io/zone": zone } });
const external = (brokers: string[]): SettingsInput => ({
  ...withPools({ a: { firstId: 10, replicas: 0 } }, { replicas: 3 }),
  security: { mode: "scram-tls" },
  externalAccess: {
    enabled: true,
    type: "loadBalancer",
    hostTemplate: "kafka-{id}.example.com",
    bootstrapHost: "kafka.example.com",
    addresses: { brokers },
  },
});

export const POOLS: CasesByRule = {
  "pool-name": [
    {
      what: "a pool name that is a number",
      bad: named("0"),
      good: named("zone-0"),
      at: 'kafka.pools["0"]',
      says: "a letter first",
    },
    {
      what: "a pool name with a capital letter",
      bad: named("Fast"),
      good: ONE_POOL,
      at: "kafka.pools.Fast",
      says: "a-z",
    },
    {
      what: "a pool name with a dot",
      bad: named("m5.large"),
      good: ONE_POOL,
      at: 'kafka.pools["m5.large"]',
      says: "rename",
    },
    {
      what: "a pool named default",
      bad: named("default"),
      good: ONE_POOL,
      at: "kafka.pools.default",
      says: "kafka.replicas",
    },
  ],
  "pool-ids": [
    {
      what: "two pools that share an id",
      bad: secondAt(12),
      good: secondAt(13),
      at: "kafka.pools.b.firstId",
      says: "pool a has the ids 10 to 12",
    },
    {
      what: "a pool that overlaps with the ids of the default pool",
      bad: withPools({ a: { firstId: 2, replicas: 1 } }, { replicas: 3 }),
      good: withPools({ a: { firstId: 3, replicas: 1 } }, { replicas: 3 }),
      at: "kafka.pools.a.firstId",
      says: "set kafka.pools.a.firstId=10",
    },
    {
      what: "a pool that overlaps with the controllers' ids",
      bad: secondAt(99),
      good: secondAt(98),
      at: "kafka.pools.b.firstId",
      says: "99 to 100",
    },
    {
      what: "an empty pool whose firstId leaves no id for a broker",
      bad: secondAt(100, 0),
      good: secondAt(11, 0),
      at: "kafka.pools.b.firstId",
      says: "below 100",
    },
    {
      what: "a million brokers",
      bad: secondAt(20, 1_000_000),
      good: ONE_POOL,
      at: "kafka.pools.b.firstId",
      says: "use fewer brokers",
    },
  ],
  "pool-needs-controllers": [
    {
      what: "pools with combined nodes",
      bad: { ...ONE_POOL, controllers: { mode: "combined" } },
      good: ONE_POOL,
      at: "controllers.mode",
      says: "migrate <stack> controllers",
    },
    {
      what: "pools in ZooKeeper mode",
      bad: { ...ONE_POOL, coordination: { mode: "zookeeper" } },
      good: ONE_POOL,
      at: "coordination.mode",
      says: "migrate <stack> kraft",
    },
    {
      what: "pools while dedicated controllers are still joining the quorum",
      bad: { ...ONE_POOL, controllers: { mode: "dedicated", joining: true } },
      good: ONE_POOL,
      at: "controllers.joining",
      says: "before you add pools",
    },
  ],
  "pool-zone": [
    {
      what: "zones without rack awareness",
      bad: { ...ZONED, rackAwareness: { enabled: false } },
      good: ZONED,
      at: "rackAwareness.enabled",
      says: "kafka.pools.a.zone",
    },
    {
      what: "a node selector for a different zone than the pool's",
      bad: selecting("zone-a"),
      good: selecting("zone-c"),
      at: "kafka.pools.c.zone",
      says: "selects the zone zone-a",
    },
  ],
  "pool-zones-too-few": [
    {
      what: "three replicas in two zones",
      bad: withPools({ a: { ...THREE, zone: "zone-a" }, b: { firstId: 20, replicas: 3, zone: "zone-b" } }),
      good: ZONED,
      at: "kafka.pools",
      says: "2 zones (zone-a, zone-b)",
    },
  ],
  "pool-zones-uneven": [
    {
      what: "a zone with half the capacity",
      bad: poolsInZones({ replicas: 1 }),
      good: poolsInZones({ replicas: 1, storage: { data: "200Gi" } }),
      at: "kafka.pools",
      says: "add brokers in zone-c",
    },
  ],
  "pool-unsupported": [
    {
      what: "pools together with a list of external addresses",
      bad: external(["192.0.2.1", "192.0.2.2", "192.0.2.3"]),
      good: external([]),
      at: "externalAccess.addresses.brokers",
      says: "externalAccess.brokerAnnotations",
    },
  ],
  "pools-restart-together": [
    {
      what: "a setting that has no effect",
      bad: withPools({ a: THREE }, { restartTogether: true }),
      good: withPools({ a: THREE }, { restartTogether: false }),
      at: "kafka.restartTogether",
      says: "in all pools without it",
    },
  ],
  "restart-first-unknown": [
    {
      what: "a pool that does not exist",
      bad: withPools({ a: THREE }, { restartFirst: "b" }),
      good: withPools({ a: THREE }, { restartFirst: "a" }),
      at: "kafka.restartFirst",
      says: "one of a",
    },
    {
      what: "restartFirst in a stack without pools",
      bad: { kafka: { restartFirst: "a" } },
      good: {},
      at: "kafka.restartFirst",
      says: "no pools",
    },
  ],
};
