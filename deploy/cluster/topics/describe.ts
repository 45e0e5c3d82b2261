/** Describes a topic by asking the brokers from the user's machine. */
import type { Settings } from "../../../components/settings.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../../kafka/client/connection.ts";
import {
  assertNoKafkaError,
  describeError,
  isTransientError,
  retryUntilDeadline,
} from "../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { withBrokerClient } from "../direct/brokerClient.ts";
import { BrokerDeadlineError, BrokerUnreachableError } from "../direct/errors.ts";
import { readTopicAcls } from "./acls.ts";
import { listReadingGroups } from "./readingGroups.ts";
import { summarizeTopicUsage, type TopicUsage } from "./usage.ts";

export interface TopicPartitionState {
  readonly partition: number;
  /** The id of the leading broker, or null if the partition is offline. */
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
}

export interface TopicDescription extends TopicUsage {
  readonly partitions: readonly TopicPartitionState[];
  /** The effective values of the main configs, and of each config that is set on the topic itself. */
  readonly configs: Readonly<Record<string, string>>;
  /** False if a partition of `__consumer_offsets` is offline, because no broker lists the groups that it stores. */
  readonly allGroupsListed: boolean;
}

export const MAIN_TOPIC_CONFIGS = ["cleanup.policy", "retention.ms", "retention.bytes", "min.insync.replicas"];
/** This is long enough for the controller to fence a broker that has just failed, so that it is no longer asked. */
const TIMEOUT_MS = 30_000;
const OFFSETS_TOPIC = "__consumer_offsets";
const [UNKNOWN_TOPIC, INVALID_TOPIC] = [3, 17];
const DYNAMIC_TOPIC_CONFIG = 1;

/**
 * @param statusCommand the command that the error suggests if the brokers do not answer
 * @throws MissingPermissionError if the account may not connect to the brokers
 */
export async function describeTopic(
  stack: { readonly access: KubeconfigSource; readonly settings: Settings },
  topic: string,
  statusCommand: string,
  connect: typeof withBrokerClient = withBrokerClient,
): Promise<TopicDescription> {
  const start = Date.now();
  const progress = { isConnected: false };
  const read = (client: KafkaClusterClient, signal: AbortSignal): Promise<TopicDescription> => {
    progress.isConnected = true;
    return retryUntilDeadline(`topic ${topic}`, { deadline: start + TIMEOUT_MS, say: () => undefined }, () => {
      signal.throwIfAborted();
      return readTopicDescription(client, topic, stack.settings);
    });
  };
  try {
    return await connect(stack, read, { timeoutMs: TIMEOUT_MS });
  } catch (error) {
    if (!(error instanceof BrokerDeadlineError) && !isTransientError(error)) throw error;
    const seconds = Math.max(1, Math.round((Date.now() - start) / 1000));
    // A missing pod or a failed port-forward is known at once, and says more than a time does.
    const noAnswer =
      error instanceof BrokerUnreachableError ? error.message : `No broker answered within ${seconds} s.`;
    const problem = progress.isConnected
      ? `Not all brokers answered within ${seconds} s (${describeError(error).replace(/\.$/, "")}).`
      : noAnswer;
    throw new Error(`${problem} To see why, run: ${statusCommand}`, { cause: error });
  }
}

async function readTopicDescription(
  client: KafkaClusterClient,
  topic: string,
  settings: Settings,
): Promise<TopicDescription> {
  const metadata = await client.call("any", "Metadata", [...new Set([topic, OFFSETS_TOPIC])], false, false);
  const find = (wanted: string) => metadata.topics.find(({ name }) => name === wanted);
  const found = find(topic);
  if (!found || [UNKNOWN_TOPIC, INVALID_TOPIC].includes(found.errorCode)) throw await unknownTopicError(client, topic);
  assertNoKafkaError(found.errorCode, `topic ${topic}`);
  const [acls, groups, configs] = await Promise.all([
    readTopicAcls(client, topic),
    listReadingGroups(client, topic, metadata),
    readConfigs(client, topic),
  ]);
  return {
    ...summarizeTopicUsage(topic, settings, acls, groups),
    partitions: found.partitions.map(toPartitionState).sort((left, right) => left.partition - right.partition),
    configs,
    allGroupsListed: (find(OFFSETS_TOPIC)?.partitions ?? []).every(({ leaderId }) => leaderId >= 0),
  };
}

type PartitionMetadata = KafkaResponse<"Metadata">["topics"][number]["partitions"][number];

function toPartitionState({
  partitionIndex,
  leaderId,
  replicaNodes,
  isrNodes,
}: PartitionMetadata): TopicPartitionState {
  const leader = leaderId < 0 ? null : leaderId;
  return { partition: partitionIndex, leader, replicas: replicaNodes, inSyncReplicas: isrNodes };
}

async function unknownTopicError(client: KafkaClusterClient, topic: string): Promise<Error> {
  const { topics } = await client.call("any", "Metadata", null, false, false);
  const [similar] = suggestSimilarWords(
    topic,
    topics.flatMap(({ name }) => name ?? []),
  );
  const suggestion = similar === undefined ? "" : ` Did you mean ${JSON.stringify(similar)}?`;
  return new Error(`Topic ${JSON.stringify(topic)} not found.${suggestion}`);
}

async function readConfigs(client: KafkaClusterClient, topic: string): Promise<Record<string, string>> {
  const [described] = await describeTopicConfigs(client, [topic], null);
  const shown = (described?.configs ?? [])
    .filter(({ name, configSource }) => MAIN_TOPIC_CONFIGS.includes(name) || configSource === DYNAMIC_TOPIC_CONFIG)
    .sort((left, right) => left.name.localeCompare(right.name));
  return Object.fromEntries(shown.flatMap(({ name, value }) => (typeof value === "string" ? [[name, value]] : [])));
}
