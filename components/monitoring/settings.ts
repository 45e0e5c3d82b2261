/** The settings schema for metrics, alerts and dashboards. */

import * as z from "zod";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { durationSchema, imageSchema, labelsSchema, resourcesSchema } from "../shared/settings/values.ts";
import { alertSettingsShape } from "./alerts/settings.ts";

const regexSetting = (example: string) =>
  z.string().refine((text) => isValidRegex(text), { error: `expected a regular expression such as "${example}"` });

export const monitoringSettings = defineSettingsSection({
  key: "monitoring",
  description: "Metrics, alerts and dashboards",
  schema: schemaWithEnabledFlag({
    prometheus: z.strictObject({
      namespace: z
        .string()
        .nullable()
        .meta({ description: "Where Prometheus runs; network policies allow ingress from there" }),
      labels: labelsSchema.meta({ description: "Labels of its pods" }),
    }),
    operator: z.boolean().meta({
      description:
        "Whether Prometheus Operator is there and gets its objects; false puts the same into a ConfigMap, for a Prometheus without it",
    }),
    labels: labelsSchema.meta({
      description: "Labels by which the operator's Prometheus picks its objects, e.g. release: kube-prometheus-stack",
    }),
    interval: durationSchema.meta({ description: "Time between two scrapes; default 30s" }),
    nodes: z.strictObject({
      exporter: z.enum(["reporter", "jmx"]).meta({
        description:
          "How brokers and controllers expose metrics: the reporter that comes with the program, or the JMX exporter",
      }),
      include: z.array(regexSetting("kafka_log_log_size")).meta({
        description:
          "Further metrics of brokers and controllers, updated without a restart: regular expressions of names, or MBeans for jmx",
      }),
      jmx: z.strictObject({
        image: imageSchema.nullable().meta({ description: "Image that holds the JMX exporter's agent; for jmx" }),
        jar: z.string().meta({ description: "Path of the agent in it" }),
      }),
    }),
    exporter: z
      .strictObject({
        resources: resourcesSchema,
        groupExclude: z.array(regexSetting("console-consumer-.*")).meta({
          description: "Consumer groups that are excluded from metrics and alerts: regular expressions of whole names",
        }),
      })
      .meta({ description: "The pod that exports consumer lag and topic sizes" }),
    ...alertSettingsShape,
  }),
  defaults: {
    enabled: false,
    // These defaults are the usual namespace and the label that Prometheus Operator and the common charts set.
    prometheus: { namespace: "monitoring", labels: { "app.kubernetes.io/name": "prometheus" } },
    operator: true,
    labels: {},
    interval: "30s", // our choice, matching the common charts
    nodes: {
      exporter: "reporter",
      include: [],
      jmx: { image: null, jar: "/opt/jmx_exporter/jmx_prometheus_javaagent.jar" }, // the path in koperator's image
    },
    exporter: {
      resources: { requests: { cpu: "50m", memory: "128Mi" }, limits: { memory: "192Mi" } }, // our choice
      groupExclude: [],
    },
    allAlerts: true,
    alerts: {},
    runbooks: "docs/runbooks",
    notify: { contact: null, slack: null, pagerduty: null, email: null },
    dashboards: ["overview", "consumers", "brokers", "topics", "runtime", "connect"], // our choice, covering each subject once
  },
});

export type MonitoringSettings = SectionSettings<typeof monitoringSettings>;

function isValidRegex(text: string): boolean {
  if (text === "") return false;
  try {
    new RegExp(text);
    return true;
  } catch {
    return false;
  }
}
