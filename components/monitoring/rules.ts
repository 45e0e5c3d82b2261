/** Rules that validate the scrape settings and the alert receivers. */

import { formatDuration } from "../../kafka/values/units.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import type { AlertSettingsView } from "./alerts/alert.ts";
import { ALERT_OVERRIDE_RULES } from "./alerts/rules.ts";
import type { MonitoringSettings } from "./settings.ts";

/** Two such intervals fit into Prometheus' five-minute lookback, so one scrape may fail without a gap. */
const MAX_SCRAPE_INTERVAL_MS = 120_000;
/** Prometheus' default lookback. */
const PROMETHEUS_LOOKBACK_MS = 300_000;

const intervalFinding = (interval: number) => ({
  path: "monitoring.interval",
  found: formatDuration(interval),
  expected: `at most ${formatDuration(MAX_SCRAPE_INTERVAL_MS)}`,
  remedy: `set monitoring.interval=${formatDuration(MAX_SCRAPE_INTERVAL_MS)}, or less`,
});

export const MONITORING_RULES: readonly ComponentRule<
  AlertSettingsView & { readonly monitoring: MonitoringSettings }
>[] = [
  {
    id: "receivers-without-operator",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To declare alert receivers in the stack file, you must use Prometheus Operator. Without the operator, define them in Alertmanager's own configuration.",
    check: ({ monitoring: { enabled, operator, notify } }) =>
      enabled && !operator && [notify.slack, notify.pagerduty, notify.email].some((receiver) => receiver !== null)
        ? [
            {
              path: "monitoring.notify",
              found: "receivers with monitoring.operator false",
              expected: "no receivers, or monitoring.operator true",
              remedy: "set monitoring.operator=true, or define the receivers in Alertmanager's own configuration",
            },
          ]
        : [],
  },
  {
    id: "scrapes-too-far-apart",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The scrape interval must be at most five minutes, because Prometheus ignores older samples and alerts would have no data.",
    check: ({ monitoring: { enabled, interval } }) =>
      enabled && interval > PROMETHEUS_LOOKBACK_MS ? [intervalFinding(interval)] : [],
  },
  {
    id: "scrapes-far-apart",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The scrape interval should be at most two minutes. With a longer interval, a pod restart can trigger alerts.",
    check: ({ monitoring: { enabled, interval } }) =>
      enabled && interval > MAX_SCRAPE_INTERVAL_MS && interval <= PROMETHEUS_LOOKBACK_MS
        ? [intervalFinding(interval)]
        : [],
  },
  {
    id: "email-without-server",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "An email receiver must have `from` and `smarthost`. If neither the receiver nor Alertmanager's global configuration has them, Prometheus Operator stops updating Alertmanager for the whole cluster.",
    check: ({ monitoring: { enabled, operator, notify } }) =>
      enabled && operator && notify.email && !(notify.email.from && notify.email.smarthost)
        ? [
            {
              path: "monitoring.notify.email",
              found: notify.email.from ? "no mail server" : notify.email.smarthost ? "no sender" : "only a recipient",
              expected: "from and smarthost",
              remedy:
                "set monitoring.notify.email.from=<address> and monitoring.notify.email.smarthost=<host:port>, or allow this rule if Alertmanager's global configuration has both",
            },
          ]
        : [],
  },
  {
    id: "jmx-exporter-without-image",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use the JMX exporter, you must specify an image that contains its Java agent, because the jar is too large for a ConfigMap.",
    check: ({ monitoring: { enabled, nodes } }) =>
      enabled && nodes.exporter === "jmx" && nodes.jmx.image === null
        ? [
            {
              path: "monitoring.nodes.jmx.image",
              found: "null",
              expected: "an image that contains the Java agent",
              remedy:
                "set monitoring.nodes.jmx.image=ghcr.io/adobe/koperator/jmx-javaagent:1.5.0, or monitoring.nodes.exporter=reporter",
            },
          ]
        : [],
  },
  {
    id: "metric-name-with-comma",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Patterns of additional metrics must not contain commas, because the reporter splits its list at each comma.",
    check: ({ monitoring: { enabled, nodes } }) =>
      nodes.include.flatMap((text, index) =>
        enabled && nodes.exporter === "reporter" && text.includes(",")
          ? [
              {
                path: `monitoring.nodes.include[${index}]`,
                found: text,
                expected: "a regular expression without commas",
                remedy: "write two entries, or replace the comma with a dot",
              },
            ]
          : [],
      ),
  },
  ...ALERT_OVERRIDE_RULES,
];
