/**
 * Renders the content of a panel from Grafana's own components, combined in the same way as in Grafana's panel of that
 * type.
 */
import {
  applyFieldOverrides,
  createDataFrame,
  type DataFrame,
  dateTime,
  type FieldDisplay,
  getDisplayValueAlignmentFactors,
  getFieldDisplayValues,
  Registry,
  type Theme,
} from "@grafana/data";
import { BarGauge, BigValue, TimeSeries, VizRepeater } from "@grafana/ui";
import { createElement, type ReactNode } from "react";
import type { DashboardWithData, PanelWithSeries } from "../dashboardData.ts";

/** The panel options that this file reads. Grafana's components receive all options. */
interface PanelOptions {
  readonly legend: object;
  readonly reduceOptions: object;
  readonly valueMode?: string;
}

type ContentRenderer = (width: number, height: number) => ReactNode;

const TIME_ZONE = "utc";

export function renderPanelContent(
  { panel, series }: PanelWithSeries,
  { from, to }: DashboardWithData,
  theme: Theme,
): ContentRenderer {
  const options = panel.options as PanelOptions;
  const defaults = { ...(panel.type === "timeseries" ? TIME_SERIES_DEFAULTS : {}), ...panel.fieldConfig?.defaults };
  const common = {
    theme,
    timeZone: TIME_ZONE,
    replaceVariables: (text: string) => text,
    fieldConfig: { defaults, overrides: [] },
  };
  const data = applyFieldOverrides({
    ...common,
    // The registry can be empty because the fields already have their configuration.
    fieldConfigRegistry: new Registry(() => []),
    data: series.map(({ name, times, values }) =>
      createDataFrame({
        fields: [
          { name: "Time", type: "time", values: times, config: {} },
          { name: "Value", type: "number", values, config: { ...structuredClone(defaults), displayNameFromDS: name } },
        ],
      }),
    ),
  });
  const reduced = (sparkline: boolean) =>
    getFieldDisplayValues({ ...common, data, sparkline, reduceOptions: options.reduceOptions });
  switch (panel.type) {
    case "timeseries":
      return renderTimeSeries(data, from, to, options.legend);
    case "stat":
      return renderStat(reduced(true), options, theme);
    case "bargauge":
      return renderBarGauge(reduced(false), options, theme);
    default:
      throw new Error(`${panel.title ?? ""}: no panel ${panel.type} is drawn yet`);
  }
}

/** The defaults that Grafana applies if the dashboard does not override them. */
const TIME_SERIES_DEFAULTS = { color: { mode: "palette-classic" } };

function renderTimeSeries(frames: readonly DataFrame[], from: number, to: number, legend: object): ContentRenderer {
  const range = { from: dateTime(from), to: dateTime(to) };
  const timeRange = { ...range, raw: range };
  return (width, height) =>
    createElement(TimeSeries, { frames, width, height, timeRange, timeZone: TIME_ZONE, legend });
}

function renderStat(values: readonly FieldDisplay[], options: object, theme: Theme): ContentRenderer {
  return (width, height) =>
    createElement(
      "div",
      { style: { display: "flex" } },
      ...values.map(({ display, sparkline = {} }) =>
        createElement(BigValue, { ...options, value: display, sparkline, width: width / values.length, height, theme }),
      ),
    );
}

function renderBarGauge(values: readonly FieldDisplay[], options: PanelOptions, theme: Theme): ContentRenderer {
  return (width, height) =>
    createElement(VizRepeater, {
      ...options,
      width,
      height,
      source: values,
      renderCounter: 0,
      itemSpacing: 10,
      getValues: () => values,
      getAlignmentFactors: getDisplayValueAlignmentFactors,
      renderValue: ({ value, ...size }) =>
        createElement(BarGauge, {
          ...options,
          ...size,
          valueDisplayMode: options.valueMode,
          value: value.display,
          field: value.field,
          theme,
        }),
    });
}
