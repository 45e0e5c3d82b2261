/** Runs a dashboard's queries against Prometheus, as Grafana does. */
import type { DashboardWithData, GrafanaDashboardJson, PanelSeries } from "./dashboardData.ts";

interface Target {
  readonly expr: string;
  readonly legendFormat?: string;
  /** Whether to query only the current value. */
  readonly instant?: boolean;
}

interface QueryResponse {
  readonly error?: string;
  readonly data?: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly values?: readonly (readonly [number, string])[];
      readonly value?: readonly [number, string];
    }[];
  };
}

/** More points than this would add no detail at the picture's resolution. */
const POINTS_PER_SERIES = 240;

/**
 * @param from the start of the time range in milliseconds
 * @throws Error if a query fails or returns no data
 */
export async function queryDashboardData(
  prometheus: string,
  dashboard: GrafanaDashboardJson,
  from: number,
  to: number,
): Promise<DashboardWithData> {
  const { panels, templating } = dashboard;
  const substituteVariables = (text: string): string =>
    templating.list.reduce(
      (filled, { name, current }) =>
        typeof current?.value === "string" ? filled.replaceAll(`$${name}`, current.value) : filled,
      text,
    );
  const querySeries = async ({ expr, legendFormat = "", instant = false }: Target): Promise<PanelSeries[]> => {
    const query = substituteVariables(expr);
    const seconds = { start: from / 1000, end: to / 1000, step: Math.ceil((to - from) / 1000 / POINTS_PER_SERIES) };
    const when = instant ? { time: seconds.end } : seconds;
    const body = new URLSearchParams({ query });
    for (const [key, value] of Object.entries(when)) body.set(key, String(value));
    const response = await fetch(`${prometheus}/api/v1/${instant ? "query" : "query_range"}`, { method: "POST", body });
    const { error, data } = (await response.json()) as QueryResponse;
    if (error !== undefined) throw new Error(`${query}: ${error}`);
    if (!data?.result.length) throw new Error(`${query}: Prometheus has nothing`);
    return data.result.map(({ metric, value, values = value ? [value] : [] }) => ({
      name: legendFormat.replaceAll(/\{\{(\w+)\}\}/g, (_, label: string) => metric[label] ?? ""),
      times: values.map(([time]) => time * 1000),
      values: values.map(([, text]) => Number(text)),
    }));
  };
  return {
    from,
    to,
    rows: panels.flatMap(({ type, title = "", gridPos }) => (type === "row" ? [{ title, y: gridPos?.y ?? 0 }] : [])),
    panels: await Promise.all(
      panels
        .filter(({ type }) => type !== "row")
        .map(async (panel) => {
          const targets = (panel.targets ?? []) as unknown as readonly Target[];
          return { panel, series: (await Promise.all(targets.map(querySeries))).flat() };
        }),
    ),
  };
}
