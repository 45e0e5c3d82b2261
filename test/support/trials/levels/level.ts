/** What a trial needs from the cluster on which it runs. */
import type { ApiClient } from "../../clouds/apiClient.ts";
import type { LiveObject, Snapshot } from "../observations/snapshot.ts";
import type { Project } from "../project.ts";

export interface TopicState {
  readonly id: string;
  /** The effective configs that decide how long records are kept. */
  readonly retentionMs: number;
  readonly retentionBytes: number;
  readonly cleanupPolicy: readonly string[];
  /** Whether the topic has more replicas than `min.insync.replicas`. */
  readonly hasSpareReplica: boolean;
}

export interface KafkaState {
  /** For each user, the logins that work (`login …`) and the ACLs that allow something. */
  readonly access: ReadonlyMap<string, ReadonlySet<string>>;
  readonly topics: ReadonlyMap<string, TopicState>;
}

/** What the clients and the reconcile Job have experienced since the previous observation. */
export interface KafkaEvents {
  /** The number of acknowledged records that are missing, by topic. */
  readonly lostRecords: ReadonlyMap<string, number>;
  /** The lines that a reconcile Job has received as approved losses. */
  readonly approvedLosses: readonly string[];
  readonly topicsBelowMinIsr: readonly string[];
  /** Undefined if there are no clients. */
  readonly canWrite: boolean | undefined;
}

export interface KafkaObservation extends KafkaEvents {
  /** Undefined if Kafka does not respond. */
  readonly state: KafkaState | undefined;
}

export interface Level {
  /** Whether brokers and CronJobs really run. */
  readonly hasContainers: boolean;
  readonly kubeconfig: string;
  readonly api: ApiClient;
  /** How long a user waits for a command, and for the pods to become Ready afterwards. */
  readonly patienceSeconds: { readonly command: number; readonly pods: number };
  isOwnNamespace(name: string): boolean;
  /** Makes the Jobs of a deployment take long enough for a fault to hit them. */
  setSlowJobs(isSlow: boolean): void;
  /** Runs a CronJob now, and waits until the run has ended. */
  runCronJob(cronJob: LiveObject, project: Project): Promise<{ readonly succeeded: boolean; readonly log: string }>;
  observeKafka(snapshot: Snapshot): Promise<KafkaObservation>;
  /** Runs a deployment of the previous release, which needs help on a strict cluster. */
  deployRelease<T>(deploy: () => Promise<T>): Promise<T>;
  close(): Promise<void>;
}
