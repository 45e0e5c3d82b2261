/**
 * Builds the objects that manage topics and the dynamic broker configuration. Each topic is one ConfigMap key, so a
 * diff shows which topic changes. A Job applies every change, and a CronJob checks for drift. Removing a topic from the
 * list never deletes it from the cluster.
 */

import type * as pulumi from "@pulumi/pulumi";
import { PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import { renderTopicFile, type TopicSpec } from "../../kafka/topicFile.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPodSpec, CLUSTER_ID_ENV } from "../shared/jobs/agentPod.ts";
import { oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import {
  JOB_OVERHEAD_MS,
  type RebalanceSettings,
  reassignmentTimeoutMs,
  throttleBytesPerSecond,
} from "../shared/jobs/rebalance.ts";
import { POLICY_PROBE_LABEL } from "../shared/labels.ts";
import { memoize } from "../shared/memoize.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { ClosedEndpoint } from "../shared/runtime/closedPort.ts";
import { shardConfigMapFiles } from "../shared/shards.ts";
import type { UserVolumeSources } from "../users/objects.ts";
import {
  APPROVALS_CONFIG_MAP,
  APPROVALS_ID_KEY,
  type PlanApprovals,
  renderApprovalFiles,
  USED_APPROVALS_CONFIG_MAP,
} from "./approvals.ts";
import { BROKER_CONFIG_FILE, renderBrokerConfigFile } from "./brokerConfigFile.ts";
import { type ReconcileInput, reconcileCommand } from "./job/index.ts";
import { driftCronJobName } from "./names.ts";

export interface KafkaTopicsArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** The name of the ConfigMap, and the name prefix of the Job and of the `-drift` CronJob. */
  readonly name: string;
  readonly topics: readonly TopicSpec[];
  /** The cluster-wide broker configuration, by Kafka's config keys. */
  readonly brokerConfig: Readonly<Record<string, string>>;
  /** The `metadata.version` to finalise, or null without KRaft. */
  readonly metadataVersion: string | null;
  /** The stack's `cluster.id`. The Jobs refuse to change any other cluster, wherever the kubeconfig points. */
  readonly clusterId: pulumi.Input<string>;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
  /** The users to reconcile as well. Omit it if clients do not authenticate. */
  readonly users?: ReconcileUserArgs | undefined;
  /**
   * If this is set, the Job adds or removes replicas when a topic's replication factor changes. By default it refuses
   * such a change.
   */
  readonly copies?: ReplicationChangeArgs | undefined;
  /** If true, the Job may turn off compaction for a topic. By default it refuses that change. */
  readonly endsCompaction?: boolean;
  /** The only losses of records that the Job may cause. By default it makes every declared change. */
  readonly approvals?: PlanApprovals | undefined;
  readonly drift: {
    /** The cron schedule of the drift check, or null to disable it. */
    readonly schedule: string | null;
    /** `repair` reverts the drift, while `report` only fails the CronJob's Job. */
    readonly action: "repair" | "report";
  };
}

export interface ReconcileUserArgs {
  readonly sources: UserVolumeSources;
  /** A value that changes whenever the users or their passwords change. */
  readonly subject: unknown;
  /** The name prefixes under which only declared users may have ACLs. By default there are none. */
  readonly owned?: readonly string[] | undefined;
  /** An endpoint that the Jobs must not reach before they give the anonymous user access. By default there is none. */
  readonly closed?: ClosedEndpoint | undefined;
  /** The name prefixes whose ACLs are managed elsewhere. By default there are none. */
  readonly kept?: readonly string[];
  /** The endpoint and Secret for testing passwords. Defaults to the endpoint that the agent itself uses. */
  readonly door?: { readonly brokers: string; readonly secret: string } | undefined;
}

export interface ReplicationChangeArgs {
  /** The replication factor of Kafka's internal topics. */
  readonly internal: number;
  /** The replication factor of `__remote_log_metadata`, if the brokers' configuration specifies one. */
  readonly remoteLogMetadata?: number | undefined;
  readonly rebalance: RebalanceSettings;
  /** If false, the Job does not check that the brokers' volumes have enough room. */
  readonly checks: boolean;
  /** The ServiceAccount with which the Job takes over the Lease. By default the Job takes no part in the Lease. */
  readonly leaseAccount?: string | undefined;
}

const TOPICS_DIR = "/etc/kafka-platform/topics";
const BROKER_CONFIG_DIR = "/etc/kafka-platform/brokers";
const USERS_DIR = "/etc/kafka-platform/users";
const PASSWORDS_DIR = "/etc/kafka-platform/passwords";
const SASL_CREDENTIALS_DIR = "/etc/kafka-platform/sasl-login";
const APPROVAL_DIRS = { listed: "/etc/kafka-platform/approvals", used: "/etc/kafka-platform/used-approvals" };
const PLATFORM_USER_NAMES = Object.values(PLATFORM_USERS);
/**
 * The deadline allows for ten partitions per second, and even a slow broker is several times faster. The agent gives up
 * sooner if the brokers make no progress.
 */
const deadlineSeconds = (topics: readonly TopicSpec[]): number =>
  Math.max(900, 300 + Math.ceil(topics.reduce((sum, { partitions }) => sum + partitions, 0) / 10));

export interface TopicJobObjects {
  readonly objects: readonly PlatformObject[];
  /** The names of the ConfigMaps that contain the topic list, with one key per topic. */
  readonly files: readonly string[];
  /** A digest of the topic list and of the Job that applies it. */
  readonly digest: string;
}

/** The objects are built once for the rules and once more for the deployment, from the same topics. */
const toTopicFile = memoize((topic: TopicSpec) => [topic.name, renderTopicFile(topic)] as const);

export function topicsObjects(args: Omit<KafkaTopicsArgs, "namespace" | "clusterId">): TopicJobObjects {
  const { name, labels, users, copies, drift, approvals } = args;
  const shards = shardConfigMapFiles(args.topics.map(toTopicFile));
  const shardSuffix = (index: number) => (index === 0 ? "" : `-${index + 1}`);
  const configMap = (id: string, mapName: string, data: Record<string, string>) =>
    ({ kind: "ConfigMap", id, name: mapName, labels, body: { data } }) as const;
  const files = shards.map((data, index) =>
    configMap(`files${shardSuffix(index)}`, `${name}${shardSuffix(index)}`, data),
  );
  const brokerFile = { [BROKER_CONFIG_FILE]: renderBrokerConfigFile(args.brokerConfig) };
  const brokerConfig = configMap("broker-config", `${name}-brokers`, brokerFile);
  const approvalFiles = (approvals ? renderApprovalFiles(approvals) : []).map((data, index) =>
    configMap(`approvals${shardSuffix(index)}`, `${APPROVALS_CONFIG_MAP}${shardSuffix(index)}`, data),
  );
  const usedApprovals =
    approvals?.id === undefined
      ? []
      : [
          {
            ...configMap("used-approvals", USED_APPROVALS_CONFIG_MAP, { [APPROVALS_ID_KEY]: approvals.id }),
            after: ["reconcile"],
          },
        ];
  const sasl = users?.door;
  const declared: ReconcileInput = {
    topics: TOPICS_DIR,
    brokerConfig: `${BROKER_CONFIG_DIR}/${BROKER_CONFIG_FILE}`,
    metadataVersion: args.metadataVersion ?? undefined,
    users: users && {
      files: USERS_DIR,
      passwords: PASSWORDS_DIR,
      kept: [...PLATFORM_USER_NAMES, ...(users.kept ?? [])],
      owned: users.owned,
      ...(users.closed && { closed: users.closed }),
      saslEndpoint: sasl && { brokers: sasl.brokers, clientConfig: `${SASL_CREDENTIALS_DIR}/client.properties` },
    },
  };
  const reconcileJobSpec = (overrides: Partial<ReconcileInput>, rebalance?: RebalanceSettings) => {
    const mountsApprovals = overrides.approvals !== undefined && approvalFiles.length > 0;
    const leaseAccount = overrides.replication && copies?.leaseAccount;
    const agent = leaseAccount === undefined ? args.agent : { ...args.agent, serviceAccount: leaseAccount };
    const pod = agentPodSpec(agent, {
      ...(leaseAccount !== undefined && { apiToken: true, usesLease: true }),
      ...reconcileCommand.withInput({ ...declared, ...overrides }, rebalance && reassignmentTimeoutMs(rebalance)),
      variables: CLUSTER_ID_ENV,
      brokers: args.brokers,
      inputs: {
        [TOPICS_DIR]: files.map((file) => file.name),
        [BROKER_CONFIG_DIR]: [brokerConfig.name],
        ...(users ? { [USERS_DIR]: users.sources.files } : {}),
        ...(mountsApprovals ? { [APPROVAL_DIRS.listed]: approvalFiles.map((file) => file.name) } : {}),
      },
      laterInputs: mountsApprovals ? { [APPROVAL_DIRS.used]: USED_APPROVALS_CONFIG_MAP } : {},
      secrets: {
        ...(users ? { [PASSWORDS_DIR]: users.sources.passwords } : {}),
        ...(sasl ? { [SASL_CREDENTIALS_DIR]: sasl.secret } : {}),
      },
    });
    return oneShotJobSpec(
      users?.closed ? { ...labels, [POLICY_PROBE_LABEL]: "true" } : labels,
      pod,
      rebalance ? toSecondsRoundedUp(rebalance.timeout + JOB_OVERHEAD_MS) : deadlineSeconds(args.topics),
    );
  };
  // The CronJob never gets these permissions, because it runs unattended.
  const allowed = {
    approvals: approvals && APPROVAL_DIRS,
    endOfCompaction: args.endsCompaction ?? false,
    replication: copies && {
      internal: copies.internal,
      throttle: throttleBytesPerSecond(copies.rebalance),
      room: copies.checks,
      keepFree: copies.rebalance.keepFree,
      remoteLogMetadata: copies.remoteLogMetadata,
    },
  };
  const spec = reconcileJobSpec(allowed, copies?.rebalance);
  const digest = shortDigest({
    shards,
    brokerFile,
    spec,
    users: users?.subject,
    approvals: approvals?.id ?? approvals?.losses,
  });
  const scheduled = drift.action === "report" ? { check: true } : { unattended: true };
  const objects: PlatformObject[] = [
    ...files,
    brokerConfig,
    ...approvalFiles,
    oneShotJobObject({
      id: "reconcile",
      labels,
      name,
      digest,
      spec,
      after: [...files, brokerConfig, ...approvalFiles].map(({ id }) => id),
    }),
    ...usedApprovals,
    ...(drift.schedule === null
      ? []
      : [
          {
            kind: "CronJob" as const,
            id: "drift" as const,
            name: driftCronJobName(name),
            labels,
            body: { spec: cronJobSpec(drift.schedule, reconcileJobSpec(scheduled)) },
            after: ["reconcile"],
          },
        ]),
  ];
  return { objects, files: files.map((file) => file.name), digest };
}
