/** Lists every resolved setting with the layer that it came from, as data and as aligned text. */

import { type Settings, settingsToJsonObject } from "../../components/settings.ts";
import {
  formatSettingPath,
  getAtPath,
  type JsonObject,
  listLeafValues,
} from "../../components/shared/settings/path.ts";
import { type BrokerPool, listBrokerPools } from "../../kafka/brokers/pools.ts";
import { alignTableRows } from "../../kafka/values/messageText.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { isDurationPath } from "./durationPaths.ts";
import type { LoadedSettings } from "./load.ts";
import { redactSettingValue } from "./redactSetting.ts";

export interface ExplainedSetting {
  readonly path: string;
  readonly value: unknown;
  readonly layer: string;
}

/** Returns every setting whose path starts with `prefix`, in the order of the schema. */
export function explainSettings({ settings, provenance }: LoadedSettings, prefix = ""): ExplainedSetting[] {
  const all = listLeafValues(settingsToJsonObject(settings)).map(([path, value]) => {
    const text = formatSettingPath(path);
    return { path: text, value: redactSettingValue(path, value), layer: provenance.get(text) ?? "derived" };
  });
  for (const pool of listBrokerPools(settings)) {
    if (pool.name === undefined) continue;
    const last = all.findLastIndex(({ path }) => path.startsWith(`${pool.path}.`));
    all.splice(last + 1, 0, ...explainInheritedValues(settings, pool, pool.name));
  }
  return all.filter(({ path }) => path.startsWith(prefix));
}

/** Returns the values that a pool does not set. The settings lack them, because they keep each pool as it was written. */
function explainInheritedValues(settings: Settings, pool: BrokerPool, name: string): ExplainedSetting[] {
  const own = settings.kafka.pools?.[name];
  const { resources, heap, storage } = pool;
  const { nodeSelector, tolerations } = settings.scheduling;
  const values = {
    resources,
    heap,
    storage,
    ...(!own?.nodeSelector && { nodeSelector }),
    ...(!own?.tolerations && { tolerations }),
  };
  const hasOwnMemory = own?.resources?.requests?.memory !== undefined;
  return listLeafValues(JSON.parse(JSON.stringify(values)) as JsonObject)
    .filter(([path]) => getAtPath(own, path) === undefined)
    .map(([path, value]) => ({
      path: formatSettingPath(["kafka", "pools", name, ...path]),
      value,
      layer: path[0] === "heap" && hasOwnMemory ? "derived" : "inherited",
    }));
}

const MAX_VALUE_WIDTH = 24;

/** Formats the settings in three columns: path, value and layer. */
export function formatExplainedSettings(explanations: readonly ExplainedSetting[]): string {
  const rows = explanations.map(({ path, value, layer }) => [path, formatValue(path, value), layer] as const);
  return alignTableRows(rows, [Infinity, MAX_VALUE_WIDTH]).join("\n");
}

function formatValue(path: string, value: unknown): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return isDurationPath(path) ? `${text} (${formatDuration(Number(value))})` : text;
}
