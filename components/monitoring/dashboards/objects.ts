/** Builds one ConfigMap per dashboard, with the label by which the usual Grafana chart discovers it. */

import type { ComponentContext } from "../../shared/componentContext.ts";
import { lazyString } from "../../shared/deferred.ts";
import { shortDigest } from "../../shared/digest.ts";
import type { PlatformObject } from "../../shared/objects.ts";
import { dashboardConfigMapName } from "../alerts/objectNames.ts";
import { EXPORTER_APP_LABEL } from "../names.ts";
import type { MonitoringSettingsView } from "../settingsView.ts";
import { DASHBOARD_LAYOUTS, enabledDashboards } from "./dashboards.ts";
import { buildGrafanaDashboard, hasApplicablePanels } from "./grafana.ts";

export function dashboardObjects({ stack, labels }: ComponentContext<MonitoringSettingsView>): PlatformObject[] {
  const { brokers } = stack.names;
  // The uid and file name must be unique per stack, because Grafana keeps only one dashboard per uid and puts all files
  // into one folder.
  const stackDigest = shortDigest([stack.namespace.name, brokers]);
  return [...enabledDashboards(stack)]
    .filter((key) => hasApplicablePanels(DASHBOARD_LAYOUTS[key], stack))
    .map((key) => {
      const uid = `kafka-${key}-${stackDigest}`;
      const text = lazyString(() => JSON.stringify(buildGrafanaDashboard(uid, DASHBOARD_LAYOUTS[key], stack), null, 2));
      return {
        kind: "ConfigMap",
        id: `dashboard-${key}`,
        name: dashboardConfigMapName(brokers, key),
        labels: { ...labels(EXPORTER_APP_LABEL), grafana_dashboard: "1" },
        body: { data: { [`${uid}.json`]: text } },
      };
    });
}
