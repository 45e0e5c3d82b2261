/** Reads all topics of the cluster in one request, and then the configs of the declared topics. */
import { ConfigSources } from "@platformatic/kafka";
import { type ClusterState, readClusterState } from "../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { INHERITED_CONFIGS } from "../losses.ts";
import type { ActualTopic } from "./plan.ts";

export interface ObservedTopics {
  readonly brokers: ClusterState["brokers"];
  /** The topics by name, including Kafka's internal topics. `config` is filled in only for declared topics. */
  readonly topics: ReadonlyMap<string, ActualTopic>;
}

/**
 * These configs decide whether a topic keeps its records, so they are read even if the topic inherits them from the
 * brokers.
 */
const RETENTION_DEFAULT_KEYS = ["cleanup.policy", "retention.bytes"];
const ZERO_TOPIC_ID = "00000000-0000-0000-0000-000000000000";

/**
 * Reads the live brokers and the topics.
 * @param others the topics to read in addition to the declared topics. By default all topics are read.
 * @throws Error with the broker's message if a topic cannot be described
 */
export async function readActualTopics(
  cluster: KafkaClusterClient,
  declared: ReadonlySet<string>,
  others?: readonly string[],
): Promise<ObservedTopics> {
  const state = await readClusterState(cluster, others && [...new Set([...declared, ...others])]);
  const topics = new Map<string, ActualTopic>();
  for (const { topic: name, topicId, target, moving, isr } of state.partitions) {
    const {
      partitions = 0,
      replicationFactor = Infinity,
      mostReplicas = 0,
      inSync = Infinity,
    } = topics.get(name) ?? {};
    topics.set(name, {
      name,
      topicId: topicId === ZERO_TOPIC_ID ? undefined : topicId,
      partitions: partitions + 1,
      replicationFactor: Math.min(replicationFactor, target.length),
      mostReplicas: Math.max(mostReplicas, target.length),
      ...(moving || inSync < Infinity ? { inSync: Math.min(inSync, moving ? isr.length : Infinity) } : {}),
      config: {},
    });
  }
  const known = [...declared].filter((name) => topics.has(name));
  for (const { resourceName, configs } of await describeTopicConfigs(cluster, known, null)) {
    const topic = topics.get(resourceName);
    const set = configs.filter((config) => config.configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
    const config = Object.fromEntries(set.map(({ name, value }) => [name, value ?? ""]));
    const inheritedValues = (keys: readonly string[]): Record<string, string> =>
      Object.fromEntries(
        configs
          .filter(({ name }) => keys.includes(name) && !(name in config))
          .map(({ name, value }) => [name, value ?? ""]),
      );
    const [defaults, inherited] = [
      inheritedValues(RETENTION_DEFAULT_KEYS),
      inheritedValues(Object.keys(INHERITED_CONFIGS)),
    ];
    if (topic) topics.set(resourceName, { ...topic, config, defaults, inherited });
  }
  return { brokers: state.brokers, topics };
}
