/**
 * Announces that ksqlDB's servers restart with another node selector. The selector depends on the image and on the
 * release of this program, so a comparison of the settings alone would not show the restart.
 */

import { isDeepStrictEqual } from "node:util";
import { ksqldbScheduling } from "../../../components/ksqldb/objects.ts";
import type { Settings } from "../../../components/settings.ts";
import { LINUX_SELECTOR } from "../../../components/shared/pod.ts";
import { SHARED_SERVICES } from "../../../components/shared/services.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { RolledOutTemplates } from "../livePods/sets.ts";

/** Returns the lines for the restart plan, or none if the servers keep their node selector. */
export function formatKsqldbMove(settings: Settings, rolledOut: RolledOutTemplates): string[] {
  const running = rolledOut[SHARED_SERVICES.ksqldb.app];
  if (!settings.ksqldb.enabled || running === undefined) return [];
  const before = getAtPath(running, ["spec", "nodeSelector"]) ?? {};
  const after = { ...(settings.podDefaults === 2 ? LINUX_SELECTOR : {}), ...ksqldbScheduling(settings).nodeSelector };
  if (isDeepStrictEqual(before, after)) return [];
  return [
    "ksqldb: its servers restart, one at a time, because of",
    `  their node selector: ${JSON.stringify(before)} → ${JSON.stringify(after)}`,
  ];
}
