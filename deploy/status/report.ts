/** The result of `status`, which `--json` prints unchanged. A field is absent if the stack lacks it or it was not seen. */
import type { Repair } from "../../components/repair/job/report.ts";
import type { CertificateCopy } from "../cluster/clientCertificates/copies.ts";
import type { Pause } from "../pause/configMap.ts";

export type NodeRole = "broker" | "controller" | "zookeeper";

/** Something that needs attention. */
export interface StatusFinding {
  readonly message: string;
  /** The lines with which a failed Job explained its failure. */
  readonly output?: readonly string[];
  /** A line from a log, or a remedy. */
  readonly detail?: string;
  /** A command that shows more, or that fixes the problem. */
  readonly command?: string;
  /** What to do about a pod that is down. */
  readonly remedy?: string;
}

export interface DiskStatus {
  /** The size of the file system. */
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** Judges the space that Kafka could use, so that other files on a large shared disk do not count. */
  readonly level: "ok" | "low" | "full";
}

export interface ContainerExit {
  readonly container: string;
  readonly at: string;
  /** Continues a sentence about the container, such as `ran out of memory`. */
  readonly reason: string;
}

export interface NodeStatus {
  readonly pod: string;
  readonly role: NodeRole;
  /** A broker's id. It is set only in a stack with pools, where the pod's name does not show it. */
  readonly id?: number | undefined;
  /** A broker's key in `kafka.pools`. Brokers of the default pool have none. */
  readonly pool?: string | undefined;
  /** Whether a broker also has the role of a controller. */
  readonly combined?: boolean | undefined;
  readonly ready: boolean;
  /** A word or two, such as `ready`, `pending` or `not responding`. */
  readonly state: string;
  /** Why the node is not ready. The message continues the sentence "The pod is not ready: ". */
  readonly reason?: StatusFinding | undefined;
  readonly zone?: string | undefined;
  readonly restarts?: number | undefined;
  /** The most recent time that a container of the pod stopped and had to be restarted. */
  readonly lastExit?: ContainerExit | undefined;
  readonly createdAt?: string | undefined;
  readonly disk?: DiskStatus | undefined;
  /** The number of partitions that a broker leads. */
  readonly leaders?: number | undefined;
  readonly replicas?: number | undefined;
}

export interface QuorumStatus {
  readonly kind: "kraft" | "zookeeper";
  /** The leader's pod, or null if there is no leader. */
  readonly leader: string | null;
  readonly members: readonly string[];
  /** The members that do not follow the leader. */
  readonly behind: readonly string[];
}

export interface AffectedPartitions {
  readonly count: number;
  readonly topics: readonly string[];
}

export interface PartitionsStatus {
  readonly topics: number;
  readonly total: number;
  /** These include the partitions of `underMinIsr`, but not the offline partitions. */
  readonly underReplicated: AffectedPartitions;
  readonly underMinIsr?: AffectedPartitions | undefined;
  readonly offline: AffectedPartitions;
}

export interface ThrottlingStatus {
  /** The rate to which the disk guard limits each producer, or null if it does not throttle. */
  readonly producerBytesPerSecond: number | null;
  /** The lowest replication throttle of each broker that has one. */
  readonly replication: readonly { readonly pod: string; readonly bytesPerSecond: number }[];
}

export interface GroupLag {
  readonly group: string;
  /** The lag in records, summed over all partitions. */
  readonly records: number;
  /** The topic with the largest share of the lag. */
  readonly topic: string;
  readonly members?: number | undefined;
}

export interface LagStatus {
  /** The number of groups with committed offsets. */
  readonly groups: number;
  /** The groups that are furthest behind, with the largest lag first. */
  readonly largest: readonly GroupLag[];
}

export interface CertificateStatus {
  readonly name: string;
  /** Null if the certificate has not been issued. */
  readonly expiresAt: string | null;
  readonly renewsAt: string | null;
  /** Set if `name` is an existing Secret with a listener's certificate, instead of a Certificate of cert-manager. */
  readonly source?: "secret";
}

export interface BackupStatus {
  readonly kind: "metadata" | "records";
  readonly cronJob: string;
  readonly lastSuccessAt: string | null;
  readonly lastRunFailed: boolean;
  readonly overdue: boolean;
}

export interface ComponentStatus {
  readonly name: string;
  readonly ready: number;
  readonly replicas: number;
}

export interface ChangeStatus extends StatusFinding {
  readonly kind: "restart" | "reassignment" | "job" | "procedure";
}

export interface RepairStatus {
  /**
   * `waiting` means that a deployment has begun and has not finished. `unknown` means that the account cannot read
   * enough to tell.
   */
  readonly state: "on" | "paused" | "waiting" | "suspended" | "unknown";
  /** If the repair waits, when the unfinished deployment began, as an ISO timestamp. */
  readonly waitingSince?: string | undefined;
  /** The most recent repairs, oldest first. */
  readonly recent: readonly Repair[];
}

export interface PendingStatus {
  /** The description for people, in the format of the stack output `pending`. Its first line tells until when the changes wait. */
  readonly lines: readonly string[];
  /** `missed` means that a window has opened and closed since the last deployment, and `none` that the stack file has no windows. */
  readonly window: "ahead" | "open" | "missed" | "none";
  /** The start of the next window, unless a deployment would apply the changes now. */
  readonly nextWindowAt?: string | undefined;
}

export interface UnseenPart {
  readonly what: string;
  readonly reason: string;
}

/**
 * - `running`: a deployment has started and recorded no result, which is also the case if it was killed.
 * - `none`: the stack was never deployed, or was destroyed.
 * - `unknown`: the Pulumi state could not be read.
 */
export type DeploymentProgress = "finished" | "unfinished" | "running" | "none" | "unknown";

export interface PlatformStatus {
  readonly stack: string;
  readonly namespace: string;
  readonly checkedAt: string;
  /** `unknown` means that no problem was found, but Kafka could not be asked or a missing object could not be judged. */
  readonly health: "healthy" | "unhealthy" | "unknown";
  readonly deployment: DeploymentProgress;
  /** The Kafka version of the last deployment. */
  readonly version?: string | undefined;
  readonly security?: string | undefined;
  readonly nodes: readonly NodeStatus[];
  /** There are two quorums during a migration from ZooKeeper to KRaft. */
  readonly quorums: readonly QuorumStatus[];
  readonly partitions?: PartitionsStatus | undefined;
  readonly throttling?: ThrottlingStatus | undefined;
  readonly lag?: LagStatus | undefined;
  readonly certificates: readonly CertificateStatus[];
  /** The Secrets in which applications get their users' certificates. */
  readonly certificateCopies?: readonly CertificateCopy[] | undefined;
  readonly backups: readonly BackupStatus[];
  readonly components: readonly ComponentStatus[];
  readonly changes: readonly ChangeStatus[];
  readonly pause?: Pause | undefined;
  readonly repair?: RepairStatus | undefined;
  /** The changes that wait for a maintenance window. */
  readonly pending?: PendingStatus | undefined;
  /** The reasons why the platform is unhealthy. */
  readonly problems: readonly StatusFinding[];
  readonly warnings: readonly StatusFinding[];
  readonly unseen: readonly UnseenPart[];
}
