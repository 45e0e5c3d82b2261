/** Finds the consumer groups that are furthest behind. */
import { groupExclusionFilter } from "../../components/monitoring/job/groupFilter.ts";
import { fetchGroups, type ObservedConsumerGroup } from "../../components/monitoring/job/observe.ts";
import { VERIFY_CONSUMER_GROUP } from "../../kafka/access/platformUsers.ts";
import { formatTopicPartition } from "../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { fetchAvailableOffsetsAtTime, LATEST_TIMESTAMP, partitionsFromMetadata } from "../../kafka/client/offsets.ts";
import { sum } from "../../kafka/values/lists.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import type { StatusContext } from "./context.ts";
import type { Metadata } from "./partitions.ts";
import type { GroupLag, LagStatus } from "./report.ts";

const LISTED_GROUPS = 5;

/** @param metadata lists only the brokers that respond. The groups and partitions of other brokers are left out. */
export async function readLag(
  client: KafkaClusterClient,
  metadata: Metadata,
  { settings, skip, podOf }: StatusContext,
): Promise<LagStatus> {
  const isExcluded = groupExclusionFilter(settings.monitoring.exporter.groupExclude);
  const isHidden = (group: string): boolean => group === VERIFY_CONSUMER_GROUP || isExcluded(group);
  const lists = await Promise.all(
    metadata.brokers.map((broker) =>
      fetchGroups(client, broker, isHidden).catch(skip(`the consumer groups of ${podOf(broker.nodeId, broker.host)}`)),
    ),
  );
  const listed = lists.flatMap((list) => list ?? []);
  const incomplete = listed.filter(({ isIncomplete }) => isIncomplete).length;
  if (incomplete > 0)
    skip(`the lag of ${pluralize(incomplete, "group")}`)(new Error("The coordinator did not return the offsets."));
  const groups = listed.filter(({ committed }) => committed.length > 0);
  const read = new Set(groups.flatMap(({ committed }) => committed.map(partitionKey)));
  const partitions = partitionsFromMetadata(metadata).filter((partition) => read.has(partitionKey(partition)));
  const ends = await fetchAvailableOffsetsAtTime(client, partitions, LATEST_TIMESTAMP);
  const unknown = partitions.length - ends.size;
  if (unknown > 0) skip(`the lag in ${pluralize(unknown, "partition")}`)(new Error("No leader responds."));
  return rankGroups(groups, new Map([...ends].map(([partition, end]) => [partitionKey(partition), end])));
}

const partitionKey = ({ topic, partition }: { readonly topic: string; readonly partition: number }): string =>
  formatTopicPartition(topic, partition);

function rankGroups(groups: readonly ObservedConsumerGroup[], ends: ReadonlyMap<string, number>): LagStatus {
  const lags = groups.map(({ id, members, committed }): GroupLag => {
    const byTopic = [...Map.groupBy(committed, ({ topic }) => topic)].map(([topic, offsets]) => ({
      topic,
      records: sum(
        offsets.map((entry) => entry.lag ?? Math.max(0, (ends.get(partitionKey(entry)) ?? 0) - entry.offset)),
      ),
    }));
    const [largest] = byTopic.toSorted((a, b) => b.records - a.records);
    return { group: id, records: sum(byTopic.map(({ records }) => records)), topic: largest?.topic ?? "", members };
  });
  const behind = lags.filter(({ records }) => records > 0).sort((a, b) => b.records - a.records);
  return { groups: groups.length, largest: behind.slice(0, LISTED_GROUPS) };
}
