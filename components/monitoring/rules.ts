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
  expected: `${formatDuration(MAX_SCRAPE_INTERVAL_MS)} at most`,
  remedy: `set monitoring.interval=${formatDuration(MAX_SCRAPE_INTERVAL_MS)}, or less`,
});

export const MONITORING_RULES: readonly ComponentRule<
  AlertSettingsView & { readonly monitoring: MonitoringSettings }
>[] = [
  {
    id: "receivers-without-operator",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Alert receivers need Prometheus Operator; without it they belong in Alertmanager's own configuration.",
    check: ({ monitoring: { enabled, operator, notify } }) =>
      enabled && !operator && [notify.slack, notify.pagerduty, notify.email].some((receiver) => receiver !== null)
        ? [
            {
              path: "monitoring.notify",
              found: "receivers with monitoring.operator false",
              expected: "none, or the operator",
              remedy: "set monitoring.operator=true, or name the receivers in Alertmanager's own file",
            },
          ]
        : [],
  },
  {
    id: "scrapes-too-far-apart",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Prometheus scrapes every five minutes at least: it forgets samples after that, and alerts would have no data.",
    check: ({ monitoring: { enabled, interval } }) =>
      enabled && interval > PROMETHEUS_LOOKBACK_MS ? [intervalFinding(interval)] : [],
  },
  {
    id: "scrapes-far-apart",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Prometheus scrapes every two minutes at least: with a longer interval alerts fire while a pod restarts.",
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
      "An email receiver has `from` and `smarthost`: if Alertmanager's global configuration lacks them too, Prometheus Operator stops configuring it for all its users.",
    check: ({ monitoring: { enabled, operator, notify } }) =>
      enabled && operator && notify.email && !(notify.email.from && notify.email.smarthost)
        ? [
            {
              path: "monitoring.notify.email",
              found: notify.email.from ? "no mail server" : notify.email.smarthost ? "no sender" : "a mailbox alone",
              expected: "from and smarthost",
              remedy:
                "set monitoring.notify.email.from=<address> and monitoring.notify.email.smarthost=<host:port>, or override the rule where Alertmanager's global configuration has both",
            },
          ]
        : [],
  },
  {
    id: "jmx-exporter-without-image",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The JMX exporter needs an image with its agent: the jar is too large for a ConfigMap.",
    check: ({ monitoring: { enabled, nodes } }) =>
      enabled && nodes.exporter === "jmx" && nodes.jmx.image === null
        ? [
            {
              path: "monitoring.nodes.jmx.image",
              found: "null",
              expected: "an image that holds the agent",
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
    summary: "Names of further metrics have no comma, which separates them in the reporter's list.",
    check: ({ monitoring: { enabled, nodes } }) =>
      nodes.include.flatMap((text, index) =>
        enabled && nodes.exporter === "reporter" && text.includes(",")
          ? [
              {
                path: `monitoring.nodes.include[${index}]`,
                found: text,
                expected: "a regular expression without commas",
                remedy: "write two entries, or a dot in place of the comma",
              },
            ]
          : [],
      ),
  },
  ...ALERT_OVERRIDE_RULES,
];
