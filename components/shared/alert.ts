/** What an alert is made of. Its defaults stand beside it; a stack changes them by `monitoring.alerts`. */

export const ALERT_SEVERITIES = ["critical", "warning", "info"] as const;
export type AlertSeverity = (typeof ALERT_SEVERITIES)[number];

/** What a query is written with. */
export interface Query<Stack = unknown> {
  /** A metric of this stack alone, with further matchers: `kafka_brokers{namespace="kafka"}`. */
  readonly of: (metric: string, ...matchers: readonly string[]) => string;
  /** Seconds over which rates are taken: some scrapes, however far apart they are. */
  readonly range: number;
  readonly stack: Stack;
}

export interface Alert<Stack> {
  /** What is wrong, with the labels of `expr` as Prometheus fills them in. */
  readonly summary: string;
  /** Page and heading, relative to docs/runbooks. */
  readonly runbook: string;
  readonly threshold: number | ((stack: Stack) => number);
  /** What the threshold counts, such as `percent`. */
  readonly unit: string;
  /** Whether it fires below the threshold. Default: above it. */
  readonly below?: true;
  readonly for: string;
  readonly severity: AlertSeverity;
  /** Whether a stack has what this is about. Default: each that has the alert's component. */
  readonly when?: (stack: Stack) => boolean;
  readonly expr: (query: Query<Stack>, threshold: number) => string;
}

/** Running pods of an app. None is a number too, for Prometheus finds no series then. */
export const running = ({ of }: Query, app: string): string => `(count(${of("up", `job="${app}"`)} == 1) or vector(0))`;

/** A recorded series: 1 for each job of which a pod has ever answered a scrape. */
export const ANSWERED = "kafka_job_answered";
