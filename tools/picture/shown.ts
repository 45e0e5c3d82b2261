/** A dashboard as the product makes it, and what the page gets to draw: its panels, each with what Prometheus answered. */
import type { Panel } from "@grafana/grafana-foundation-sdk/dashboard";

export interface Dashboard {
  readonly panels: readonly Panel[];
  readonly templating: { readonly list: readonly { readonly name: string; readonly current?: { value?: unknown } }[] };
}

export interface Series {
  /** As the legend says it; empty where the query has none. */
  readonly name: string;
  /** Milliseconds. */
  readonly times: readonly number[];
  readonly values: readonly number[];
}

export interface ShownPanel {
  readonly panel: Panel;
  readonly series: readonly Series[];
}

export interface ShownRow {
  readonly title: string;
  readonly y: number;
}

export interface Shown {
  /** Milliseconds. */
  readonly from: number;
  readonly to: number;
  readonly rows: readonly ShownRow[];
  readonly panels: readonly ShownPanel[];
}
