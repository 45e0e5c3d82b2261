/** Describes the problems of a deployment outside the maintenance windows. */
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath, parseSettingPath } from "../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { PREFLIGHT_RULE } from "../settings/rules/inCluster.ts";
import { isRestartOnly } from "../settings/schemaKeys.ts";
import { flattenAppliedSettings, formatSettingChange } from "../state/appliedSettings.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { NOW_ENV } from "./switches.ts";

const RESTART_NOW = `to restart the pods at once, add --now, or set ${NOW_ENV}=true for \`pulumi up\``;

/** @param restartReasons the changes that restart the pods, if the rest of the stack file can be deployed without them */
export function cannotWait(cause: string, until: string, restartReasons: readonly string[] = []): SettingsProblem {
  const reasons = summarizeList([...new Set(restartReasons)]);
  const postpone = reasons && `, or take the restarting change out of the stack file until then (${reasons})`;
  return {
    rule: "restart-outside-window",
    severity: "error",
    message: `This deployment restarts pods outside the maintenance windows, and the restart cannot be held, because ${cause}.`,
    path: "maintenance.windows",
    found: "no open window",
    expected: `a deployment that waits for ${until}`,
    remedy: `deploy in the window${postpone}; ${RESTART_NOW}`,
  };
}

/** @param warnings include the errors that an override has turned into warnings */
export function findExpiringOverrides(
  { allowUnsafe }: Settings,
  warnings: readonly SettingsProblem[],
  day: string,
): SettingsProblem[] {
  return allowUnsafe.flatMap(({ rule, until }): SettingsProblem[] => {
    // Only the Jobs in the window can tell whether they need the override of their checks.
    const isNeeded = rule === PREFLIGHT_RULE.id || warnings.some((warning) => warning.rule === rule);
    const lasts = allowUnsafe.some((entry) => entry.rule === rule && (entry.until ?? day) >= day);
    if (lasts || !isNeeded) return [];
    return [
      {
        rule: "allow-unsafe-ends-before-window",
        severity: "error",
        message: `The override of ${rule} expires before the next maintenance window, in which the deployment would be refused.`,
        path: "allowUnsafe",
        found: String(until),
        expected: `${day} or later`,
        remedy: `change the date to "${day}", or add --now`,
      },
    ];
  });
}

/**
 * Warns if the last deployment announced a setting for the window, and this deployment applies it earlier. Release 0.6.0
 * held the whole section of a restart, so that is usual for its pending changes.
 */
export function findEarlyChanges({ applied = {}, pending = [] }: PreviousUpdate, next: Settings): SettingsProblem[] {
  const [announced, values] = [new Set(pending.map((line) => line.trim())), flattenAppliedSettings(next)];
  // Release 0.6.0 printed durations in milliseconds, as they are stored.
  const wasAnnounced = (path: string): boolean =>
    announced.has(formatSettingChange(path, applied, values)) ||
    announced.has(`${path}: ${applied[path] ?? "none"} → ${values[path] ?? "none"}`);
  const early = Object.keys({ ...applied, ...values })
    .filter((path) => applied[path] !== values[path] && wasAnnounced(path))
    .map(parseSettingPath)
    .filter((path) => !isRestartOnly(path))
    .map((path) => formatSettingPath(path));
  return early.map((path) => ({
    rule: "pending-change-deployed",
    severity: "warning",
    message: `The change of ${path} was waiting for the maintenance window, but is deployed now, because it needs no restart.`,
    path,
    found: formatSettingChange(path, applied, values),
    expected: "only changes that may take effect before the window",
    remedy: "if it must wait, take the change out of the stack file until the window opens",
  }));
}
