/**
 * Describes the importable parts of an existing Kafka cluster, whether they were read from brokers, from Strimzi
 * resources or from Helm values.
 */

import type { SettingsInput } from "../../components/schema.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import type { Acl } from "../../kafka/access/acl.ts";
import type { UserQuotas } from "../../kafka/access/userFile.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";

export interface SourceTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** The configs that are set explicitly on the topic. */
  readonly config: Readonly<Record<string, string>>;
}

export interface SourceUser {
  readonly name: string;
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
  /** Present if the user logs in with a certificate. An external certificate is not issued by the source's operator. */
  readonly certificate?: { readonly subject: string; readonly isExternal: boolean };
  /** Present if the source takes the user's password from a Secret that its owner provides. */
  readonly passwordSecret?: { readonly name: string; readonly key: string };
}

/** The source's broker and controller sizes, as stack file settings. */
export type SourceNodeSettings = Pick<SettingsInput, "kafka" | "controllers" | "rackAwareness">;

/** A setting that is left out, with a note, if the stack's rules refuse it. */
export interface OptionalSetting {
  /** The field of the source, as shown in messages. */
  readonly source: string;
  readonly path: readonly string[];
  readonly value: unknown;
  /** Whether the value is appended to the list at the path. */
  readonly isListItem?: boolean;
  /** The differences from the source, which are reported only if the setting is accepted. */
  readonly changes?: readonly string[];
}

/** The section of the stack file that replaces a listener of the source. */
export interface ListenerSection {
  /** The listener's name in broker properties. */
  readonly name: string;
  readonly path: readonly string[];
}

export interface SourceCluster {
  /** A human-readable description of where the cluster was read from. */
  readonly from: string;
  readonly mode: SecurityMode;
  readonly brokers: number;
  /** The size of a broker's volume in bytes, or undefined if it is unknown. */
  readonly volumeBytes?: number | undefined;
  /** Absent if nothing is known about the Kafka nodes. */
  readonly nodes?: SourceNodeSettings;
  /** The properties that are set explicitly on all brokers. */
  readonly config: Readonly<Record<string, string>>;
  /** The settings under `tieredStorage` that do not follow from broker properties. */
  readonly tieredStorage?: JsonObject;
  readonly optionalSettings?: readonly OptionalSetting[];
  /** The listeners for which the source applies `listener.name.*` properties. Defaults to none. */
  readonly listenerSections?: readonly ListenerSection[];
  /** Whether the source was exported from Kubernetes, so that text which looks like a placeholder is the real value. */
  readonly isExport?: boolean;
  readonly topics: readonly SourceTopic[];
  readonly users: readonly SourceUser[];
  /** One line for each item that cannot be imported, with the reason. */
  readonly notes: readonly string[];
  /** One line for each way in which the stack will differ from the source. Defaults to none. */
  readonly changes?: readonly string[];
  /** One line for each decision that the user must make before deploying. Defaults to none. */
  readonly problems?: readonly string[];
  /** One line for each change that the source needs before a migration. Defaults to none. */
  readonly preparations?: readonly string[];
}
