/** The KafkaMonitoring component resource, for Pulumi programs that use it without the rest of the platform. */

import { balance } from "../../components/balance/index.ts";
import { hasBalanceSettings } from "../../components/balance/settingsView.ts";
import { COMPONENT_TABLE } from "../../components/index.ts";
import { exporterMetricsUrl } from "../../components/monitoring/names.ts";
import { monitoringObjects } from "../../components/monitoring/objects.ts";
import type { MonitoringSettingsView } from "../../components/monitoring/settingsView.ts";
import { SETTINGS_SECTIONS } from "../../components/schema.ts";
import type { Settings } from "../../components/settings.ts";
import type { BaseSettings, ComponentClassArgs, ComponentPods } from "../../components/shared/componentContext.ts";
import { isJsonObject } from "../../components/shared/settings/path.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaMonitoring extends defineComponentClass(
  "KafkaMonitoring",
  (context: ComponentClassArgs<MonitoringSettingsView>) => ({
    location: context,
    objects: monitoringObjects(context, podsOfPresentSections(context.stack)),
    outputs: () => ({
      /** The in-cluster URL of the exporter's metrics. */
      exporter: exporterMetricsUrl(context.stack),
    }),
  }),
) {}

/** A program that uses the classes alone writes its settings by hand, and may omit the sections of other components. */
export function podsOfPresentSections(stack: BaseSettings): ComponentPods[] {
  const disabled = { enabled: false };
  const sections = SETTINGS_SECTIONS.filter(({ defaults }) => isJsonObject(defaults) && "enabled" in defaults);
  const settings = {
    ...Object.fromEntries(sections.map(({ key }) => [key, disabled])),
    ...stack,
  } as unknown as Settings;
  return COMPONENT_TABLE.flatMap((component) => {
    const { pods, isEnabled } = component;
    const isPresent = component !== balance || hasBalanceSettings(settings);
    return pods && isPresent && (isEnabled?.(settings) ?? true) ? pods(settings) : [];
  });
}
