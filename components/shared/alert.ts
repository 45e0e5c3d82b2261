/**
 * The types for defining alerts. Each definition holds its own defaults, which a stack can override in
 * `monitoring.alerts`.
 */

import { longestScheduleGapMs } from "../../kafka/values/schedule.ts";

export const ALERT_SEVERITIES = ["critical", "warning", "info"] as const;
export type AlertSeverity = (typeof ALERT_SEVERITIES)[number];

/** The helpers and settings that an alert uses to build its PromQL expression. */
export interface AlertQueryContext<View = unknown> {
  /**
   * Returns a selector for a metric that matches only this stack, plus any extra matchers:
   * `kafka_brokers{namespace="kafka"}`.
   */
  readonly of: (metric: string, ...matchers: readonly string[]) => string;
  /** The window for rates, in seconds. It always spans several scrapes, whatever the scrape interval is. */
  readonly range: number;
  readonly stack: View;
}

/** The parts of an alert that differ in some stacks. */
export interface AlertVariant {
  readonly summary: string;
  /** How long the alert keeps firing after its condition has ended. It requires Prometheus 2.42. */
  readonly keepFiringFor: string;
}

export interface AlertDefinition<View> {
  /** Describes the problem. It may refer to labels of `expr`, which Prometheus fills in. */
  readonly summary: string;
  /** The runbook's page and heading, relative to docs/runbooks. */
  readonly runbook: string;
  readonly threshold: number | ((stack: View) => number);
  /** The unit of the threshold, such as `percent`. */
  readonly unit: string;
  /** Whether the alert fires below the threshold. By default it fires above it. */
  readonly below?: true;
  readonly for: string;
  readonly severity: AlertSeverity;
  /** Whether the alert applies to a stack. By default it applies to every stack that has the alert's component. */
  readonly when?: (stack: View) => boolean;
  /** Returns what differs for a stack, or undefined if the alert applies as defined. */
  readonly variant?: (stack: View) => AlertVariant | undefined;
  readonly expr: (query: AlertQueryContext<View>, threshold: number) => string;
}

/**
 * Returns PromQL that counts an app's running pods. It falls back to 0, because Prometheus finds no series if no pod
 * runs.
 */
export const runningPodsQuery = ({ of }: AlertQueryContext, app: string): string =>
  `(count(${of("up", `job="${app}"`)} == 1) or vector(0))`;

/**
 * Returns the schedule's longest gap plus two hours, to allow for a run that waits for a Kubernetes node and for a
 * night that a clock change makes longer.
 */
export const maxHoursBetweenRuns = (schedule: string): number =>
  Math.ceil(longestScheduleGapMs(schedule) / 3_600_000) + 2;

/** Returns the PromQL for the hours since a CronJob last succeeded, or since it was created if it never has. */
export const hoursSinceCronJobSuccessQuery = ({ of }: AlertQueryContext, name: string): string => {
  const [lastSuccess, created] = ["status_last_successful_time", "created"].map(
    (metric) => `max(${of(`kube_cronjob_${metric}`, `cronjob="${name}"`)})`,
  );
  return `(time() - (${lastSuccess} or ${created})) / 3600`;
};

/** The name of a recorded Prometheus series. It is 1 for each scrape job in which a pod has ever answered a scrape. */
export const JOB_EVER_SCRAPED_METRIC = "kafka_job_answered";
