/** The part of the schema that says how Prometheus learns of the platform. */

import * as z from "zod";
import { type SettingsOf, section, switchable } from "../shared/settings/section.ts";
import { duration, image, labels, resources } from "../shared/settings/values.ts";
import { alerts } from "./alerts/settings.ts";

const pattern = (example: string) =>
  z.string().refine((text) => isPattern(text), { error: `expected a regular expression such as "${example}"` });

export const monitoringSettings = section({
  key: "monitoring",
  description: "Metrics, alerts and dashboards",
  schema: switchable({
    prometheus: z.strictObject({
      namespace: z
        .string()
        .nullable()
        .meta({ description: "Where Prometheus runs; network policies allow ingress from there" }),
      labels: labels.meta({ description: "Labels of its pods" }),
    }),
    operator: z.boolean().meta({
      description:
        "Whether Prometheus Operator is there and gets its objects; false puts the same into a ConfigMap, for a Prometheus without it",
    }),
    labels: labels.meta({
      description: "Labels by which the operator's Prometheus picks its objects, e.g. release: kube-prometheus-stack",
    }),
    interval: duration.meta({ description: "Time between two scrapes; default 30s" }),
    nodes: z.strictObject({
      exporter: z.enum(["reporter", "jmx"]).meta({
        description:
          "How brokers and controllers expose metrics: the reporter that comes with the program, or the JMX exporter",
      }),
      include: z.array(pattern("kafka_log_log_size")).meta({
        description:
          "Further metrics of brokers and controllers, updated without a restart: regular expressions of names, or MBeans for jmx",
      }),
      jmx: z.strictObject({
        image: image.nullable().meta({ description: "Image that holds the JMX exporter's agent; for jmx" }),
        jar: z.string().meta({ description: "Path of the agent in it" }),
      }),
    }),
    exporter: z
      .strictObject({
        resources,
        groupExclude: z.array(pattern("console-consumer-.*")).meta({
          description: "Consumer groups that are excluded from metrics and alerts: regular expressions of whole names",
        }),
      })
      .meta({ description: "The pod that exports consumer lag and topic sizes" }),
    ...alerts,
  }),
  defaults: {
    enabled: false,
    // Ours: the usual namespace, and the label that Prometheus Operator and the usual charts set.
    prometheus: { namespace: "monitoring", labels: { "app.kubernetes.io/name": "prometheus" } },
    operator: true,
    labels: {},
    interval: "30s", // ours, as the usual charts
    nodes: {
      exporter: "reporter",
      include: [],
      jmx: { image: null, jar: "/opt/jmx_exporter/jmx_prometheus_javaagent.jar" }, // where koperator's image has it
    },
    exporter: {
      resources: { requests: { cpu: "50m", memory: "128Mi" }, limits: { memory: "192Mi" } }, // ours
      groupExclude: [],
    },
    allAlerts: true,
    alerts: {},
    runbooks: "docs/runbooks",
    notify: { contact: null, slack: null, pagerduty: null, email: null },
    dashboards: ["overview", "consumers", "brokers", "topics", "runtime", "connect"], // ours: everything once
  },
});

export type MonitoringSettings = SettingsOf<typeof monitoringSettings>;

function isPattern(text: string): boolean {
  if (text === "") return false;
  try {
    new RegExp(text);
    return true;
  } catch {
    return false;
  }
}
