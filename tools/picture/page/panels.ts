/** What stands in a panel: Grafana's own components, put together as its panels of that name do it. */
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
import type { Shown, ShownPanel } from "../shown.ts";

/** As much of a panel's options as is read here; Grafana's components get all. */
interface Options {
  readonly legend: object;
  readonly reduceOptions: object;
  readonly valueMode?: string;
}

type Content = (width: number, height: number) => ReactNode;

const ZONE = "utc";

export function contentOf({ panel, series }: ShownPanel, { from, to }: Shown, theme: Theme): Content {
  const options = panel.options as Options;
  const defaults = { ...(panel.type === "timeseries" ? LINES : {}), ...panel.fieldConfig?.defaults };
  const common = {
    theme,
    timeZone: ZONE,
    replaceVariables: (text: string) => text,
    fieldConfig: { defaults, overrides: [] },
  };
  const data = applyFieldOverrides({
    ...common,
    // The fields have their settings already.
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
      return lines(data, from, to, options.legend);
    case "stat":
      return number(reduced(true), options, theme);
    case "bargauge":
      return bars(reduced(false), options, theme);
    default:
      throw new Error(`${panel.title ?? ""}: no panel ${panel.type} is drawn yet`);
  }
}

/** What Grafana takes where a dashboard says nothing. */
const LINES = { color: { mode: "palette-classic" } };

function lines(frames: readonly DataFrame[], from: number, to: number, legend: object): Content {
  const range = { from: dateTime(from), to: dateTime(to) };
  const timeRange = { ...range, raw: range };
  return (width, height) => createElement(TimeSeries, { frames, width, height, timeRange, timeZone: ZONE, legend });
}

function number(values: readonly FieldDisplay[], options: object, theme: Theme): Content {
  return (width, height) =>
    createElement(
      "div",
      { style: { display: "flex" } },
      ...values.map(({ display, sparkline = {} }) =>
        createElement(BigValue, { ...options, value: display, sparkline, width: width / values.length, height, theme }),
      ),
    );
}

function bars(values: readonly FieldDisplay[], options: Options, theme: Theme): Content {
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
