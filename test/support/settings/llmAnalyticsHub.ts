/**
 * The production settings of the LLM Analytics Hub preset, scaled down to one machine with less memory and fewer
 * partitions for internal topics. They include a ZooKeeper ensemble with TLS, passwords over TLS on every listener,
 * Java key stores, network policies, an external listener and rack awareness.
 */
import type { SettingsInput } from "../../../components/schema.ts";
import { loadRoles } from "../clients/load.ts";

export const LLM_HUB_PRODUCTION: SettingsInput = {
  preset: "llm-analytics-hub",
  environment: "prod",
  coordination: { mode: "zookeeper" },
  deletionProtection: false,
  monitoring: { enabled: false },
  mirrorMaker: { enabled: false },
  backup: { enabled: false },
  kafka: {
    heap: "384m",
    resources: { requests: { cpu: "100m", memory: "896Mi" }, limits: { memory: "1Gi" } },
    storage: { class: null, data: "500Gi", logs: "100Gi" },
    terminationGrace: "60s",
    config: { "offsets.topic.num.partitions": 6, "transaction.state.log.num.partitions": 6 },
  },
  controllers: { storage: { class: null } },
  zookeeper: {
    heap: "96m",
    resources: { requests: { cpu: "50m", memory: "256Mi" }, limits: { memory: "320Mi" } },
    storage: { class: null },
  },
  // There is only one machine, and therefore only one zone.
  scheduling: { antiAffinity: "preferred" },
  rackAwareness: { strict: false },
  users: {
    items: {
      ingest: {
        roles: loadRoles("llm-events"),
      },
    },
  },
};
