/**
 * Rules that check whether the topics fit on the data volumes, given their retention, and whether log files fit on the
 * log volumes.
 */

import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { usesSasl } from "../../../kafka/security/modes.ts";
import { effectiveSegmentBytes, effectiveSegmentMs } from "../../../kafka/segments.ts";
import { requiredDiskBytes } from "../../../kafka/sizing.ts";
import { isTieredTopic } from "../../../kafka/tieredStorage.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import {
  ALWAYS_WARNING,
  coordinationNodeSets,
  listNonAbsentTopics,
  type SettingsRule,
  sizeInBytes,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { maxLogFileBytes } from "../../shared/logging.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import { poolsBySection } from "./poolAdvice.ts";

/** Remedies suggest no larger volume than 64 TiB, because storage classes rarely offer one. */
const LARGEST_VOLUME_GIB = 64 * 1024;

/** Disk alerts fire above this fraction. */
const USABLE_DISK_FRACTION = 0.8;

/**
 * The outage of the remote store to allow for, because brokers do not delete segments that they have not yet copied.
 */
const REMOTE_OUTAGE_MS = 6 * 3_600_000;

interface TopicDiskUsage {
  readonly name: string;
  /** The topic's bytes per broker at the expected write rate. Infinite without a limit, and 0 without a rate. */
  readonly expected: number;
  /** The topic's bytes per broker at its size limit. Infinite without a limit. */
  readonly bySize: number;
}

/**
 * Estimates the disk usage of topics with the delete policy. Compacted topics are skipped, because their size depends
 * on the unknown number of keys. Each broker gets an equal share, because Kafka places new replicas without regard to
 * the size of its volume.
 */
function topicDiskUsage(settings: Settings): TopicDiskUsage[] {
  const topics = listNonAbsentTopics(settings).filter(({ config }) => config["cleanup.policy"]?.includes("delete"));
  const partitions = topics.reduce((all, topic) => all + topic.partitions, 0);
  const { load, retentionBytes } = settings.kafka;
  const brokers = countBrokers(settings);
  const inherited = retentionBytes === "unlimited" ? -1 : sizeInBytes(retentionBytes);
  return topics.map(({ name, partitions: partitionCount, replicationFactor, config: topic }) => {
    // Retention deletes whole segments, so each partition can hold one extra segment.
    const segment = effectiveSegmentBytes(topic, settings.kafka);
    const local = (key: string) =>
      isTieredTopic({ config: topic }) ? Number(topic[`local.retention.${key}`] ?? -1) : -1;
    // If a topic has local retention, its `retention.bytes` limits the remote store rather than the disk.
    const limit =
      local("ms") >= 0 || local("bytes") >= 0 ? local("bytes") : Number(topic["retention.bytes"] ?? inherited);
    const sizeBound = limit < 0 ? undefined : partitionCount * (limit + segment);
    const retention = local("ms") >= 0 ? local("ms") + REMOTE_OUTAGE_MS : Number(topic["retention.ms"]);
    // The load is specified for the whole cluster, so divide it among the topics by partition count.
    const share = {
      messagesPerSecond: ((load?.messagesPerSecond ?? 0) * partitionCount) / partitions,
      recordBytes: load?.recordBytes ?? 0,
    };
    // Retention counts from a segment's last record, and only closed segments are deleted.
    const activeSegmentMs = Math.min(
      effectiveSegmentMs(topic, settings.kafka),
      (segment * partitionCount * 1000) / (share.messagesPerSecond * share.recordBytes),
    );
    const retainedMs = retention < 0 ? retention : retention + activeSegmentMs;
    return {
      name,
      expected: requiredDiskBytes({ load: share, retention: retainedMs, replicationFactor, brokers, sizeBound }),
      bySize: sizeBound === undefined ? Number.POSITIVE_INFINITY : (sizeBound * replicationFactor) / brokers,
    };
  });
}

