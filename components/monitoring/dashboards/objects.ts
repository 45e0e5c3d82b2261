/** One ConfigMap a dashboard, with the label by which Grafana's usual chart finds it. */
import { shortDigest } from "../../shared/digest.ts";
import { textLater } from "../../shared/learned.ts";
import type { PlatformObject } from "../../shared/objects.ts";
import type { PartInput } from "../../shared/part.ts";
import { dashboardName } from "../alerts/objectNames.ts";
import { EXPORTER_APP, type MonitoredStack } from "../part.ts";
import { DASHBOARDS, dashboardsOf } from "./dashboards.ts";
import { grafanaDashboard, hasPanels } from "./grafana.ts";

export function dashboardObjects({ stack, labels }: PartInput<MonitoredStack>): PlatformObject[] {
  const { brokers } = stack.names;
  // Grafana takes one of two with the same uid, and puts all files into one folder.
  const owner = shortDigest([stack.namespace.name, brokers]);
  return [...dashboardsOf(stack)]
    .filter((key) => hasPanels(DASHBOARDS[key], stack))
    .map((key) => {
      const uid = `kafka-${key}-${owner}`;
      const text = textLater(() => JSON.stringify(grafanaDashboard(uid, DASHBOARDS[key], stack), null, 2));
      return {
        kind: "ConfigMap",
        id: `dashboard-${key}`,
        name: dashboardName(brokers, key),
        labels: { ...labels(EXPORTER_APP), grafana_dashboard: "1" },
        body: { data: { [`${uid}.json`]: text } },
      };
    });
}
