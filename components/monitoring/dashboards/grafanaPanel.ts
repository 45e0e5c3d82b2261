/** Builds one Grafana panel, which is a single number, a bar gauge, or a time series with a legend table. */
import type { Builder } from "@grafana/grafana-foundation-sdk/cog";
import type * as board from "@grafana/grafana-foundation-sdk/dashboard";
import type { AlertSeverity } from "../../shared/alert.ts";
import type { AlertSettingsView, MonitoringAlert } from "../alerts/alert.ts";
import { ALL_ALERTS } from "../alerts/catalogue.ts";
import { resolveAlertThreshold } from "../alerts/ruleGroups.ts";
import { loadGrafanaBuilders } from "./builders.ts";
import type { DashboardPanelSpec } from "./panelSpec.ts";

export const GRAFANA_DATASOURCE = { type: "prometheus", uid: "${datasource}" };
const COLOURS: Readonly<Record<AlertSeverity, string>> = { critical: "red", warning: "orange", info: "blue" };

export function buildGrafanaPanel(
  panel: DashboardPanelSpec,
  id: number,
  width: number,
  stack: AlertSettingsView,
): Builder<board.Panel> {
  const { title, about, unit, max, decimals, as = "lines", queries } = panel;
  const builder = { number, bars, lines }
    [as](panel, stack)
    .id(id)
    .title(title)
    .description(about)
    .unit(unit)
    .datasource(GRAFANA_DATASOURCE)
    .span(width)
    .height(as === "number" ? 4 : 9);
  if (max !== undefined) builder.max(max);
  if (decimals !== undefined) builder.decimals(decimals);
  for (const [index, [expr, legend]] of Object.entries(queries).entries()) {
    const query = new (loadGrafanaBuilders("prometheus").DataqueryBuilder)()
      .refId(String.fromCharCode(65 + index))
      .datasource(GRAFANA_DATASOURCE)
      .expr(expr)
      // Grafana derives its rate interval from this value, and uses one minute if it is not set.
      .interval(`${stack.monitoring.interval / 1000}s`);
    if (as === "bars") query.instant();
    builder.withTarget(legend === "" ? query : query.legendFormat(legend));
  }
  return builder;
}

/** Builds a stat panel that is green while no alert would fire. A panel without alerts stays neutral. */
function number({ alerts = [] }: DashboardPanelSpec, stack: AlertSettingsView) {
  const limits = alertThresholds(alerts, stack);
  const low = limits.find(({ below }) => below);
  const steps = [
    { value: null, color: low?.color ?? (limits.length > 0 ? "green" : "text") },
    ...limits.map(({ at, below, color }) => (below ? { value: at, color: "green" } : { value: at + 1, color })),
  ];
  return new (loadGrafanaBuilders("stat").PanelBuilder)()
    .thresholds(thresholds(steps))
    .reduceOptions(lastValueReducer());
}

function bars() {
  const common = loadGrafanaBuilders("common");
  return new (loadGrafanaBuilders("bargauge").PanelBuilder)()
    .orientation(common.VizOrientation.Horizontal)
    .displayMode(common.BarGaugeDisplayMode.Basic)
    .valueMode(common.BarGaugeValueMode.Text)
    .showUnfilled(true)
    .min(0)
    .thresholds(thresholds([{ value: null, color: "blue" }]))
    .reduceOptions(lastValueReducer());
}

/** Builds a time series panel with a dashed line at each alert threshold. */
function lines({ alerts = [] }: DashboardPanelSpec, stack: AlertSettingsView) {
  const limits = alertThresholds(alerts, stack).map(({ at, color }) => ({ value: at, color }));
  const common = loadGrafanaBuilders("common");
  const builder = new (loadGrafanaBuilders("timeseries").PanelBuilder)()
    .fillOpacity(10)
    // Show isolated values too, such as the mean duration of a rare event.
    .showPoints(common.VisibilityMode.Auto)
    .min(0)
    .legend(
      new common.VizLegendOptionsBuilder()
        .showLegend(true)
        .displayMode(common.LegendDisplayMode.Table)
        .placement(common.LegendPlacement.Bottom)
        .calcs(["lastNotNull", "max"])
        .sortBy("Last *")
        .sortDesc(true),
    )
    .tooltip(
      new common.VizTooltipOptionsBuilder().mode(common.TooltipDisplayMode.Multi).sort(common.SortOrder.Descending),
    );
  if (limits.length === 0) return builder;
  return builder
    .thresholds(thresholds([{ value: null, color: "transparent" }, ...limits]))
    .thresholdsStyle(new common.GraphThresholdsStyleConfigBuilder().mode(common.GraphThresholdsStyleMode.Dashed));
}

const lastValueReducer = () => new (loadGrafanaBuilders("common").ReduceDataOptionsBuilder)().calcs(["lastNotNull"]);

function thresholds(steps: board.Threshold[]) {
  const { ThresholdsConfigBuilder, ThresholdsMode } = loadGrafanaBuilders("dashboard");
  return new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(steps);
}

/** Returns the stack's thresholds for the alerts in ascending order, as Grafana requires. */
function alertThresholds(names: NonNullable<DashboardPanelSpec["alerts"]>, stack: AlertSettingsView) {
  return names
    .map((name) => {
      const alert: MonitoringAlert = ALL_ALERTS[name];
      const { threshold, severity } = resolveAlertThreshold(stack, name, alert);
      return { at: threshold, below: alert.below ?? false, color: COLOURS[severity] };
    })
    .sort((one, other) => one.at - other.at);
}
