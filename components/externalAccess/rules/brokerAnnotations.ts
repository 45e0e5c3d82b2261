/**
 * Compares the list `brokerAnnotations` with the brokers. The position of an entry is its broker's id, so that an entry,
 * and with it a reserved address, stays with its broker when another pool grows or goes.
 */
import { hasPools, listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import type { ExternalListener } from "../externalListeners.ts";

const formatIds = (ids: readonly number[]): string =>
  `${ids.length === 1 ? "id" : "ids"} ${summarizeList(ids.map(String))}`;

export function missingEntryFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  const { length } = listener.brokerAnnotations;
  const ids = listBrokerIds(settings);
  const missing = ids.filter((id) => id >= length);
  if (length === 0 || missing.length === 0) return [];
  const path = listenerSettingPath(listener, "brokerAnnotations");
  if (!hasPools(settings)) {
    const remedy = "add the missing entries, with {} for a broker that needs no annotations";
    return [{ path, found: `${length} for ${ids.length} brokers`, expected: "an entry for each broker", remedy }];
  }
  return [
    {
      path,
      found: `no entry for ${formatIds(missing)}`,
      expected: "an entry for each broker, at the position of its id",
      remedy: `extend the list to ${Math.max(...ids) + 1} entries, with {} for an unused id and for a broker that needs no annotations`,
    },
  ];
}

export function extraEntryFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  const entries = listener.brokerAnnotations;
  const ids = listBrokerIds(settings);
  const path = listenerSettingPath(listener, "brokerAnnotations");
  if (!hasPools(settings)) {
    if (entries.length <= ids.length) return [];
    return [
      {
        path,
        found: `${entries.length} for ${ids.length} brokers`,
        expected: "one entry for each broker",
        remedy: `keep only the first ${ids.length} once any other brokers are removed; the annotations of the bootstrap address belong in ${listenerSettingPath(listener, "bootstrapAnnotations")}`,
      },
    ];
  }
  const unused = entries.flatMap((entry, id) => (Object.keys(entry).length > 0 && !ids.includes(id) ? [id] : []));
  if (unused.length === 0) return [];
  return [
    {
      path,
      found: `annotations for ${formatIds(unused)}, which no broker has`,
      expected: `annotations only at the positions of the brokers' ${formatIds(ids)}`,
      remedy:
        "move each entry to the position of its broker's id, or replace it with {} once its broker is removed; deleting it would shift the later entries to other brokers",
    },
  ];
}
