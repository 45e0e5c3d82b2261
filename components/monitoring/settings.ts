/** The settings schema for metrics, alerts and dashboards. */

import * as z from "zod";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { durationSchema, imageSchema, labelsSchema, resourcesSchema } from "../shared/settings/values.ts";
import { alertSettingsShape } from "./alerts/settings.ts";

const regexSetting = (example: string) =>
  z.string().refine((text) => isValidRegex(text), { error: `expected a regular expression such as "${example}"` });

const DEFAULT_JMX_JAR = "/opt/jmx_exporter/jmx_prometheus_javaagent.jar";
/**
 * Releases 1.5 and 1.6 of koperator's image have the jar only under a versioned name and under this link. The default depends on
 * the image rather than on the stack's state, so that the pods of other images stay the same in rendered manifests too.
 */
const KOPERATOR_JMX = { image: /koperator\/jmx-javaagent:v?1\.[56]\./, jar: "/jmx_prometheus_javaagent.jar" };

export const monitoringSettings = defineSettingsSection({
  key: "monitoring",
  description: "Metrics, alerts and dashboards",
  schema: schemaWithEnabledFlag({
    enabled: z.boolean().meta({
      description: "Whether to provide metrics, alerts and dashboards for your existing Prometheus and Grafana",
    }),
    prometheus: z.strictObject({
      namespace: z.string().nullable().meta({
        description:
          "Namespace in which your Prometheus runs. Network policies allow it to scrape the metrics from there",
      }),
      labels: labelsSchema.meta({ description: "Labels by which network policies recognize your Prometheus pods" }),
    }),
    operator: z.boolean().meta({
      description:
        "Whether to create objects for Prometheus Operator. If false, the same configuration is written to a ConfigMap, for a Prometheus that runs without the operator",
    }),
    labels: labelsSchema.meta({
      description:
        "Labels to add to the monitoring objects so that your Prometheus selects them, for example `release: kube-prometheus-stack`",
    }),
    interval: durationSchema.meta({ description: "How often Prometheus scrapes the metrics" }),
    nodes: z.strictObject({
      exporter: markRestartOnly(
        z.enum(["reporter", "jmx"]).meta({
          description:
            "How brokers and controllers expose their metrics. `reporter` uses the platform's built-in metrics reporter, and `jmx` uses the Prometheus JMX exporter",
        }),
        // The two exporters read different kinds of patterns, and the JMX exporter stops the JVM at an invalid pattern.
        { whileUnchanged: ["monitoring.nodes.include"] },
      ),
      include: z.array(regexSetting("kafka_log_log_size")).meta({
        description:
          "Additional metrics to expose, as regular expressions that match metric names. With `exporter: jmx`, list MBean names instead. Changes take effect without a restart",
      }),
      jmx: markRestartOnly(
        z.strictObject({
          image: imageSchema.nullable().meta({
            description:
              "Container image that contains the Java agent of the JMX exporter. It is used only with `exporter: jmx`",
          }),
          jar: z.string().meta({
            description: `Path of the Java agent's jar in that image. For releases 1.5 and 1.6 of koperator's image, the default is \`${KOPERATOR_JMX.jar}\``,
          }),
        }),
      ),
    }),
    exporter: z
      .strictObject({
        resources: resourcesSchema.meta({ description: "CPU and memory of the exporter" }),
        groupExclude: z.array(regexSetting("console-consumer-.*")).meta({
          description:
            "Consumer groups to exclude from metrics and alerts, as regular expressions that must match the whole name",
        }),
      })
      .meta({ description: "Configures the exporter, a pod that provides metrics for consumer lag and topic sizes" }),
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
      jmx: { image: null, jar: DEFAULT_JMX_JAR },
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
  resolve: (values) => {
    const { image, jar } = values.nodes.jmx;
    const needsLink = jar === DEFAULT_JMX_JAR && KOPERATOR_JMX.image.test(image ?? "");
    return { ...values, nodes: { ...values.nodes, jmx: { image, jar: needsLink ? KOPERATOR_JMX.jar : jar } } };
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
