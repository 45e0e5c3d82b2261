/** Describes a dashboard panel, and builds the PromQL of its queries. */

import type { AlertSettingsView } from "../alerts/alert.ts";
import type { AlertName } from "../alerts/catalogue.ts";

export interface DashboardPanelSpec {
  readonly title: string;
  /** The description that explains the panel to a viewer. */
  readonly about: string;
  /** The unit, as Grafana names it. */
  readonly unit: string;
  /** Maps each query to its legend, in which `{{pod}}` stands for the value of that label. */
  readonly queries: Readonly<Record<string, string>>;
  /** The upper end of the scale, if it is fixed. */
  readonly max?: number;
  /** The number of decimal places. By default, Grafana decides. */
  readonly decimals?: number;
  /** The type of visualization. The default is a time series. */
  readonly as?: "number" | "bars";
  /** The alerts on the same value, whose thresholds are marked in the panel. */
  readonly alerts?: readonly AlertName[];
  /** Whether the panel applies to a stack. By default, it applies to every stack. */
  readonly when?: (stack: AlertSettingsView) => boolean;
}

export const series = (metric: string, ...matchers: readonly string[]): string =>
  `${metric}{${['namespace="$namespace"', ...matchers].join(",")}}`;
export const rate = (metric: string, ...matchers: readonly string[]): string =>
  `rate(${series(metric, ...matchers)}[$__rate_interval])`;
export const aggregateBy = (label: string, query: string, aggregation = "sum"): string =>
  `${aggregation} by (${label}) (${query})`;

export const perPod = (metric: string, ...matchers: readonly string[]) => ({
  [aggregateBy("pod", series(metric, ...matchers), "max")]: "{{pod}}",
});
