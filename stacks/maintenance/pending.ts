/** Describes a change that waits for a maintenance window, for the output `pending`. */
import type { Settings } from "../../components/settings.ts";
import { toRemovalLines } from "../plan/text.ts";
import { flattenAppliedSettings, formatSettingChange } from "../state/appliedSettings.ts";
import { findRemovals } from "../state/removals.ts";
import { formatRestartPlan, planPodChanges } from "../state/restartPlan.ts";
import { listChangedPaths } from "./mixedSettings.ts";

const MAX_SETTINGS = 20;

const list = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];

/**
 * The lines depend on the deployed settings and not on the previous deployment, so that they stay the same until the
 * window opens and a second preview shows no changes.
 */
export function formatPending(until: string, deployed: Settings, wanted: Settings): string[] {
  const [applied, next] = [flattenAppliedSettings(deployed), flattenAppliedSettings(wanted)];
  const changes = planPodChanges(applied, wanted).filter(({ restart }) => restart);
  const reasons = new Set(changes.flatMap(({ reasons }) => reasons));
  const others = listChangedPaths(deployed, wanted)
    .filter((path) => path !== "allowDataLoss")
    .map((path) => formatSettingChange(path, applied, next))
    .filter((line) => !reasons.has(line));
  const omitted = others.length - MAX_SETTINGS;
  const { lostData, revokedAccess } = toRemovalLines(findRemovals({ applied }, wanted));
  return [
    `waiting for ${until}`,
    ...formatRestartPlan(changes),
    ...list("data that is lost then:", lostData),
    ...list("access that is revoked only then:", revokedAccess),
    ...list("other settings that wait:", [
      ...others.slice(0, MAX_SETTINGS),
      ...(omitted > 0 ? [`and ${omitted} more`] : []),
    ]),
  ];
}
