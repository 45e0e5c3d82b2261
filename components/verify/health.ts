/**
 * What `deploy verify` checks in addition to the checks of a deployment. A deployment never runs these checks, because a full disk or a
 * throttled producer must not fail the deployment that adds room, lowers retention or switches the disk guard off.
 */

/** Travels in the order of the verification Job, so it describes the last deployment and not a stack file that has been edited since. */
export interface HealthExpectations {
  /** A data volume is nearly full when less than this percentage of it is free. */
  readonly minFreePercent: number;
  /** The lowest replication factor of each internal topic, by name. Kafka creates these topics on first use, so they may be missing. */
  readonly internalTopics: Readonly<Record<string, number>>;
  /** Names of the Services through which the brokers are reached. */
  readonly services: readonly string[];
  /** Names of the brokers' data claims. */
  readonly dataClaims: readonly string[];
  /** `kafka.storage.data`. */
  readonly dataSize: string;
}

/** The flag with which `deploy verify` asks the agent for these checks. */
export const HEALTH_FLAG = "--health";
