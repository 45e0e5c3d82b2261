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
      what: "a bucket for backups that are never made",
      bad: { backup: bucket },
      good: { backup: { enabled: true, ...bucket } },
      at: "backup.enabled",
      says: "backup.bucket, backup.region",
    },
    {
      what: "a size of the schema registry alone, not one that is off by its own word",
      bad: { schemaRegistry: { replicas: 2 } },
      good: { schemaRegistry: { enabled: false, replicas: 2 } },
      at: "schemaRegistry.enabled",
      says: "set schemaRegistry.enabled=true",
    },
    {
      what: "a part, not one that the preset enables",
      bad: { preset: "amazon-api", coordination: { mode: "kraft" }, monitoring: { interval: "30s" } },
      good: { preset: "voicecore", coordination: { mode: "kraft" }, monitoring: { interval: "30s" } },
      at: "monitoring.enabled",
      says: "monitoring.interval",
    },
  ],
  "ensemble-not-used": [
    {
      what: "an ensemble on KRaft",
      bad: { zookeeper: { replicas: 3 } },
      good: { zookeeper: { replicas: 3 }, coordination: { mode: "kraft" } },
      at: "coordination.mode",
      says: "remove zookeeper",
    },
  ],
  "controllers-not-used": [
    {
      what: "a heap of controllers that are brokers",
      bad: { controllers: { mode: "combined", heap: "2g" } },
      good: { controllers: { mode: "combined" } },
      at: "controllers.mode",
      says: "controllers.heap",
    },
  ],
  "user-without-rights": [
    {
      what: "a user that may do nothing",
      bad: login({}),
      good: login({ roles: [{ role: "consumer", topics: ["orders"] }] }),
      at: "users.items.shop.roles",
      says: "write roles",
    },
  ],
};
