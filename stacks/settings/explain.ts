/** Every resolved value with the layer that it came from, as data and as aligned text. */

import { resolvedTree } from "../../components/settings.ts";
import { formatPath, leaves } from "../../components/shared/settings/path.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import type { LoadedSettings } from "./load.ts";
import { shownSetting } from "./shownSetting.ts";

export interface Explanation {
  readonly path: string;
  readonly value: unknown;
  readonly layer: string;
}

/** Every value whose path begins with `prefix`, in the order of the schema. */
export function explain({ settings, provenance }: LoadedSettings, prefix = ""): Explanation[] {
  const all = leaves(resolvedTree(settings)).map(([path, value]) => {
    const text = formatPath(path);
    return { path: text, value: shownSetting(path, value), layer: provenance.get(text) ?? "derived" };
  });
  return all.filter(({ path }) => path.startsWith(prefix));
}

const DURATIONS = /(?:^|\.)(?:retention|terminationGrace|startupBudget|rebalance\.timeout)$|\["retention\.ms"\]$/;

/** Three columns: path, value, layer. */
export function renderExplanation(explanations: readonly Explanation[]): string {
  const rows = explanations.map(({ path, value, layer }) => [path, showValue(path, value), layer] as const);
  const width = (column: 0 | 1) => Math.max(0, ...rows.map((row) => row[column].length));
  const [paths, values] = [width(0), Math.min(60, width(1))];
  return rows.map(([path, value, layer]) => `${path.padEnd(paths)}  ${value.padEnd(values)}  ${layer}`).join("\n");
}

function showValue(path: string, value: unknown): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return DURATIONS.test(path) ? `${text} (${humanDuration(Number(value))})` : text;
}
