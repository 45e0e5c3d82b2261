/** Describes the result of requests that change a cluster. */

export interface AdminRequestFailure {
  /**
   * The topic name. For other targets it is `brokers` (the cluster-wide configuration), `features` or `user <name>`.
   */
  readonly topic: string;
  /** The broker's error message, such as `INVALID_CONFIG: Unknown topic config name: foo`. */
  readonly message: string;
}
export interface AdminRequestOutcome {
  readonly failures: readonly AdminRequestFailure[];
  /** Whether something else changed the same topics at the same time, so that the plan must be recomputed. */
  readonly raced: boolean;
}
