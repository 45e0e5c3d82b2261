/** The stacks that the benchmarks deploy. The baseline release must accept these settings too. */
import type { SettingsInput } from "../../components/schema.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { LOAD } from "../roll/producer.ts";

export const BROKERS = ["kafka-0", "kafka-1", "kafka-2"];
export const TEAM = "shop";
/** The partitions of a topic that a benchmark adds. */
export const NEW_TOPIC_PARTITIONS = 3;

export interface Namespaces {
  readonly platform: string;
  readonly clients: string;
}

/** Each round has another heap. */
export const rollSettings = ({ platform, clients }: Namespaces, round: number): SettingsInput => ({
  preset: "none",
  environment: "dev",
  namespace: { name: platform },
  controllers: { mode: "combined" },
  kafka: {
    replicas: BROKERS.length,
    heap: `${320 + round}m`,
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
    storage: { data: "20Gi" },
  },
  security: { mode: "scram-tls" },
  clients: { namespaces: { [clients]: { create: true } } },
  topics: { drift: { schedule: null }, items: { [LOAD.topic]: { partitions: LOAD.partitions } } },
  users: {
    items: {
      app: {
        roles: [{ role: "producer", topics: [LOAD.topic] }],
        // The benchmark asks for the active controller.
        acls: [{ resource: "cluster", operations: ["Describe"] }],
      },
    },
  },
});

/** The user can also see when a change has taken effect, and create topics as a baseline. */
export const editSettings = (namespaces: Namespaces): SettingsInput =>
  deepMergeSettings(rollSettings(namespaces, 0), {
    users: {
      items: {
        app: {
          namespaces: [namespaces.clients],
          acls: [
            { resource: "cluster", operations: ["Describe", "DescribeConfigs"] },
            { resource: "topic", name: "added.", pattern: "prefixed", operations: ["Create", "Describe"] },
            { resource: "topic", name: `${TEAM}.`, pattern: "prefixed", operations: ["Describe"] },
          ],
        },
      },
    },
  });

export const teamSettings = (namespaces: Namespaces): SettingsInput =>
  deepMergeSettings(editSettings(namespaces), {
    kafka: { replicas: 1 },
    teams: { items: { [TEAM]: { requests: true, namespaces: [namespaces.clients] } } },
  });
