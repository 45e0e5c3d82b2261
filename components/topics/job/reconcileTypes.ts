/** The input and the report of a reconcile run. */
import type { AdminRequestFailure } from "../../../kafka/client/outcome.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { DesiredAccess } from "../../users/job/changes.ts";
import type { LossApproval } from "../approvals.ts";
import type { ReconcileAction, ReconcilePlan } from "./plan.ts";
import type { UnapprovedLoss } from "./unapproved.ts";

/** The desired topics, broker configuration, metadata version and users. */
export interface DesiredClusterState {
  readonly topics: readonly TopicSpec[];
  /** The cluster-wide broker configuration. If it is undefined, the configuration is left unchanged. */
  readonly brokerConfig: Readonly<Record<string, string>> | undefined;
  /**
   * The `metadata.version` to finalise, together with its features. If it is undefined, features are left unchanged.
   */
  readonly metadataVersion: string | undefined;
  /** The users with their ACLs and quotas. If it is undefined, users are left unchanged. */
  readonly access?: DesiredAccess | undefined;
}

/** The options for a run that may add or remove replicas. */
export interface ReplicationChangeOptions {
  /** The replication factor of Kafka's internal topics. Declared topics specify their own. */
  readonly internal: number;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** Whether to check first that all brokers are up and have room, and that the throttle is high enough. */
  readonly room: boolean;
  /** The fraction of each volume that new replicas must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  /**
   * The replication factor of `__remote_log_metadata`. Defaults to `internal`, or to the factor of a tiered topic if
   * that is higher.
   */
  readonly remoteLogMetadata?: number | undefined;
}

export interface ReconcileOptions {
  readonly brokers: readonly string[];
  /** The stack's `cluster.id`, so that no other cluster is changed. If it is omitted, any cluster is accepted. */
  readonly clusterId?: string | undefined;
  /** If true, nothing is changed, and the exit code reports drift. */
  readonly check: boolean;
  /**
   * True for a scheduled run. It leaves changes that could delete records to a deployment, and reports them as drift in
   * the exit code.
   */
  readonly unattended: boolean;
  /**
   * The only losses of records that the run may cause. A scheduled run or a check has none. For other runs the default
   * is to allow every loss, because rendered manifests have no plan.
   */
  readonly approvals?: readonly LossApproval[] | undefined;
  /** Whether to wait until every broker reports leaders for the new partitions and accepts the new credentials. */
  readonly wait: boolean;
  /** If this is omitted, a change of the replication factor is refused. */
  readonly replication?: ReplicationChangeOptions | undefined;
  /** Whether compaction may be turned off for a topic. Defaults to false. */
  readonly endOfCompaction?: boolean;
  /** The topics to read in addition to the declared topics. By default all topics are read. */
  readonly others?: readonly string[];
  /** The deadline. The full time is granted again whenever the brokers finish part of a long plan. */
  readonly deadline: number;
}

/** The document of `--json`. */
export interface ReconcileReport {
  readonly outcome: "applied" | "unchanged" | "drift" | "refused" | "failed";
  readonly plan: ReconcilePlan;
  /** The changes that the brokers rejected. If the dry run found them, their topics were not changed. */
  readonly failures: readonly AdminRequestFailure[];
  /** The losses of records that had no approval. `plan` does not include them. */
  readonly unapproved?: readonly UnapprovedLoss[];
  /** The actions of `plan` that were not applied, because they depend on a change that was not made. */
  readonly waiting?: readonly ReconcileAction[];
  readonly milliseconds: number;
}
