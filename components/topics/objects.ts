/**
 * The topics of a platform, and the configuration that its brokers take while they run: one ConfigMap key a topic, so that
 * a review shows which topic changes, and a Job that brings the brokers in line whenever something does. A CronJob looks for
 * drift. Nothing here deletes a topic: a name that leaves the list is left alone in the cluster.
 */

import type * as pulumi from "@pulumi/pulumi";
import { PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import { renderTopicFile, type TopicSpec } from "../../kafka/topicFile.ts";
import { seconds } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPod, OWN_CLUSTER } from "../shared/jobs/agentPod.ts";
import { jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import { JOB_OVERHEAD_MS, movingTimeout, type Rebalance, throttleOf } from "../shared/jobs/rebalance.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { shardTopics } from "../shared/shards.ts";
import type { UserSources } from "../users/objects.ts";
import { BROKER_CONFIG_FILE, renderBrokerConfig } from "./brokerConfigFile.ts";
import { type ReconcileOrder, reconcileRole } from "./job.ts";

export interface KafkaTopicsArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the Job before its hash, of the ConfigMap, and of the CronJob before `-drift`. */
  readonly name: string;
  readonly topics: readonly TopicSpec[];
  /** Cluster-wide configuration of the brokers, by Kafka's keys. */
  readonly brokerConfig: Readonly<Record<string, string>>;
  /** Level of `metadata.version` to finalise; null without KRaft. */
  readonly metadataVersion: string | null;
  /** `cluster.id` of the stack: Jobs touch no other cluster, wherever a kubeconfig led. */
  readonly clusterId: pulumi.Input<string>;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
  /** Users to bring in line too; default: nobody logs in. */
  readonly users?: AgentUsers | undefined;
  /** Has the Job add and take away replicas where a topic is to have another number of them; default: it refuses that. */
  readonly copies?: AgentCopies | undefined;
  /** Lets the Job end the compaction of topics; default: it refuses that. */
  readonly endsCompaction?: boolean;
  readonly drift: {
    /** Cron schedule; null for no drift check. */
    readonly schedule: string | null;
    /** `repair` puts drifted topics right; `report` only fails the CronJob's Job. */
    readonly action: "repair" | "report";
  };
}

export interface AgentUsers {
  readonly sources: UserSources;
  /** Changes with the users and their passwords. */
  readonly subject: unknown;
  /** How names begin that declared users alone may have rights under. Default none. */
  readonly owned?: readonly string[] | undefined;
  /** How names begin that somebody else gives rights to. Default none. */
  readonly kept?: readonly string[];
  /** Where passwords are tried; default: where the agent itself logs in. */
  readonly door?: { readonly brokers: string; readonly secret: string } | undefined;
}

export interface AgentCopies {
  /** Replication factor of Kafka's internal topics. */
  readonly internal: number;
  /** The replication factor of `__remote_log_metadata`, if the brokers' configuration specifies one. */
  readonly remoteLogMetadata?: number | undefined;
  readonly rebalance: Rebalance;
  /** False takes the brokers' volumes as they are: they are not asked for room. */
  readonly checks: boolean;
}

const INPUTS = "/etc/kafka-platform/topics";
const BROKER_INPUTS = "/etc/kafka-platform/brokers";
const USERS = "/etc/kafka-platform/users";
const PASSWORDS = "/etc/kafka-platform/passwords";
const SASL_LOGIN = "/etc/kafka-platform/sasl-login";
const KEPT = Object.values(PLATFORM_USERS);
/** Ten partitions a second, which a slow broker beats severalfold. The agent gives up sooner where brokers don't get on. */
const deadlineSeconds = (topics: readonly TopicSpec[]): number =>
  Math.max(900, 300 + Math.ceil(topics.reduce((sum, { partitions }) => sum + partitions, 0) / 10));

export interface Topics {
  readonly objects: readonly PlatformObject[];
  /** ConfigMaps that hold the list, one key a topic. */
  readonly files: readonly string[];
  /** Digest of the list and of what applies it. */
  readonly digest: string;
}

export function topicsObjects(args: Omit<KafkaTopicsArgs, "namespace" | "clusterId">): Topics {
  const { name, labels, users, copies, drift } = args;
  const shards = shardTopics(args.topics.map((topic) => [topic.name, renderTopicFile(topic)]));
  const end = (index: number) => (index === 0 ? "" : `-${index + 1}`);
  const configMap = (id: string, of: string, data: Record<string, string>) =>
    ({ kind: "ConfigMap", id, name: of, labels, body: { data } }) as const;
  const files = shards.map((data, index) => configMap(`files${end(index)}`, `${name}${end(index)}`, data));
  const brokerFile = { [BROKER_CONFIG_FILE]: renderBrokerConfig(args.brokerConfig) };
  const brokerConfig = configMap("broker-config", `${name}-brokers`, brokerFile);
  const sasl = users?.door;
  const declared: ReconcileOrder = {
    topics: INPUTS,
    brokerConfig: `${BROKER_INPUTS}/${BROKER_CONFIG_FILE}`,
    metadataVersion: args.metadataVersion ?? undefined,
    users: users && {
      files: USERS,
      passwords: PASSWORDS,
      kept: [...KEPT, ...(users.kept ?? [])],
      owned: users.owned,
      saslEndpoint: sasl && { brokers: sasl.brokers, clientConfig: `${SASL_LOGIN}/client.properties` },
    },
  };
  const specOf = (order: Partial<ReconcileOrder>, rebalance?: Rebalance) => {
    const pod = agentPod(args.agent, {
      ...reconcileRole.order({ ...declared, ...order }, rebalance && movingTimeout(rebalance)),
      variables: OWN_CLUSTER,
      brokers: args.brokers,
      inputs: {
        [INPUTS]: files.map((file) => file.name),
        [BROKER_INPUTS]: [brokerConfig.name],
        ...(users ? { [USERS]: users.sources.files } : {}),
      },
      secrets: {
        ...(users ? { [PASSWORDS]: users.sources.passwords } : {}),
        ...(sasl ? { [SASL_LOGIN]: sasl.secret } : {}),
      },
    });
    return jobSpec(
      labels,
      pod,
      rebalance ? seconds(rebalance.timeout + JOB_OVERHEAD_MS) : deadlineSeconds(args.topics),
    );
  };
  // Never for the CronJob: nobody looks at what it does.
  const allowed = {
    endOfCompaction: args.endsCompaction ?? false,
    replication: copies && {
      internal: copies.internal,
      throttle: throttleOf(copies.rebalance),
      room: copies.checks,
      keepFree: copies.rebalance.keepFree,
      remoteLogMetadata: copies.remoteLogMetadata,
    },
  };
  const spec = specOf(allowed, copies?.rebalance);
  const digest = shortDigest({ shards, brokerFile, spec, users: users?.subject });
  const scheduled = drift.action === "report" ? { check: true } : { unattended: true };
  const objects: PlatformObject[] = [
    ...files,
    brokerConfig,
    jobObject({
      id: "reconcile",
      labels,
      name,
      digest,
      spec,
      after: [...files, brokerConfig].map(({ id }) => id),
    }),
    ...(drift.schedule === null
      ? []
      : [
          {
            kind: "CronJob" as const,
            id: "drift" as const,
            name: `${name}-drift`,
            labels,
            body: { spec: cronJobSpec(drift.schedule, specOf(scheduled)) },
            after: ["reconcile"],
          },
        ]),
  ];
  return { objects, files: files.map((file) => file.name), digest };
}
