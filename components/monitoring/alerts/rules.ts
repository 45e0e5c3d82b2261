/** Limits of alerts as a stack states them: in the unit that each one has, and in an order that makes sense. */

import { humanDuration } from "../../../kafka/values/units.ts";
import type { PartRule } from "../../shared/part.ts";
import type { Finding } from "../../shared/settings/problem.ts";
import type { Alert, AlertStack } from "./alert.ts";
import { ALERTS } from "./catalogue.ts";
import { alertsOf, LEAST_SCRAPES, limitOf } from "./ruleGroups.ts";

const WARNING = { severity: { development: "warning", production: "warning" }, overridable: true } as const;

const at = (name: string, key: string): string => `monitoring.alerts.${name}.${key}`;

/** What a stack says of alerts that it has. */
const stated = (stack: AlertStack) =>
  stack.monitoring.enabled
    ? alertsOf(stack).flatMap(([name, alert]) => {
        const own = stack.monitoring.alerts[name];
        return own === undefined ? [] : [{ name, alert, own }];
      })
    : [];

/** `0.85` is 85 %, and not 85.00000000000001. */
const inPercent = (fraction: number): number => Number((fraction * 100).toPrecision(12));

/** Alerts of one thing, the first of which is to fire before the second. */
const STEPS = Object.keys(ALERTS).flatMap((name) => {
  const later = name.replace(/High$/, "Critical");
  return later !== name && Object.hasOwn(ALERTS, later) ? [[name, later] as const] : [];
});

export const ALERT_RULES: readonly PartRule<AlertStack>[] = [
  {
    ...WARNING,
    id: "alert-threshold-fraction",
    summary: "Thresholds in percent are above 1: as a fraction an alert would fire always, or never.",
    check: (stack) =>
      stated(stack).flatMap(({ name, alert: { unit, below }, own: { threshold = 0 } }): Finding[] => {
        if (!unit.startsWith("percent") || threshold <= 0 || threshold > 1) return [];
        const path = at(name, "threshold");
        return [
          {
            path,
            found: `${threshold}, ${below ? "below" : "above"} which it fires`,
            expected: "a number of percent, from 1 to 100",
            remedy: `set ${path}=${inPercent(threshold)}`,
          },
        ];
      }),
  },
  {
    ...WARNING,
    id: "alert-steps-reversed",
    summary: "A warning alert has a lower threshold than its critical counterpart, so that it fires first.",
    check: (stack) => {
      const all = new Map<string, Alert>(stack.monitoring.enabled ? alertsOf(stack) : []);
      return STEPS.flatMap(([first, second]) => {
        const [warning, critical] = [all.get(first), all.get(second)];
        if (warning === undefined || critical === undefined) return [];
        const [low, high] = [limitOf(stack, first, warning).threshold, limitOf(stack, second, critical).threshold];
        if (low <= high) return [];
        const isOwn = stack.monitoring.alerts[first]?.threshold !== undefined;
        return [
          {
            path: at(isOwn ? first : second, "threshold"),
            found: `${first} from ${low} on, and ${second} from ${high} on`,
            expected: "the critical alert after the warning",
            remedy: isOwn
              ? `set ${at(second, "threshold")} above ${low}`
              : `set ${at(first, "threshold")} below ${high}`,
          },
        ];
      });
    },
  },
  {
    ...WARNING,
    id: "alert-under-scrapes",
    summary: "An alert's `for` is at least two scrape intervals: a shorter one is raised to that.",
    check: (stack) => {
      const least = LEAST_SCRAPES * stack.monitoring.interval;
      return stated(stack).flatMap(({ name, own: { for: lasts = least } }) =>
        lasts >= least
          ? []
          : [
              {
                path: at(name, "for"),
                found: humanDuration(lasts),
                expected: `${humanDuration(least)} at least, as pods are scraped every ${humanDuration(stack.monitoring.interval)}`,
                remedy: `set ${at(name, "for")}=${humanDuration(least)}, or a shorter monitoring.interval`,
              },
            ],
      );
    },
  },
];
