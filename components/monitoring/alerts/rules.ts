/** Rules that check a stack's alert overrides for the right unit and a sensible order. */

import { formatDuration } from "../../../kafka/values/units.ts";
import type { ComponentRule } from "../../shared/componentContext.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import type { AlertSettingsView, MonitoringAlert } from "./alert.ts";
import { ALL_ALERTS } from "./catalogue.ts";
import { listEnabledAlerts, MIN_SCRAPES_BEFORE_ALERT, resolveAlertThreshold } from "./ruleGroups.ts";

const WARNING = { severity: { development: "warning", production: "warning" }, overridable: true } as const;

const alertKeyPath = (name: string, key: string): string => `monitoring.alerts.${name}.${key}`;

/** Returns the enabled alerts that the stack overrides, each with its override. */
const overriddenAlerts = (stack: AlertSettingsView) =>
  stack.monitoring.enabled
    ? listEnabledAlerts(stack).flatMap(([name, alert]) => {
        const own = stack.monitoring.alerts[name];
        return own === undefined ? [] : [{ name, alert, own }];
      })
    : [];

/** Rounds the result, so that `0.85` becomes 85 and not 85.00000000000001. */
const toPercent = (fraction: number): number => Number((fraction * 100).toPrecision(12));

/** The pairs of alerts on the same metric in which the first should fire before the second. */
const ESCALATION_PAIRS = Object.keys(ALL_ALERTS).flatMap((name) => {
  const later = name.replace(/High$/, "Critical");
  return later !== name && Object.hasOwn(ALL_ALERTS, later) ? [[name, later] as const] : [];
});

export const ALERT_OVERRIDE_RULES: readonly ComponentRule<AlertSettingsView>[] = [
  {
    ...WARNING,
    id: "alert-threshold-fraction",
    summary:
      "A threshold in percent should be above 1, for example 85 instead of 0.85. With a fraction, the alert would fire either always or never.",
    check: (stack) =>
      overriddenAlerts(stack).flatMap(({ name, alert: { unit, below }, own: { threshold = 0 } }): RuleFinding[] => {
        if (!unit.startsWith("percent") || threshold <= 0 || threshold > 1) return [];
        const path = alertKeyPath(name, "threshold");
        return [
          {
            path,
            found: `${threshold}, and the alert fires ${below ? "below" : "above"} that value`,
            expected: "a percentage from 1 to 100",
            remedy: `set ${path}=${toPercent(threshold)}`,
          },
        ];
      }),
  },
  {
    ...WARNING,
    id: "alert-steps-reversed",
    summary: "A warning alert should have a lower threshold than its critical counterpart, so that it fires first.",
    check: (stack) => {
      const all = new Map<string, MonitoringAlert>(stack.monitoring.enabled ? listEnabledAlerts(stack) : []);
      return ESCALATION_PAIRS.flatMap(([first, second]) => {
        const [warning, critical] = [all.get(first), all.get(second)];
        if (warning === undefined || critical === undefined) return [];
        const [low, high] = [
          resolveAlertThreshold(stack, first, warning).threshold,
          resolveAlertThreshold(stack, second, critical).threshold,
        ];
        if (low <= high) return [];
        const isWarningOverridden = stack.monitoring.alerts[first]?.threshold !== undefined;
        return [
          {
            path: alertKeyPath(isWarningOverridden ? first : second, "threshold"),
            found: `${first} at ${low}, and ${second} at ${high}`,
            expected: "a higher threshold for the critical alert than for the warning",
            remedy: isWarningOverridden
              ? `set ${alertKeyPath(second, "threshold")} above ${low}`
              : `set ${alertKeyPath(first, "threshold")} below ${high}`,
          },
        ];
      });
    },
  },
  {
    ...WARNING,
    id: "alert-under-scrapes",
    summary:
      "An alert's `for` should be at least two scrape intervals, because the platform raises a shorter value to that minimum.",
    check: (stack) => {
      const least = MIN_SCRAPES_BEFORE_ALERT * stack.monitoring.interval;
      return overriddenAlerts(stack).flatMap(({ name, own: { for: lasts = least } }) =>
        lasts >= least
          ? []
          : [
              {
                path: alertKeyPath(name, "for"),
                found: formatDuration(lasts),
                expected: `at least ${formatDuration(least)}, because pods are scraped every ${formatDuration(stack.monitoring.interval)}`,
                remedy: `set ${alertKeyPath(name, "for")}=${formatDuration(least)}, or a shorter monitoring.interval`,
              },
            ],
      );
    },
  },
];
