/** The rules of a stack, in the form that Prometheus and its operator both read. */

import { durationMs, humanDuration } from "../../../kafka/values/units.ts";
import type { Identity } from "../../shared/labels.ts";
import type { Alert, AlertStack, Query } from "./alert.ts";
import { ALERTS } from "./catalogue.ts";
import { type Recorded, recorded } from "./recorded.ts";

export interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly (AlertRule | Recorded)[];
}

const LEAST_RANGE = 300;
/** Two are enough for a rate; one that fails leaves others. */
const SCRAPES = 4;

export function query(stack: AlertStack): Query {
  const own = `namespace="${stack.namespace.name}"`;
  return {
    of: (metric, ...matchers) => `${metric}{${[own, ...matchers].join(",")}}`,
    range: Math.max(LEAST_RANGE, Math.ceil((SCRAPES * stack.monitoring.interval) / 1000)),
    stack,
  };
}

/** Alerts that a stack has, by name. */
export function alertsOf(stack: AlertStack): (readonly [name: string, alert: Alert])[] {
  const { allAlerts, alerts } = stack.monitoring;
  return Object.entries<Alert>(ALERTS).filter(
    ([name, { when = () => true }]) => (allAlerts || name in alerts) && when(stack),
  );
}

/** Where an alert fires in a stack, and how loudly. */
export function limitOf(stack: AlertStack, name: string, { threshold, severity }: Alert) {
  const own = stack.monitoring.alerts[name];
  const usual = typeof threshold === "function" ? threshold(stack) : threshold;
  return { threshold: own?.threshold ?? usual, severity: own?.severity ?? severity };
}

/** A pod that goes takes its series along, and what follows from it shows with the next scrape of the others. */
export const LEAST_SCRAPES = 2;

const lasting = (stated: number, interval: number): string =>
  stated === 0 ? "0s" : humanDuration(Math.max(stated, LEAST_SCRAPES * interval));

export function ruleGroups(stack: AlertStack, { system, environment }: Identity): RuleGroup[] {
  const about = query(stack);
  const { alerts, notify, runbooks } = stack.monitoring;
  const contact = notify.contact === null ? {} : { contact: notify.contact };
  const rules = alertsOf(stack).map(([name, alert]): AlertRule => {
    const own = alerts[name];
    const { threshold, severity } = limitOf(stack, name, alert);
    return {
      alert: name,
      expr: alert.expr(about, threshold),
      for: lasting(own?.for ?? durationMs(alert.for) ?? 0, stack.monitoring.interval),
      labels: { severity, system, environment, namespace: stack.namespace.name },
      annotations: {
        summary: alert.summary,
        runbook_url: `${runbooks.replace(/\/$/, "")}/${alert.runbook}`,
        ...contact,
      },
    };
  });
  const name = `${stack.namespace.name}-${stack.names.brokers}`;
  return [
    // First: alerts read some of them.
    { name: `${name}-recorded`, rules: recorded(about) },
    { name: `${name}-alerts`, rules },
  ];
}
