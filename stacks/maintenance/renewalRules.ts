/** Checks that the maintenance windows come often enough for the restarts after a certificate renewal. */
import { longestClosedTime } from "../../components/maintenance/windows.ts";
import { renewalRestartDelays } from "../../components/rollout/job/renewals/restarts.ts";
import { renewalRestartSets } from "../../components/rollout/renewalSets.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../components/rule.ts";
import { DAY_MS, formatDuration, HOUR_MS } from "../../kafka/values/units.ts";

/** How long a due restart can wait before `isRestartUrgent` lets it ignore the windows. One hour is left for the schedule. */
function longestWait(duration: number, renewBefore: number): number {
  const time = Math.min(renewBefore, duration - renewBefore);
  return time / 2 - renewalRestartDelays(time).grace - HOUR_MS;
}

export const RENEWAL_WINDOW_RULES: readonly SettingsRule[] = [
  {
    id: "maintenance-window-too-rare",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "If nodes restart after a certificate renewal, a maintenance window must open well before the old certificate expires. Otherwise they restart outside the windows.",
    check: (settings) => {
      const { duration, renewBefore } = settings.certificates;
      const closed = longestClosedTime(settings.maintenance);
      const limit = longestWait(duration, renewBefore);
      if (closed === 0 || closed <= limit || renewalRestartSets(settings).length === 0) return [];
      let days = 1;
      while (longestWait(2 * days * DAY_MS, days * DAY_MS) < closed) days++;
      const needed = days * DAY_MS;
      const changes = [
        ...(renewBefore < needed ? [`set certificates.renewBefore=${days}d`] : []),
        ...(duration < Math.max(renewBefore, needed) + needed
          ? [`set certificates.duration=${formatDuration(Math.max(renewBefore, needed) + needed)}`]
          : []),
      ];
      const hours = Math.floor(limit / HOUR_MS);
      return [
        {
          message: "The maintenance windows are too far apart for the restarts that follow a certificate renewal.",
          path: "maintenance.windows",
          found: `${Math.ceil(closed / HOUR_MS)}h without a window`,
          expected: `${hours > 0 ? `at most ${hours}h` : "no time"} without a window, because certificates.renewBefore is ${formatDuration(renewBefore)} and certificates.duration is ${formatDuration(duration)}`,
          remedy: `add windows, or ${changes.join(" and ")}`,
        },
      ];
    },
  },
];
