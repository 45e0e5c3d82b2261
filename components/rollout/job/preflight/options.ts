/** The options of the `preflight` agent command. */
import type { MigrationPhase } from "../../../../kafka/coordination.ts";
import type { RemainingBrokerOptions } from "../reassign/remaining.ts";
import type { ClusterIdentity } from "./clusterIdentity.ts";
import type { ListenerChecks } from "./listeners.ts";

export interface PreflightOptions extends RemainingBrokerOptions, ClusterIdentity {
  readonly brokers: readonly string[];
  /** The host name of the brokers' headless Service. It resolves only if broker pods exist. */
  readonly discovery: string | null;
  /**
   * The host name of the first broker pod beyond the desired count, or one such name for each pool. If a name resolves,
   * brokers are being removed.
   */
  readonly leaving: string | readonly string[] | null;
  /**
   * The host name of the first controller pod beyond the desired count, for a dynamic quorum. If it resolves, voters
   * are being removed.
   */
  readonly leavingVoter?: string | null;
  /** The previous number of brokers for a scale-down, otherwise null. */
  readonly former: number | null;
  /** The ids of the brokers that a scale-down removes. A stack with pools has this instead of `former`. */
  readonly leavingIds?: readonly number[] | undefined;
  /** The target phase of the migration from ZooKeeper to KRaft, or null if the stack has no ZooKeeper. */
  readonly phase: MigrationPhase | null;
  /**
   * The newest metadata version that the target Kafka release supports, or null if the cluster has no metadata version.
   */
  readonly reads: string | null;
  /** The addresses of the ZooKeeper members, or an empty list if there is no ensemble. */
  readonly members: readonly string[];
  /**
   * If false, an unhealthy cluster passes and its problems are only reported. Brokers that are being removed are still
   * drained.
   */
  readonly checks: boolean;
  /** How long to wait for problems to resolve, in milliseconds. */
  readonly wait: number;
  /**
   * How long a broker may be without an address or unresponsive before the preflight stops waiting for it, in
   * milliseconds.
   */
  readonly absence?: number;
  /** How long to wait for any answer when pods exist, in milliseconds. */
  readonly grace: number;
  /** How far a broker's metadata may lag behind the controller, in milliseconds. Defaults to 5 s. */
  readonly lag?: number;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** The fraction of each volume that a scale-down must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  readonly deadline: number;
  /**
   * Set if restart Jobs follow, which check the cluster before each stop. The cluster then has to be healthy only if
   * brokers must be drained. By default it has to be fit for a rolling restart by Kubernetes.
   */
  readonly hasRestartJobs?: boolean | undefined;
  /** The checks of the next listeners, which `checks` does not turn off. By default there are none. */
  readonly listeners?: ListenerChecks | undefined;
  /** Returns one line for each problem with the nodes' images. By default the images are not checked. */
  readonly findImageProblems?: (() => Promise<readonly string[]>) | undefined;
  /** Returns one line for each remaining broker whose pod will not recover, so that the preflight need not wait. */
  readonly findStuckBrokers?: (() => Promise<readonly string[]>) | undefined;
}