export const DISK_RULES: readonly SettingsRule[] = [
  {
    id: "log-volume-too-small",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A log volume should have room for all rotated log files of a Kafka node. If the volume fills up, log lines are lost, including audit log entries.",
    check: (settings) => {
      const needed = maxLogFileBytes(usesSasl(settings));
      // ZooKeeper is excluded, because it uses this volume for its transaction log.
      const controllers = coordinationNodeSets(settings)
        .filter((name) => name !== "zookeeper")
        .map((path) => ({ path, storage: settings[path].storage }));
      return [...poolsBySection(settings, "storage.logs"), ...controllers].flatMap(({ path, storage: { logs } }) => {
        if (logs === null || sizeInBytes(logs) >= needed) return [];
        return [
          {
            path: `${path}.storage.logs`,
            found: logs,
            expected: `at least ${formatBytes(needed)}`,
            remedy: `set ${path}.storage.logs=${Math.ceil(needed / 2 ** 30)}Gi`,
          },
        ];
      });
    },
  },
  {
    id: "disk-too-small",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "At the expected load, all retained records and their replicas should fit into 80% of the data volumes.",
    check: (settings) => {
      const { load } = settings.kafka;
      if (!load) return [];
      // Another rule reports topics without any limit.
      const bytesPerBroker = sum(
        topicDiskUsage(settings)
          .map(({ expected }) => expected)
          .filter(Number.isFinite),
      );
      const needed = Math.ceil(bytesPerBroker / USABLE_DISK_FRACTION / 2 ** 30);
      const rate = `${load.messagesPerSecond} messages/s of ${load.recordBytes} B`;
      return poolsBySection(settings, "storage.data")
        .filter(({ storage }) => bytesPerBroker > sizeInBytes(storage.data) * USABLE_DISK_FRACTION)
        .map(({ path, storage }) => ({
          path: `${path}.storage.data`,
          found: `${storage.data} per broker for ${formatBytes(bytesPerBroker)} of records (${rate}, with each topic's retention, over ${countBrokers(settings)} brokers)`,
          expected: `the records to fit into ${USABLE_DISK_FRACTION * 100} % of the volume`,
          remedy: `${needed <= LARGEST_VOLUME_GIB ? `set ${path}.storage.data=${needed}Gi` : "add brokers"}, shorten retention, or limit the size with kafka.retentionBytes`,
        }));
    },
  },
  {
    id: "size-limit-over-disk",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The size limits of all topics should add up to at most 80% of the data volumes. Otherwise the limits cannot prevent a full disk.",
    check: (settings) => {
      const { retentionBytes } = settings.kafka;
      const [smallest] = poolsBySection(settings, "storage.data").sort(
        (a, b) => sizeInBytes(a.storage.data) - sizeInBytes(b.storage.data),
      );
      if (smallest === undefined) return [];
      const limited = topicDiskUsage(settings).filter(({ bySize }) => Number.isFinite(bySize));
      const [largest] = limited.toSorted((a, b) => b.bySize - a.bySize);
      const bytesPerBroker = sum(limited.map(({ bySize }) => bySize));
      const usableBytes = sizeInBytes(smallest.storage.data) * USABLE_DISK_FRACTION;
      if (largest === undefined || bytesPerBroker <= usableBytes) return [];
      const isClusterLimit = retentionBytes !== "unlimited";
      const path = isClusterLimit
        ? "kafka.retentionBytes"
        : formatSettingPath(["topics", "items", largest.name, "retentionBytes"]);
      const limits = isClusterLimit
        ? `${retentionBytes} a partition`
        : `the topics' own limits, of which ${largest.name} has the largest`;
      return [
        {
          path,
          found: `${limits}, which is ${formatBytes(bytesPerBroker)} per broker with one extra segment per partition`,
          expected: `at most ${formatBytes(usableBytes)}, ${USABLE_DISK_FRACTION * 100} % of ${smallest.path}.storage.data`,
          remedy: `lower ${path} or kafka.config["log.segment.bytes"], or raise ${smallest.path}.storage.data`,
        },
      ];
    },
  },
  {
    id: "disk-under-own-topics",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The data volumes should have room for Kafka's internal topics. For example, `__consumer_offsets` fills one segment per partition before it is compacted.",
    check: (settings) => {
      const { config, replicationFactor } = settings.kafka;
      const partitions = Number(config["offsets.topic.num.partitions"] ?? 50);
      const segment = Number(config["offsets.topic.segment.bytes"] ?? 100 * 2 ** 20);
      const needed = (partitions * segment * replicationFactor) / countBrokers(settings);
      const gibibytes = Math.ceil(needed / USABLE_DISK_FRACTION / 2 ** 30);
      return poolsBySection(settings, "storage.data")
        .filter(({ storage }) => sizeInBytes(storage.data) < needed)
        .map(({ path, storage }) => ({
          path: `${path}.storage.data`,
          found: `${storage.data} per broker, while __consumer_offsets needs ${formatBytes(needed)}`,
          expected: "room for the internal topics and for records",
          remedy:
            gibibytes <= LARGEST_VOLUME_GIB
              ? `set ${path}.storage.data=${gibibytes}Gi`
              : "lower kafka.replicationFactor, or offsets.topic.num.partitions in kafka.config",
        }));
    },
  },
];
