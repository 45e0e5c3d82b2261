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
        .meta({ description: "Namespace in which Prometheus runs. Network policies allow ingress from it" }),
      labels: labelsSchema.meta({ description: "Labels of the Prometheus pods" }),
    }),
    operator: z.boolean().meta({
      description:
        "true: create objects for Prometheus Operator; false: write the same configuration to a ConfigMap, for a Prometheus without the operator",
    }),
    labels: labelsSchema.meta({
      description:
        "Labels with which the operator's Prometheus selects its objects, for example release: kube-prometheus-stack",
    }),
    interval: durationSchema.meta({ description: "Time between two scrapes; default 30s" }),
    nodes: z.strictObject({
      exporter: z.enum(["reporter", "jmx"]).meta({
        description: "How brokers and controllers expose metrics: with the bundled reporter, or with the JMX exporter",
      }),
      include: z.array(regexSetting("kafka_log_log_size")).meta({
        description:
          "Additional metrics of brokers and controllers, as regular expressions of metric names (of MBeans for jmx). Changes need no restart",
      }),
      jmx: z.strictObject({
        image: imageSchema
          .nullable()
          .meta({ description: "Image that contains the JMX exporter's Java agent. Used only with the exporter jmx" }),
        jar: z.string().meta({ description: "Path of the Java agent in the image" }),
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
