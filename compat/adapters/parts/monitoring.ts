/** The released shapes of the component `monitoring`. */

import { dashboardConfigMapName, prometheusRulesName } from "../../../components/monitoring/alerts/objectNames.ts";
import { enabledDashboards } from "../../../components/monitoring/dashboards/dashboards.ts";
import { monitoring as row } from "../../../components/monitoring/index.ts";
import { exporterObjectName } from "../../../components/monitoring/job/endpoint.ts";
import { EXPORTER_USER } from "../../../components/monitoring/names.ts";
import { monitoringSettings } from "../../../components/monitoring/settings.ts";
import type { MonitoringSettingsView } from "../../../components/monitoring/settingsView.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const part = toLegacyComponent(row, (stack: MonitoringSettingsView) => stack.monitoring.enabled);

export const monitoring = {
  ...part,
  settings: monitoringSettings,
  logins: [EXPORTER_USER],
  workloads: (stack: MonitoringSettingsView) => {
    const { brokers } = stack.names;
    const { exporter, operator } = stack.monitoring;
    const name = exporterObjectName(brokers);
    const dashboards = [...enabledDashboards(stack)].map((key) => dashboardConfigMapName(brokers, key));
    return toLegacyComponentWorkloads(part.pods(), {
      replicas: 1,
      containers: [{ path: "monitoring.exporter.resources", resources: exporter.resources }],
      names: {
        services: [name],
        accounts: [name],
        configMaps: [...(operator ? [] : [`${name}-scrape`, prometheusRulesName(brokers)]), ...dashboards],
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<MonitoringSettingsView>> => import("../make/monitoring.ts"),
};
