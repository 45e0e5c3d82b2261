/** Nine small brokers in three zones, which all run on the one Kubernetes node of the local cluster. */
import type { SettingsInput } from "../../../components/schema.ts";
import { LOAD_TOPIC, THREE_BROKERS } from "./threeBrokers.ts";

export const NINE_BROKERS = {
  ...THREE_BROKERS,
  rackAwareness: { enabled: true, zones: ["a", "b", "c"], strict: false },
  kafka: { ...THREE_BROKERS.kafka, replicas: 9, maxConcurrentRestarts: 3 },
  topics: { items: { [LOAD_TOPIC]: { partitions: 9 } } },
} satisfies SettingsInput;
