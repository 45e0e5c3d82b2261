/** Monitoring: what tells metrics, and which. */
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const on = { enabled: true };
const MAIL = { to: "kafka@example.com", from: "alerts@example.com", smarthost: "mail.example.com:587" };

const alert = (name: string, change: object) => ({ monitoring: { ...on, alerts: { [name]: change } } });

const RULES: CasesByRule = {
  "receivers-without-operator": [
    {
      what: "alert receivers without the Prometheus Operator",
      bad: { monitoring: { ...on, operator: false, notify: { email: MAIL } } },
      good: { monitoring: { ...on, notify: { email: MAIL } } },
      at: "monitoring.notify",
      says: "monitoring.operator=true",
    },
  ],
  "scrapes-too-far-apart": [
    {
      what: "a scrape interval so long that series go stale between scrapes",
      bad: { monitoring: { ...on, interval: "10m" } },
      good: { monitoring: { ...on, interval: "2m" } },
      at: "monitoring.interval",
      says: "monitoring.interval=2m",
    },
  ],
  "scrapes-far-apart": [
    {
      what: "scrapes so far apart that a restart looks like a failure",
      bad: { monitoring: { ...on, interval: "5m" } },
      good: { monitoring: { ...on, interval: "2m" } },
      at: "monitoring.interval",
      says: "at most 2m",
    },
  ],
  "email-without-server": [
    {
      what: "an email receiver without a mail server",
      bad: { monitoring: { ...on, notify: { email: { to: "kafka@example.com" } } } },
      good: { monitoring: { ...on, notify: { email: MAIL } } },
      at: "monitoring.notify.email",
      says: "monitoring.notify.email.smarthost=<host:port>",
    },
  ],
  "jmx-exporter-without-image": [
    {
      what: "the JMX exporter without an image that contains it",
      bad: { monitoring: { ...on, nodes: { exporter: "jmx" } } },
      good: {
        monitoring: {
          ...on,
          nodes: { exporter: "jmx", jmx: { image: "ghcr.io/adobe/koperator/jmx-javaagent:1.5.0" } },
        },
      },
      at: "monitoring.nodes.jmx.image",
      says: "monitoring.nodes.exporter=reporter",
    },
  ],
  "metric-name-with-comma": [
    {
      what: "a metric pattern that the reporter would split at its comma",
      bad: { monitoring: { ...on, nodes: { include: ["kafka_log_.{2,4}_size"] } } },
      good: { monitoring: { ...on, nodes: { include: ["kafka_log_log_size"] } } },
      at: "monitoring.nodes.include[0]",
      says: "without commas",
    },
  ],
  "alert-threshold-fraction": [
    {
      what: "a fraction instead of a percentage as the threshold for idle threads",
      bad: alert("KafkaNetworkProcessorIdleLow", { threshold: 0.3 }),
      good: alert("KafkaNetworkProcessorIdleLow", { threshold: 30 }),
      at: "monitoring.alerts.KafkaNetworkProcessorIdleLow.threshold",
      says: "threshold=30",
    },
    {
      what: "a fraction instead of a percentage as the threshold for disk usage",
      bad: alert("KafkaDiskUsageHigh", { threshold: 0.57 }),
      // A number of elections, and no percentage.
      good: alert("KafkaLeaderElectionRateHigh", { threshold: 0.57 }),
      at: "monitoring.alerts.KafkaDiskUsageHigh.threshold",
      says: "threshold=57",
    },
  ],
  "alert-steps-reversed": [
    {
      what: "a lag warning whose threshold is above that of the critical alert",
      bad: alert("KafkaConsumerLagHigh", { threshold: 500_000 }),
      good: alert("KafkaConsumerLagHigh", { threshold: 10_000 }),
      at: "monitoring.alerts.KafkaConsumerLagHigh.threshold",
      says: "set monitoring.alerts.KafkaConsumerLagCritical.threshold above 500000",
    },
  ],
  "alert-under-scrapes": [
    {
      what: "an alert duration that is too short for the scrape interval",
      bad: alert("KafkaBrokerDown", { for: "10s" }),
      good: alert("KafkaBrokerDown", { for: "1m" }),
      at: "monitoring.alerts.KafkaBrokerDown.for",
      says: "at least 1m",
    },
  ],
};

export const cases: ComponentCases = { rules: RULES };
