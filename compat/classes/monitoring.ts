/** The KafkaMonitoring component resource, for Pulumi programs that use it without the rest of the platform. */

import { monitoringObjects } from "../../components/monitoring/objects.ts";
import { exporterMetricsUrl, type MonitoringSettingsView } from "../../components/monitoring/part.ts";
import type { ComponentClassArgs } from "../../components/shared/part.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaMonitoring extends defineComponentClass(
  "KafkaMonitoring",
  (context: ComponentClassArgs<MonitoringSettingsView>) => ({
    place: context,
    objects: monitoringObjects(context),
    outputs: () => ({
      /** The in-cluster URL of the exporter's metrics. */
      exporter: exporterMetricsUrl(context.stack),
    }),
  }),
) {}
