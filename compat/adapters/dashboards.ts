/** Creates the dashboards' ConfigMaps as children of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import { dashboardObjects } from "../../components/monitoring/dashboards/objects.ts";
import type { MonitoringSettingsView } from "../../components/monitoring/settingsView.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { registerObjects } from "../../components/shared/register.ts";

export function createGrafanaDashboards(
  name: string,
  context: ComponentClassArgs<MonitoringSettingsView>,
  parent: pulumi.Resource,
): void {
  registerObjects(parent, name, context.namespace, dashboardObjects(context));
}
