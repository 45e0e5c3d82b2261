/**
 * Checks that the target Kafka release can read the cluster's metadata. The Pulumi program only compares with the
 * previous deployment. A failed deployment may already have raised the metadata version, and nodes of an older release
 * would then no longer start.
 */
import { ConfigSources } from "@platformatic/kafka";
import { readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { fetchApiVersions, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeTopicConfigs } from "../../../../kafka/client/topicConfigs.ts";
import {
  finalisedFeatureLevels,
  formatFeatureLevel,
  METADATA_VERSION_FEATURE,
  metadataVersionLevel,
} from "../../../../kafka/features.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";

/** From this metadata version on, a broker exits at startup if a topic sets a smaller segment size (KIP-1030). */
const SEGMENT_LIMIT = { key: "segment.bytes", least: 1_048_576, since: metadataVersionLevel("4.1-IV0") ?? 0 };

/**
 * Returns the reason why the target release cannot run on this cluster, or undefined if it can.
 * @param maxMetadataVersion the newest metadata version that the release supports, or null to skip the check
 * @throws RangeError if the metadata version is unknown
 */
export async function findReleaseIncompatibility(
  cluster: KafkaClusterClient,
  maxMetadataVersion: string | null,
): Promise<string | undefined> {
  if (maxMetadataVersion === null) return undefined;
  const newest = finalisedFeatureLevels(maxMetadataVersion)[METADATA_VERSION_FEATURE] ?? 0;
  const { finalizedFeatures = [] } = await fetchApiVersions(cluster);
  const level = finalizedFeatures.find(({ name }) => name === METADATA_VERSION_FEATURE)?.maxVersionLevel ?? 0;
  if (level <= newest)
    return level < SEGMENT_LIMIT.since && newest >= SEGMENT_LIMIT.since ? findSmallSegmentTopics(cluster) : undefined;
  const found = formatFeatureLevel(METADATA_VERSION_FEATURE, level);
  return `the cluster has finalised metadata version ${found}, but the requested Kafka release supports at most ${maxMetadataVersion}, so its nodes would not start; keep the newer kafka.version`;
}

async function findSmallSegmentTopics(cluster: KafkaClusterClient): Promise<string | undefined> {
  const { partitions } = await readClusterState(cluster);
  const topics = await describeTopicConfigs(
    cluster,
    [...new Set(partitions.map(({ topic }) => topic))],
    [SEGMENT_LIMIT.key],
  );
  const small = topics.filter(({ configs }) =>
    configs.some(
      (config) =>
        config.configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG && Number(config.value) < SEGMENT_LIMIT.least,
    ),
  );
  if (small.length === 0) return undefined;
  const names = summarizeList(small.map(({ resourceName }) => resourceName));
  return `${pluralize(small.length, "topic")} with ${SEGMENT_LIMIT.key} below ${SEGMENT_LIMIT.least}: ${names}; brokers of the requested Kafka release would not start. Raise the value in a separate deployment first, or with kafka-configs.sh if the stack does not declare the topic`;
}
