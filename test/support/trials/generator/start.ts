/** Generates the stack with which a trial begins. It has three brokers and TLS, and is small enough for two cores. */
import type { SettingsInput } from "../../../../components/schema.ts";
import { EMBEDDED_VERSIONS } from "../../../../local/versions.ts";
import { merge } from "../../maintenance/decisions.ts";
import { PLATFORM_CA_LISTENER } from "../../settings/clientCaStacks.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "../../settings/jvmOptions.ts";
import { SELFMONITOR_STAGING, STAGING_ON_ZOOKEEPER } from "../../settings/selfMonitor.ts";
import type { Start } from "../steps.ts";
import type { Random } from "./random.ts";

export const TOPICS = ["orders", "audit"] as const;
export const USERS = ["shop", "partner"] as const;

/** It spells out the defaults that users change most often, because the generator prefers the settings of this file. */
export const BASE_SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  namespace: { name: "generated-trial" },
  security: { mode: "scram-tls" },
  kafka: {
    replicas: 3,
    heap: "224m",
    jvmOptions: SHORT_LIVED_JVM_OPTIONS,
    retention: "7d",
    terminationGrace: "60s",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "1Gi" } },
    storage: { data: "2Gi" },
    config: {
      "offsets.topic.num.partitions": 3,
      "transaction.state.log.num.partitions": 3,
      "offsets.retention.minutes": "20000",
      "queued.max.requests": "500",
    },
  },
  topics: {
    items: { orders: { partitions: 3, retention: "7d", state: "present" }, audit: { partitions: 1, state: "present" } },
  },
  users: {
    items: {
      shop: { roles: [{ role: "producer", topics: ["orders"] }], state: "present" },
      partner: { roles: [{ role: "consumer", prefixes: ["orders"] }], state: "present" },
    },
  },
  clients: { namespaces: { "generated-trial-app": { create: true } } },
};

const [OLDER_KAFKA, NEWER_KAFKA] = EMBEDDED_VERSIONS.kafka;
const CONTROLLERS = { ...SELFMONITOR_STAGING.controllers, replicas: 1 };

const LAYOUTS = {
  combined: { controllers: { mode: "combined" }, kafka: { version: NEWER_KAFKA } },
  dedicated: { controllers: { ...CONTROLLERS, mode: "dedicated" }, kafka: { version: NEWER_KAFKA } },
  older: { controllers: { mode: "combined" }, kafka: { version: OLDER_KAFKA } },
  zookeeper: {
    coordination: { mode: "zookeeper" },
    controllers: CONTROLLERS,
    zookeeper: { ...STAGING_ON_ZOOKEEPER.zookeeper, replicas: 1 },
    kafka: { version: OLDER_KAFKA },
  },
} satisfies Record<string, SettingsInput>;

export const UNATTENDED = { unattended: true, deletionProtection: true } satisfies SettingsInput;

const CLIENT_CERTIFICATES: SettingsInput = {
  listeners: { additional: { certs: PLATFORM_CA_LISTENER } },
  users: { items: { partner: { certificate: true } } },
};

/** An odd seed starts from a stack of the previous release. */
export function generateStart(random: Random, seed: number): Start {
  const layout = LAYOUTS[random.weighted({ combined: 3, dedicated: 3, older: 2, zookeeper: 2 })];
  return {
    settings: merge(
      BASE_SETTINGS,
      layout,
      random.chance(0.2) ? UNATTENDED : {},
      // Additional listeners need Kafka 4.
      random.chance(0.4) && layout.kafka.version === NEWER_KAFKA ? CLIENT_CERTIFICATES : {},
    ),
    window: random.weighted({ none: 5, closed: 4, open: 1 }),
    isFromRelease: seed % 2 === 1,
  };
}
