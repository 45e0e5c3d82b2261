/** Balance and disk guard. */

import { constantSeries, SECONDS_PER_DAY } from "../support/monitoring/series.ts";
import type { ComponentCases } from "../support/settings/ruleCases.ts";

const RATE = 'kafka_disk_guard_producer_byte_rate{job="kafka-exporter"}';
const UNTIL_FULL = 'kafka_broker_disk_full_seconds{broker="0"}';
const OVER = 'kafka_broker_over_average_percent{broker="0"}';
const GUARDS = 'kube_deployment_status_replicas_available{deployment="kafka-disk-guard"}';

const withPool = (storage: { data: string; max?: string }) => ({
  controllers: { mode: "dedicated" as const },
  kafka: { storage: { data: "20Gi", max: "30Gi" }, pools: { a: { firstId: 10, replicas: 1, storage } } },
});

export const cases: ComponentCases = {
  rules: {
    "storage-max-too-small": [
      {
        what: "a maximum volume size below the initial size",
        bad: { kafka: { storage: { data: "20Gi", max: "10Gi" } } },
        good: { kafka: { storage: { data: "20Gi", max: "20Gi" } } },
        at: "kafka.storage.max",
        says: "set kafka.storage.max=20Gi",
      },
      {
        what: "a pool whose volumes are larger than the maximum that it inherits",
        bad: withPool({ data: "40Gi" }),
        good: withPool({ data: "40Gi", max: "40Gi" }),
        at: "kafka.pools.a.storage.max",
        says: "set kafka.pools.a.storage.max=40Gi",
      },
    ],
  },
  well: {
    [RATE]: constantSeries(0),
    [UNTIL_FULL]: constantSeries(30 * SECONDS_PER_DAY),
    [GUARDS]: constantSeries(1),
    [OVER]: constantSeries(12),
  },
  alerts: {
    KafkaProducersThrottled: { [RATE]: constantSeries(16_381) },
    KafkaDiskFullBeforeRetention: { [UNTIL_FULL]: constantSeries(SECONDS_PER_DAY / 2) },
    KafkaDiskGuardDown: { [GUARDS]: constantSeries(0) },
    KafkaBrokersUneven: { [OVER]: constantSeries(16) },
  },
  metrics: { kube_deployment_status_replicas_available: "kube-state-metrics" },
};
