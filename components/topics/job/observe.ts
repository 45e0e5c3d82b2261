/** What the cluster holds: all topics in one request, and the configs set on those that are declared. */
import { ConfigSources } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { type ClusterState, observeCluster } from "../../rollout/reassign/state.ts";
import type { ActualTopic } from "./plan.ts";

export interface Observation {
  readonly brokers: ClusterState["brokers"];
  /** By name, Kafka's own topics included; `config` is read for declared topics only. */
  readonly topics: ReadonlyMap<string, ActualTopic>;
}

/** Configs by which a topic keeps records or loses them, also where it has them from the brokers. */
const KEEPING = ["cleanup.policy", "retention.bytes"];
const NO_ID = "00000000-0000-0000-0000-000000000000";

/**
 * @param others the only topics to look for beside those that are declared; default all
 * @throws Error with the broker's message where it will not describe a topic
 */
export async function observe(
  cluster: Cluster,
  declared: ReadonlySet<string>,
  others?: readonly string[],
): Promise<Observation> {
  const state = await observeCluster(cluster, others && [...new Set([...declared, ...others])]);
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
      topicId: topicId === NO_ID ? undefined : topicId,
      partitions: partitions + 1,
      replicationFactor: Math.min(replicationFactor, target.length),
      mostReplicas: Math.max(mostReplicas, target.length),
      ...(moving || inSync < Infinity ? { inSync: Math.min(inSync, moving ? isr.length : Infinity) } : {}),
      config: {},
    });
  }
  const known = [...declared].filter((name) => topics.has(name));
  for (const { resourceName, configs } of await describeTopics(cluster, known, null)) {
    const topic = topics.get(resourceName);
    const set = configs.filter((config) => config.configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
    const config = Object.fromEntries(set.map(({ name, value }) => [name, value ?? ""]));
    const defaults = Object.fromEntries(
      configs
        .filter(({ name }) => KEEPING.includes(name) && !(name in config))
        .map(({ name, value }) => [name, value ?? ""]),
    );
    if (topic) topics.set(resourceName, { ...topic, config, defaults });
  }
  return { brokers: state.brokers, topics };
}
