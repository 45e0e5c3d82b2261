/** Warns about a maintenance window whose times seem to be swapped. */
import { ALWAYS_WARNING, type SettingsRule } from "../rule.ts";
import { windowMinutes } from "./windows.ts";

const MAX_NIGHT_MINUTES = 12 * 60;

export const MAINTENANCE_RULES: readonly SettingsRule[] = [
  {
    id: "maintenance-window-swapped",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A maintenance window that closes on the next day should last at most 12 hours. A longer window usually has swapped times.",
    check: ({ maintenance }) =>
      maintenance.windows.flatMap((window, index) => {
        const { from, to } = window;
        if (to >= from || to === "00:00" || windowMinutes(window) <= MAX_NIGHT_MINUTES) return [];
        return [
          {
            message: `The window from ${from} to ${to} closes on the next day, so it is open for ${Number((windowMinutes(window) / 60).toFixed(1))} hours each time.`,
            path: `maintenance.windows[${index}]`,
            found: `${from} to ${to}`,
            expected: "at most 12 hours",
            remedy: `write from: "${to}" and to: "${from}", or override this rule if the window is meant to be so long`,
          },
        ];
      }),
  },
];
