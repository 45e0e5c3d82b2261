/** A stack with the brokers 0 and 1 in the default pool, 10 and 11 in one zone, and 30 on other machines and disks. */
import type { SettingsInput } from "../../../components/schema.ts";

export const BROKER_POOLS = {
  environment: "staging",
  security: { mode: "scram-tls" },
  rackAwareness: { enabled: true, strict: true },
  externalAccess: {
    enabled: true,
    type: "loadBalancer",
    hostTemplate: "kafka-{id}.example.com",
    sourceRanges: ["10.0.0.0/8"],
  },
  kafka: {
    replicas: 2,
    pools: {
      a: { firstId: 10, replicas: 2, zone: "zone-a" },
      fast: {
        firstId: 30,
        replicas: 1,
        resources: { requests: { memory: "4Gi" }, limits: { memory: "4Gi" } },
        storage: { class: "io2", data: "100Gi", logs: "1Gi" },
        nodeSelector: { disk: "fast" },
        tolerations: [{ key: "disk", operator: "Exists" }],
      },
    },
  },
} satisfies SettingsInput;
