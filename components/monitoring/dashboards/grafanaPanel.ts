/** One panel in Grafana's form: a number, bars, or lines over time with a table of their names below. */
import type { Builder } from "@grafana/grafana-foundation-sdk/cog";
import type * as board from "@grafana/grafana-foundation-sdk/dashboard";
import type { AlertSeverity } from "../../shared/alert.ts";
import type { Alert, AlertStack } from "../alerts/alert.ts";
import { ALERTS } from "../alerts/catalogue.ts";
import { limitOf } from "../alerts/ruleGroups.ts";
import { builders } from "./builders.ts";
import type { Panel } from "./panels.ts";

export const SOURCE = { type: "prometheus", uid: "${datasource}" };
const COLOURS: Readonly<Record<AlertSeverity, string>> = { critical: "red", warning: "orange", info: "blue" };

export function grafanaPanel(panel: Panel, id: number, width: number, stack: AlertStack): Builder<board.Panel> {
  const { title, about, unit, max, decimals, as = "lines", queries } = panel;
  const builder = { number, bars, lines }
    [as](panel, stack)
    .id(id)
    .title(title)
    .description(about)
    .unit(unit)
    .datasource(SOURCE)
    .span(width)
    .height(as === "number" ? 4 : 9);
  if (max !== undefined) builder.max(max);
  if (decimals !== undefined) builder.decimals(decimals);
  for (const [index, [expr, legend]] of Object.entries(queries).entries()) {
    const query = new (builders("prometheus").DataqueryBuilder)()
      .refId(String.fromCharCode(65 + index))
      .datasource(SOURCE)
      .expr(expr)
      // Grafana takes rates over some of these, and over a minute where it isn't told.
      .interval(`${stack.monitoring.interval / 1000}s`);
    if (as === "bars") query.instant();
    builder.withTarget(legend === "" ? query : query.legendFormat(legend));
  }
  return builder;
}

/** Green while no alert would fire; without alerts there is nothing to judge. */
function number({ alerts = [] }: Panel, stack: AlertStack) {
  const limits = limitsOf(alerts, stack);
  const low = limits.find(({ below }) => below);
  const steps = [
    { value: null, color: low?.color ?? (limits.length > 0 ? "green" : "text") },
    ...limits.map(({ at, below, color }) => (below ? { value: at, color: "green" } : { value: at + 1, color })),
  ];
  return new (builders("stat").PanelBuilder)().thresholds(thresholds(steps)).reduceOptions(latest());
}

function bars() {
  const common = builders("common");
  return new (builders("bargauge").PanelBuilder)()
    .orientation(common.VizOrientation.Horizontal)
    .displayMode(common.BarGaugeDisplayMode.Basic)
    .valueMode(common.BarGaugeValueMode.Text)
    .showUnfilled(true)
    .min(0)
    .thresholds(thresholds([{ value: null, color: "blue" }]))
    .reduceOptions(latest());
}

/** With a dashed line where an alert would fire. */
function lines({ alerts = [] }: Panel, stack: AlertStack) {
  const limits = limitsOf(alerts, stack).map(({ at, color }) => ({ value: at, color }));
  const common = builders("common");
  const builder = new (builders("timeseries").PanelBuilder)()
    .fillOpacity(10)
    // Single values too, such as a mean time of something that happens now and then.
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

const latest = () => new (builders("common").ReduceDataOptionsBuilder)().calcs(["lastNotNull"]);

function thresholds(steps: board.Threshold[]) {
  const { ThresholdsConfigBuilder, ThresholdsMode } = builders("dashboard");
  return new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(steps);
}

/** What a stack says of alerts, lowest first, as Grafana wants it. */
function limitsOf(names: NonNullable<Panel["alerts"]>, stack: AlertStack) {
  return names
    .map((name) => {
      const alert: Alert = ALERTS[name];
      const { threshold, severity } = limitOf(stack, name, alert);
      return { at: threshold, below: alert.below ?? false, color: COLOURS[severity] };
    })
    .sort((one, other) => one.at - other.at);
}
