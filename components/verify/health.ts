/**
 * The checks that `verify` runs in addition to the checks of a deployment. A deployment never runs them, because
 * a full disk or a throttled producer must not fail the deployment that adds space, lowers retention or disables the
 * disk guard.
 */

/**
 * These values are stored in the input of the verification Job, so they describe the last deployment rather than a
 * stack file that has been edited since.
 */
export interface HealthCheckExpectations {
  /** A data volume is nearly full when less than this percentage of it is free. */
  readonly minFreePercent: number;
  /** The lowest replication factor of each internal topic, by name. Kafka creates these topics on first use, so they may be missing. */
  readonly internalTopics: Readonly<Record<string, number>>;
  /** The names of the Services through which clients reach the brokers. */
  readonly services: readonly string[];
  /** The names of the brokers' data claims. */
  readonly dataClaims: readonly string[];
  /** The value of `kafka.storage.data`. */
  readonly dataSize: string;
  /** The data claims of all pools, whose sizes replace `dataSize`. Only stacks with pools have this list. */
  readonly volumes?: readonly ExpectedVolume[];
}

export interface ExpectedVolume {
  /** The id of the broker. */
  readonly id: number;
  readonly claim: string;
  readonly size: string;
  /** Where the stack file configures the broker's pool, such as `kafka` or `kafka.pools.a`. */
  readonly path: string;
}

export interface ExpectedClaim {
  readonly name: string;
  readonly size: string;
  /** The setting that declares the size, such as `kafka.storage.data`. */
  readonly setting: string;
}

export function listExpectedClaims({ dataClaims, dataSize, volumes }: HealthCheckExpectations): ExpectedClaim[] {
  const claims = volumes ?? dataClaims.map((claim) => ({ claim, size: dataSize, path: "kafka" }));
  return claims.map(({ claim, size, path }) => ({ name: claim, size, setting: `${path}.storage.data` }));
}

/** The flag with which `verify` asks the agent for these checks. */
export const VERIFY_HEALTH_FLAG = "--health";
