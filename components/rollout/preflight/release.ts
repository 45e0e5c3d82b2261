/**
 * Whether the release that is to run can read the metadata of the cluster. The program compares with what was applied last; an
 * `up` that failed may have raised the metadata version already, and nodes of an older release would not start any more.
 */
import { ConfigSources } from "@platformatic/kafka";
import { askVersions, type Cluster } from "../../../kafka/client/connection.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { featureLevelText, finalisedFeatures, METADATA_VERSION, metadataLevel } from "../../../kafka/features.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { observeCluster } from "../reassign/state.ts";

/** KIP-1030: the first release whose brokers end at their start over a topic that states less. */
const SEGMENTS = { key: "segment.bytes", least: 1_048_576, since: metadataLevel("4.1-IV0") ?? 0 };

/**
 * Why the release cannot run here, or nothing.
 * @param reads newest metadata version that it reads; null asks nobody
 * @throws RangeError for a metadata version that no release has
 */
export async function unreadable(cluster: Cluster, reads: string | null): Promise<string | undefined> {
  if (reads === null) return undefined;
  const newest = finalisedFeatures(reads)[METADATA_VERSION] ?? 0;
  const { finalizedFeatures = [] } = await askVersions(cluster);
  const level = finalizedFeatures.find(({ name }) => name === METADATA_VERSION)?.maxVersionLevel ?? 0;
  if (level <= newest) return level < SEGMENTS.since && newest >= SEGMENTS.since ? smallSegments(cluster) : undefined;
  const found = featureLevelText(METADATA_VERSION, level);
  return `the cluster has finalised metadata version ${found}, and the release that is to run reads none above ${reads}: no node of it would start; keep the newer kafka.version`;
}

async function smallSegments(cluster: Cluster): Promise<string | undefined> {
  const { partitions } = await observeCluster(cluster);
  const topics = await describeTopics(cluster, [...new Set(partitions.map(({ topic }) => topic))], [SEGMENTS.key]);
  const small = topics.filter(({ configs }) =>
    configs.some(
      (one) => one.configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG && Number(one.value) < SEGMENTS.least,
    ),
  );
  if (small.length === 0) return undefined;
  const names = some(small.map(({ resourceName }) => resourceName));
  return `${count(small.length, "topic")} with ${SEGMENTS.key} below ${SEGMENTS.least}: ${names}; no broker of the release that is to run would start: raise it in an \`up\` before, or by kafka-configs where the stack does not name the topic`;
}
