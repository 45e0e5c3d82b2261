/** Settings that have no effect because their component is disabled. */
import type { CasesByRule } from "./case.ts";

const bucket = { bucket: "kafka-backups", region: "eu-central-1", secret: "backup-keys" };

const login = (shop: object) => ({
  security: { mode: "scram" as const },
  topics: { items: { orders: {} } },
  clients: { namespaces: { shop: {} } },
  users: { items: { shop } },
});

export const UNUSED: CasesByRule = {
  "part-not-enabled": [
    {
      what: "a backup bucket while backups are disabled",
      bad: { backup: bucket },
      good: { backup: { enabled: true, ...bucket } },
      at: "backup.enabled",
      says: "backup.bucket, backup.region",
    },
    {
      what: "replicas for a schema registry that is not enabled, unless it is explicitly disabled",
      bad: { schemaRegistry: { replicas: 2 } },
      good: { schemaRegistry: { enabled: false, replicas: 2 } },
      at: "schemaRegistry.enabled",
      says: "set schemaRegistry.enabled=true",
    },
    {
      what: "settings for a disabled component, but not for a component that the preset enables",
      bad: { preset: "amazon-api", coordination: { mode: "kraft" }, monitoring: { interval: "30s" } },
      good: { preset: "voicecore", coordination: { mode: "kraft" }, monitoring: { interval: "30s" } },
      at: "monitoring.enabled",
      says: "monitoring.interval",
    },
  ],
  "ensemble-not-used": [
    {
      what: "ZooKeeper settings in KRaft mode",
      bad: { zookeeper: { replicas: 3 } },
      good: { zookeeper: { replicas: 3 }, coordination: { mode: "zookeeper" } },
      at: "coordination.mode",
      says: "remove zookeeper",
    },
  ],
  "controllers-not-used": [
    {
      what: "a controller heap with combined nodes",
      bad: { controllers: { mode: "combined", heap: "2g" } },
      good: { controllers: { mode: "combined" } },
      at: "controllers.mode",
      says: "controllers.heap",
    },
    {
      what: "a node selector for the controllers with combined nodes",
      bad: { controllers: { mode: "combined", nodeSelector: { workload: "quorum" } } },
      good: { controllers: { mode: "combined" }, scheduling: { nodeSelector: { workload: "quorum" } } },
      at: "controllers.mode",
      says: "move these settings to scheduling;",
    },
  ],
  "setting-without-effect": [
    {
      what: "strict racks while rack awareness is disabled by default, but not if it is explicitly disabled",
      bad: { rackAwareness: { strict: true } },
      good: { rackAwareness: { enabled: false, strict: true } },
      at: "rackAwareness.strict",
      says: "set rackAwareness.enabled=true",
    },
  ],
  "user-without-rights": [
    {
      what: "a user without any permissions",
      bad: login({}),
      good: login({ roles: [{ role: "consumer", topics: ["orders"] }] }),
      at: "users.items.shop.roles",
      says: "write roles",
    },
  ],
};
