/** Builds dashboards in Grafana's format with Grafana's own builders. */
import type { Dashboard as GrafanaDashboard } from "@grafana/grafana-foundation-sdk/dashboard";
import type { AlertSettingsView } from "../alerts/alert.ts";
import { loadGrafanaBuilders } from "./builders.ts";
import type { DashboardLayout } from "./dashboards.ts";
import { buildGrafanaPanel, GRAFANA_DATASOURCE } from "./grafanaPanel.ts";
import type { DashboardPanelSpec } from "./panelSpec.ts";
import { DASHBOARD_PANELS } from "./panels.ts";

/** The tag through which the dashboards link to each other. */
const DASHBOARD_TAG = "kafka";
/** The width of Grafana's grid. Grafana starts a new line when a line is full. */
const GRID_COLUMNS = 24;

const applicablePanels = (
  keys: readonly (keyof typeof DASHBOARD_PANELS)[],
  stack: AlertSettingsView,
): DashboardPanelSpec[] =>
  keys.map((key): DashboardPanelSpec => DASHBOARD_PANELS[key]).filter(({ when }) => when?.(stack) ?? true);

/** Whether any panel of a dashboard applies to the stack. */
export const hasApplicablePanels = ({ rows }: DashboardLayout, stack: AlertSettingsView): boolean =>
  Object.values(rows).some((keys) => applicablePanels(keys, stack).length > 0);

/**
 * Builds one dashboard.
 * @param uid the id that links use. It must differ between stacks that share a Grafana.
 */
export function buildGrafanaDashboard(
  uid: string,
  { title, rows, numbers = {} }: DashboardLayout,
  stack: AlertSettingsView,
): GrafanaDashboard {
  const board = loadGrafanaBuilders("dashboard");
  const namespace = stack.namespace.name;
  const builder = new board.DashboardBuilder(title)
    .uid(uid)
    .tags([DASHBOARD_TAG])
    .readonly()
    .refresh("1m")
    .time({ from: "now-3h", to: "now" })
    .timezone("browser")
    .tooltip(board.DashboardCursorSync.Crosshair)
    .link(
      new board.DashboardLinkBuilder("Kafka dashboards")
        .type(board.DashboardLinkType.Dashboards)
        .tags([DASHBOARD_TAG])
        .asDropdown(true)
        .includeVars(true)
        .keepTime(true),
    )
    .withVariable(new board.DatasourceVariableBuilder("datasource").label("Data source").type("prometheus"))
    .withVariable(
      new board.QueryVariableBuilder("namespace")
        .label("Namespace")
        .datasource(GRAFANA_DATASOURCE)
        .query("label_values(kafka_brokers, namespace)")
        .refresh(board.VariableRefresh.OnTimeRangeChanged)
        .current({ text: namespace, value: namespace }),
    );
  for (const [name, label] of Object.entries(numbers))
    builder.withVariable(new board.TextBoxVariableBuilder(name).label(label).defaultValue("0"));
  let id = 1;
  for (const [row, keys] of Object.entries(rows)) {
    const panels = applicablePanels(keys, stack);
    if (panels.length === 0) continue;
    builder.withRow(new board.RowBuilder(row).id(id++));
    // Single numbers get a separate line, because they are not as tall as charts.
    const statPanels = panels.filter(({ as }) => as === "number");
    const charts = panels.filter(({ as }) => as !== "number");
    const chartsPerLine = charts.length % 3 === 0 ? 3 : Math.min(charts.length, 2);
    for (const panel of statPanels)
      builder.withPanel(buildGrafanaPanel(panel, id++, GRID_COLUMNS / statPanels.length, stack));
    for (const panel of charts) builder.withPanel(buildGrafanaPanel(panel, id++, GRID_COLUMNS / chartsPerLine, stack));
  }
  return builder.build();
}
