/** What came of the requests that change a cluster. */

export interface Failure {
  /** Name of the topic; `brokers` for their cluster-wide configuration, `features`, or `user <name>`. */
  readonly topic: string;
  /** The broker's own error, such as `INVALID_CONFIG: Unknown topic config name: foo`. */
  readonly message: string;
}
export interface Outcome {
  readonly failures: readonly Failure[];
  /** Something else changed the same topics at the same time; the plan has to be made again. */
  readonly raced: boolean;
}
