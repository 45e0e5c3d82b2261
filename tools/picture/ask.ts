/** Asks Prometheus what a dashboard shows, as Grafana does. */
import type { Dashboard, Series, Shown } from "./shown.ts";

interface Target {
  readonly expr: string;
  readonly legendFormat?: string;
  /** Only the value of now. */
  readonly instant?: boolean;
}

interface Answer {
  readonly error?: string;
  readonly data?: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly values?: readonly (readonly [number, string])[];
      readonly value?: readonly [number, string];
    }[];
  };
}

/** Points of a line: more than the picture has pixels for would show nothing more. */
const POINTS = 240;

/**
 * @param from milliseconds
 * @throws Error where a query fails or finds nothing
 */
export async function ask(prometheus: string, dashboard: Dashboard, from: number, to: number): Promise<Shown> {
  const { panels, templating } = dashboard;
  const fill = (text: string): string =>
    templating.list.reduce(
      (filled, { name, current }) =>
        typeof current?.value === "string" ? filled.replaceAll(`$${name}`, current.value) : filled,
      text,
    );
  const seriesOf = async ({ expr, legendFormat = "", instant = false }: Target): Promise<Series[]> => {
    const query = fill(expr);
    const seconds = { start: from / 1000, end: to / 1000, step: Math.ceil((to - from) / 1000 / POINTS) };
    const when = instant ? { time: seconds.end } : seconds;
    const body = new URLSearchParams({ query });
    for (const [key, value] of Object.entries(when)) body.set(key, String(value));
    const answer = await fetch(`${prometheus}/api/v1/${instant ? "query" : "query_range"}`, { method: "POST", body });
    const { error, data } = (await answer.json()) as Answer;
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
          return { panel, series: (await Promise.all(targets.map(seriesOf))).flat() };
        }),
    ),
  };
}
