/** Disk: what retention lets the topics grow to, against the volumes of the brokers, and logs against those that hold them. */

import { logsIn } from "../../../kafka/security/modes.ts";
import { segmentBytesOf, segmentTimeOf } from "../../../kafka/segments.ts";
import { diskNeed } from "../../../kafka/sizing.ts";
import { isTiered } from "../../../kafka/tieredStorage.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { bytes, coordinationSets, presentTopics, type Rule, WARNING } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { mostLogs } from "../../shared/logging.ts";
import { formatPath } from "../../shared/settings/path.ts";

/** Above this the disk alerts go off. */
const USABLE = 0.8;

/** Milliseconds for which the store of tiered topics may be down: brokers delete nothing that they haven't copied. */
const OUTAGE = 6 * 3_600_000;

interface Growth {
  readonly name: string;
  /** Bytes a broker keeps of the topic at the expected rate; infinite without a limit, 0 without a rate. */
  readonly expected: number;
  /** Bytes a broker keeps of the topic when its size limit is reached; infinite without one. */
  readonly bySize: number;
}

/** Growth of every topic that deletes. Compacted topics grow with their keys, which nobody stated. */
function growth(settings: Settings): Growth[] {
  const topics = presentTopics(settings).filter(({ config }) => config["cleanup.policy"]?.includes("delete"));
  const partitions = topics.reduce((all, topic) => all + topic.partitions, 0);
  const { load, retentionBytes, replicas: brokers } = settings.kafka;
  const inherited = retentionBytes === "unlimited" ? -1 : bytes(retentionBytes);
  return topics.map(({ name, partitions: own, replicationFactor, config: topic }) => {
    // Retention deletes whole segments, so each partition holds up to one more.
    const segment = segmentBytesOf(topic, settings.kafka);
    const local = (key: string) => (isTiered({ config: topic }) ? Number(topic[`local.retention.${key}`] ?? -1) : -1);
    // The size limit of a topic that leaves the brokers by time is one of the store.
    const limit =
      local("ms") >= 0 || local("bytes") >= 0 ? local("bytes") : Number(topic["retention.bytes"] ?? inherited);
    const sizeBound = limit < 0 ? undefined : own * (limit + segment);
    const retention = local("ms") >= 0 ? local("ms") + OUTAGE : Number(topic["retention.ms"]);
    // The load is the cluster's; a topic's share of it goes by its partitions.
    const share = {
      messagesPerSecond: ((load?.messagesPerSecond ?? 0) * own) / partitions,
      recordBytes: load?.recordBytes ?? 0,
    };
    // Counted from the last record of a segment, and only closed ones are deleted.
    const open = Math.min(
      segmentTimeOf(topic, settings.kafka),
      (segment * own * 1000) / (share.messagesPerSecond * share.recordBytes),
    );
    const kept = retention < 0 ? retention : retention + open;
    return {
      name,
      expected: diskNeed({ load: share, retention: kept, replicationFactor, brokers, sizeBound }),
      bySize: sizeBound === undefined ? Number.POSITIVE_INFINITY : (sizeBound * replicationFactor) / brokers,
    };
  });
}

export const DISK_RULES: readonly Rule[] = [
  {
    id: "log-volume-too-small",
    severity: WARNING,
    overridable: true,
    summary:
      "A volume for logs has room for all rotated log files of a node: a full volume loses lines, of the audit log too.",
    check: (settings) => {
      const needed = mostLogs(logsIn(settings));
      // Members of a ZooKeeper ensemble have their transactions there.
      const sets = ["kafka" as const, ...coordinationSets(settings).filter((name) => name !== "zookeeper")];
      return sets.flatMap((name) => {
        const { logs } = settings[name].storage;
        if (logs === null || bytes(logs) >= needed) return [];
        return [
          {
            path: `${name}.storage.logs`,
            found: logs,
            expected: `at least ${humanBytes(needed)}`,
            remedy: `set ${name}.storage.logs=${Math.ceil(needed / 2 ** 30)}Gi`,
          },
        ];
      });
    },
  },
  {
    id: "disk-too-small",
    severity: WARNING,
    overridable: true,
    summary: "The expected rate over each topic's retention, with its replicas, fits into 80 % of the data volumes.",
    check: (settings) => {
      const { load, replicas, storage } = settings.kafka;
      if (!load) return [];
      // A topic without any limit is another rule's matter.
      const each = sum(
        growth(settings)
          .map(({ expected }) => expected)
          .filter(Number.isFinite),
      );
      const disk = bytes(storage.data);
      if (each <= disk * USABLE) return [];
      const needed = Math.ceil(each / USABLE / 2 ** 30);
      const rate = `${load.messagesPerSecond} messages/s of ${load.recordBytes} B`;
      return [
        {
          path: "kafka.storage.data",
          found: `${storage.data} a broker for ${humanBytes(each)} (${rate}, kept as each topic says, over ${replicas} brokers)`,
          expected: `the records within ${USABLE * 100} % of the disk`,
          remedy: `set kafka.storage.data=${needed}Gi, shorten retention, or limit it by kafka.retentionBytes`,
        },
      ];
    },
  },
  {
    id: "size-limit-over-disk",
    severity: WARNING,
    overridable: true,
    summary:
      "The size limits of all topics together fit into 80 % of the data volumes: otherwise they protect nothing.",
    check: (settings) => {
      const { storage, retentionBytes } = settings.kafka;
      const limited = growth(settings).filter(({ bySize }) => Number.isFinite(bySize));
      const [largest] = limited.toSorted((a, b) => b.bySize - a.bySize);
      const each = sum(limited.map(({ bySize }) => bySize));
      const most = bytes(storage.data) * USABLE;
      if (largest === undefined || each <= most) return [];
      const ofAll = retentionBytes !== "unlimited";
      const path = ofAll ? "kafka.retentionBytes" : formatPath(["topics", "items", largest.name, "retentionBytes"]);
      const limits = ofAll ? `${retentionBytes} a partition` : `what topics state, most of it for ${largest.name}`;
      return [
        {
          path,
          found: `${limits}, with a segment on top ${humanBytes(each)} a broker`,
          expected: `at most ${humanBytes(most)}, ${USABLE * 100} % of kafka.storage.data`,
          remedy: `lower ${path} or kafka.config["log.segment.bytes"], or raise kafka.storage.data`,
        },
      ];
    },
  },
  {
    id: "disk-under-own-topics",
    severity: WARNING,
    overridable: true,
    summary:
      "The data volumes have room for Kafka's internal topics: __consumer_offsets alone takes a segment for each partition before it is compacted.",
    check: (settings) => {
      const { config, replicas, replicationFactor, storage } = settings.kafka;
      const partitions = Number(config["offsets.topic.num.partitions"] ?? 50);
      const segment = Number(config["offsets.topic.segment.bytes"] ?? 100 * 2 ** 20);
      const needed = (partitions * segment * replicationFactor) / replicas;
      if (bytes(storage.data) >= needed) return [];
      return [
        {
          path: "kafka.storage.data",
          found: `${storage.data} a broker for ${humanBytes(needed)} of __consumer_offsets`,
          expected: "room for these, and for records",
          remedy: `set kafka.storage.data=${Math.ceil(needed / USABLE / 2 ** 30)}Gi`,
        },
      ];
    },
  },
];
