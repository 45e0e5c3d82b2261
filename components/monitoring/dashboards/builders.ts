/**
 * Loads Grafana's builders lazily. They consist of about two hundred files, which are needed to write a dashboard but
 * not to check a stack file.
 */
import { createRequire } from "node:module";
import type * as bargauge from "@grafana/grafana-foundation-sdk/bargauge";
import type * as common from "@grafana/grafana-foundation-sdk/common";
import type * as dashboard from "@grafana/grafana-foundation-sdk/dashboard";
import type * as prometheus from "@grafana/grafana-foundation-sdk/prometheus";
import type * as stat from "@grafana/grafana-foundation-sdk/stat";
import type * as timeseries from "@grafana/grafana-foundation-sdk/timeseries";

interface Builders {
  bargauge: typeof bargauge;
  common: typeof common;
  dashboard: typeof dashboard;
  prometheus: typeof prometheus;
  stat: typeof stat;
  timeseries: typeof timeseries;
}

const load = createRequire(import.meta.url);

export const loadGrafanaBuilders = <Part extends keyof Builders>(part: Part): Builders[Part] =>
  load(`@grafana/grafana-foundation-sdk/${part}`) as Builders[Part];
