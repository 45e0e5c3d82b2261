/** Finds the topics that the loss of one zone would take below `min.insync.replicas`. */

import { VERIFY_TOPIC } from "../../../kafka/access/platformUsers.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import type { BrokerZones, ReplicaZoneReport, TopicSample } from "../zoneReport.ts";

const EXAMPLES = 3;

/**
 * @param nodeZones the zones of the brokers' Kubernetes nodes. They take precedence over racks, which may be wrong or
 * missing. If there are none, the racks are used.
 */
export async function readReplicaZones(
  cluster: KafkaClusterClient,
  nodeZones: BrokerZones,
): Promise<ReplicaZoneReport> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const racks: BrokerZones = Object.fromEntries(brokers.flatMap(({ nodeId, rack }) => (rack ? [[nodeId, rack]] : [])));
  const zones = Object.keys(nodeZones).length > 0 ? nodeZones : racks;
  const topics = new Set(Object.values(zones)).size > 1 ? await readTopics(cluster) : [];

  const hasSpare = ({ partitions, minIsr }: TopicReplicas): boolean =>
    partitions.every((replicas) => replicas.length > minIsr);
  const exposed = topics
    .filter(hasSpare)
    .flatMap((topic) => findVitalZones(topic, zones).map((zone) => ({ zone, name: topic.name })));
  const byZone = [...Map.groupBy(exposed, ({ zone }) => zone)];
  return {
    racks,
    topics: topics.length,
    concentrated: Object.fromEntries(byZone.map(([zone, found]) => [zone, sample(found)])),
    withoutSpare: sample(topics.filter((topic) => !hasSpare(topic))),
  };
}

interface TopicReplicas {
  readonly name: string;
  readonly minIsr: number;
  /** The broker ids of each partition. */
  readonly partitions: readonly (readonly number[])[];
}

async function readTopics(cluster: KafkaClusterClient): Promise<TopicReplicas[]> {
  const { topics } = await cluster.call("any", "Metadata", null, false, false);
  const partitionsByTopic = new Map(topics.map(({ name, partitions }) => [name ?? "", partitions]));
  // No application depends on the topic of the verification.
  partitionsByTopic.delete(VERIFY_TOPIC);
  const described = await describeTopicConfigs(cluster, [...partitionsByTopic.keys()], [MIN_ISR_KEY]);
  return described.map(({ resourceName: name, configs }) => ({
    name,
    minIsr: Number(configs[0]?.value ?? 1),
    partitions: (partitionsByTopic.get(name) ?? []).map(({ replicaNodes }) => replicaNodes),
  }));
}

/** Returns the zones without which a partition has too few replicas. A broker whose zone is unknown is in none. */
function findVitalZones({ partitions, minIsr }: TopicReplicas, zones: BrokerZones): string[] {
  const vital = new Set<string>();
  for (const replicas of partitions) {
    for (const [zone, inZone] of Map.groupBy(replicas, (id) => zones[id])) {
      if (zone !== undefined && replicas.length - inZone.length < minIsr) vital.add(zone);
    }
  }
  return [...vital];
}

function sample(topics: readonly { readonly name: string }[]): TopicSample {
  const names = topics.map(({ name }) => name).sort();
  return { count: names.length, examples: names.slice(0, EXAMPLES) };
}
