/** What a stack file can take over of another Kafka, wherever that was read. */

import type { SettingsInput } from "../../components/schema.ts";
import type { Acl } from "../../kafka/access/acl.ts";
import type { UserQuotas } from "../../kafka/access/userFile.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";

export interface SourceTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** What is set on the topic itself. */
  readonly config: Readonly<Record<string, string>>;
}

export interface SourceUser {
  readonly name: string;
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
}

/** What is there of brokers and controllers, in the words of a stack file. */
export type SourceNodes = Pick<SettingsInput, "kafka" | "controllers" | "rackAwareness">;

export interface SourceCluster {
  /** Where it was read, in words. */
  readonly from: string;
  readonly mode: SecurityMode;
  readonly brokers: number;
  /** Bytes of a broker's volume; undefined where nobody knows. */
  readonly volumeBytes?: number | undefined;
  /** Default: nothing is known of them. */
  readonly nodes?: SourceNodes;
  /** Properties that somebody has set for all brokers. */
  readonly config: Readonly<Record<string, string>>;
  readonly topics: readonly SourceTopic[];
  readonly users: readonly SourceUser[];
  /** What can't be taken over, and why, a line each. */
  readonly notes: readonly string[];
  /** What is otherwise in the stack, a line each; default nothing. */
  readonly changes?: readonly string[];
}
