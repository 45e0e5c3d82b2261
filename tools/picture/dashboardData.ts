/**
 * The types of a dashboard as the platform generates it, and of the data that the page renders, which pairs each panel
 * with its query results.
 */
import type { Panel } from "@grafana/grafana-foundation-sdk/dashboard";

export interface GrafanaDashboardJson {
  readonly panels: readonly Panel[];
  readonly templating: { readonly list: readonly { readonly name: string; readonly current?: { value?: unknown } }[] };
}

export interface PanelSeries {
  /** The name in the legend. It is empty if the query has no legend format. */
  readonly name: string;
  /** The timestamps in milliseconds. */
  readonly times: readonly number[];
  readonly values: readonly number[];
}

export interface PanelWithSeries {
  readonly panel: Panel;
  readonly series: readonly PanelSeries[];
}

export interface DashboardRowHeader {
  readonly title: string;
  readonly y: number;
}

export interface DashboardWithData {
  /** The start of the time range. Both `from` and `to` are in milliseconds. */
  readonly from: number;
  readonly to: number;
  readonly rows: readonly DashboardRowHeader[];
  readonly panels: readonly PanelWithSeries[];
}
