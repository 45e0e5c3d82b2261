/** A stack to which every alert applies. It is migrating from ZooKeeper to KRaft, uses TLS and has backups. */

import type { AlertSettingsView } from "../../../components/monitoring/alerts/alert.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { COMPONENT_SWITCH_KEYS } from "../settings/allComponents.ts";
import { loadTestSettings } from "../settings/load.ts";

/** A sink connector that closes its files every hour. */
const ARCHIVE = {
  class: "io.confluent.connect.s3.S3SinkConnector",
  topics: ["user.events"],
  config: { "flush.size": "100000", "rotate.schedule.interval.ms": "3600000" },
};

/** Without a remote cluster, MirrorMaker 2 has no workers and therefore no alerts for them. */
const DR = { brokers: "kafka.dr.example.com:9093", secret: "dr" };

/** A listener whose certificate is in an existing Secret. */
const OFFICE = { type: "internal", port: 9095, certificate: { secret: "corp-tls" } } as const;

const CERTIFICATE_USER = {
  certificate: true,
  credential: { generation: 1, keepPrevious: false },
  state: "present",
  namespaces: ["shop"],
};

export function alertStack(monitoring: SettingsInput["monitoring"] = {}): AlertSettingsView {
  const { settings } = loadTestSettings({
    monitoring: { enabled: true, ...monitoring },
    security: { mode: "scram-tls" },
  });
  const switchedOn = Object.entries(settings).flatMap(([key, own]: [string, unknown]) =>
    COMPONENT_SWITCH_KEYS.includes(key) ? [[key, { ...(own as object), enabled: true }] as const] : [],
  );
  return {
    ...settings,
    ...Object.fromEntries<object>([
      ...switchedOn,
      ["tieredStorage", { ...settings.tieredStorage, bucket: "tiers" }],
      ["users", { items: { orders: CERTIFICATE_USER } }],
    ]),
    listeners: { ...settings.listeners, additional: { office: OFFICE } },
    kafka: { ...settings.kafka, version: "3.9.2" },
    coordination: { ...settings.coordination, mode: "zookeeper", phase: "dual-write" },
    controllers: { ...settings.controllers, mode: "dedicated", replicas: 3 },
    connect: { ...settings.connect, enabled: true, connectors: { archive: ARCHIVE } },
    mirrorMaker: { ...settings.mirrorMaker, enabled: true, clusters: { dr: DR } },
    backup: { ...settings.backup, enabled: true, topics: ["user.events"] },
  };
}
export const ALERT_STACK_IDENTITY = { system: "kafka", environment: "prod" };
