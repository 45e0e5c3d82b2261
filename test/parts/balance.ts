/** Balance and disk guard. */
import type { PartCases } from "../support/cases.ts";
import { at, DAYS } from "../support/series.ts";

const RATE = 'kafka_disk_guard_producer_byte_rate{job="kafka-exporter"}';
const UNTIL_FULL = 'kafka_broker_disk_full_seconds{broker="0"}';
const OVER = 'kafka_broker_over_average_percent{broker="0"}';
const GUARDS = 'kube_deployment_status_replicas_available{deployment="kafka-disk-guard"}';

export const cases: PartCases = {
  rules: {
    "storage-max-too-small": [
      {
        what: "volumes that may grow to less than they have",
        bad: { kafka: { storage: { data: "20Gi", max: "10Gi" } } },
        good: { kafka: { storage: { data: "20Gi", max: "20Gi" } } },
        at: "kafka.storage.max",
        says: "set kafka.storage.max=20Gi",
      },
    ],
  },
  well: { [RATE]: at(0), [UNTIL_FULL]: at(30 * DAYS), [GUARDS]: at(1), [OVER]: at(12) },
  alerts: {
    KafkaProducersThrottled: { [RATE]: at(16_381) },
    KafkaDiskFullBeforeRetention: { [UNTIL_FULL]: at(DAYS / 2) },
    KafkaDiskGuardDown: { [GUARDS]: at(0) },
    KafkaBrokersUneven: { [OVER]: at(16) },
  },
  metrics: { kube_deployment_status_replicas_available: "kube-state-metrics" },
};
