/**
 * Declares the parts of React and Grafana that the page uses. Only `npm run picture` installs those packages, so type
 * checking and linting must work without them.
 */

declare module "react" {
  export type ReactNode = object | string | null;
  export type Component<Props> = (props: Props) => ReactNode;
  export function createElement<Props extends object>(
    type: Component<Props> | string,
    props: Props | null,
    ...children: readonly ReactNode[]
  ): ReactNode;
}

declare module "react-dom/client" {
  import type { ReactNode } from "react";
  export function createRoot(container: object): { render(node: ReactNode): void };
}

declare module "@grafana/data" {
  import type { Component } from "react";

  export interface Theme {
    readonly typography: { readonly h5: object };
  }
  export interface Field {
    readonly name: string;
    readonly type: string;
    readonly values: readonly number[];
    readonly config: object;
  }
  export interface DataFrame {
    readonly fields: readonly Field[];
  }
  export interface TimeRange {
    readonly from: object;
    readonly to: object;
    readonly raw: { readonly from: object; readonly to: object };
  }
  export interface FieldDisplay {
    readonly display: object;
    readonly field: object;
    readonly sparkline?: object;
  }
  interface Shared {
    readonly fieldConfig: { readonly defaults: object; readonly overrides: readonly object[] };
    readonly replaceVariables: (text: string) => string;
    readonly theme: Theme;
    readonly timeZone: string;
  }

  export const ThemeContext: { readonly Provider: Component<{ readonly value: Theme }> };
  export function createTheme(options: object): Theme;
  export function createDataFrame(frame: { readonly fields: readonly Field[] }): DataFrame;
  export function dateTime(ms: number): object;
  export const Registry: new (init: () => readonly object[]) => object;
  export function applyFieldOverrides(
    options: Shared & { readonly data: readonly DataFrame[]; readonly fieldConfigRegistry: object },
  ): DataFrame[];
  export function getFieldDisplayValues(
    options: Shared & {
      readonly data: readonly DataFrame[];
      readonly reduceOptions: object;
      readonly sparkline?: boolean;
    },
  ): FieldDisplay[];
  export function getDisplayValueAlignmentFactors(values: readonly FieldDisplay[]): object;
}

declare module "@grafana/ui" {
  import type { DataFrame, FieldDisplay, Theme, TimeRange } from "@grafana/data";
  import type { Component, ReactNode } from "react";

  interface Size {
    readonly width: number;
    readonly height: number;
  }
  export const GlobalStyles: Component<object>;
  export const PanelChrome: Component<
    Size & {
      readonly title: string;
      readonly description: string;
      readonly children: (width: number, height: number) => ReactNode;
    }
  >;
  export const BigValue: Component<
    Size & { readonly value: object; readonly theme: Theme; readonly sparkline?: object }
  >;
  export const BarGauge: Component<Size & { readonly value: object; readonly theme: Theme; readonly field: object }>;
  export const VizRepeater: Component<
    Size & {
      readonly source: unknown;
      readonly renderCounter: number;
      readonly itemSpacing: number;
      readonly getValues: () => readonly FieldDisplay[];
      readonly getAlignmentFactors: (values: readonly FieldDisplay[]) => object;
      readonly renderValue: (
        one: Size & { readonly value: FieldDisplay; readonly alignmentFactors: object },
      ) => ReactNode;
    }
  >;
  export const TimeSeries: Component<
    Size & {
      readonly frames: readonly DataFrame[];
      readonly timeRange: TimeRange;
      readonly timeZone: string;
      readonly legend: object;
    }
  >;
}
