/** Alerts on clients that Kafka 4 would disconnect, long before the upgrade and also for jobs that run rarely. */
import {
  acceptsOldRequests,
  KAFKA_4_REQUEST_LIMITS,
  REQUEST_COUNT_METRIC,
} from "../../../kafka/catalogue/removedRequests.ts";
import type { MonitoringAlert, MonitoringQueryContext } from "./alert.ts";

/** Returns one selector for each oldest accepted version, which together match all rejected request versions. */
const oldRequestSelectors = ({ of }: MonitoringQueryContext): string[] =>
  [...new Set(KAFKA_4_REQUEST_LIMITS.map(({ minVersion }) => minVersion))].map((version) => {
    const names = KAFKA_4_REQUEST_LIMITS.filter(({ minVersion }) => minVersion === version).map(({ name }) => name);
    return of(REQUEST_COUNT_METRIC, 'job="kafka"', `request=~"${names.join("|")}"`, `version=~"[0-${version - 1}]"`);
  });

export const OLD_CLIENT_ALERTS = {
  KafkaOldClients: {
    summary: "Clients sent {{ $labels.request }} requests of version {{ $labels.version }}, which Kafka 4 rejects",
    runbook: "alerts.md#old-clients",
    threshold: 0,
    unit: "requests per day",
    for: "0s",
    severity: "info",
    when: ({ kafka }) => acceptsOldRequests(kafka.version),
    expr: (query, threshold) => {
      // A broker creates a counter at the first such request, so `increase` misses a job that ends before the next
      // scrape. A counter that did not exist a day ago therefore counts in full.
      const requests = oldRequestSelectors(query).map(
        (series) => `(${series} unless ${series} offset 1d) or increase(${series}[1d])`,
      );
      return `sum by (request, version) (${requests.join(" or ")}) > ${threshold}`;
    },
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
