/** Computes the exported metrics from the latest poll and the history of end offsets. */
import { formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import type { EndOffsetHistory } from "./history.ts";
import type { ClusterMetricsSnapshot, ObservedConsumerGroup } from "./observe.ts";
import type { PrometheusMetricFamily, PrometheusSample } from "./textFormat.ts";

/** A group's lag on one topic. */
interface Lag {
  readonly group: string;
  readonly topic: string;
  /** The sum of the committed offsets. */
  offset: number;
  records: number;
  /** The lag in seconds of the partition that is furthest behind. */
  seconds: number;
}

/**
 * Returns the topic and group metrics. Lag is summed per topic instead of per partition, so there is one series for
 * each pair of group and topic.
 */
export function clusterMetricFamilies(
  observation: ClusterMetricsSnapshot,
  history: EndOffsetHistory,
): PrometheusMetricFamily[] {
  const lags = observation.groups.flatMap((group) => groupLags(group, history, observation.at));
  const lagSamples = (value: (lag: Lag) => number) =>
    lags.map((lag): PrometheusSample => [{ consumergroup: lag.group, topic: lag.topic }, value(lag)]);
  const byTopic = (values: ReadonlyMap<string, number>) =>
    [...values].map(([topic, value]): PrometheusSample => [{ topic }, value]);
  return [
    { name: "kafka_brokers", help: "Brokers that are up.", samples: [[{}, observation.brokers]] },
    { name: "kafka_topic_partitions", help: "Partitions of a topic.", samples: byTopic(observation.topics) },
    {
      name: "kafka_log_size",
      help: "Bytes of a topic on disk, all replicas together.",
      samples: byTopic(observation.sizes),
    },
    {
      name: "kafka_consumergroup_lag",
      help: "Records of a topic that a group has not read yet.",
      samples: lagSamples(({ records }) => records),
    },
    {
      name: "kafka_consumergroup_lag_seconds",
      help: "Age of the oldest unread record of a topic, in partitions where the group is more than one record behind. For a record from before the exporter started, this is a lower bound.",
      samples: lagSamples(({ seconds }) => Number(seconds.toFixed(1))),
    },
    {
      name: "kafka_consumergroup_current_offset",
      help: "Committed offsets of a group, all partitions of a topic together.",
      samples: lagSamples(({ offset }) => offset),
    },
    {
      name: "kafka_consumergroup_members",
      help: "Members of a group.",
      samples: observation.groups.flatMap(({ id, members }): PrometheusSample[] =>
        members === undefined ? [] : [[{ consumergroup: id }, members]],
      ),
    },
    {
      name: "kafka_consumergroup_state",
      help: "1 for the state that a group is in.",
      samples: observation.groups.map(({ id, state }): PrometheusSample => [{ consumergroup: id, state }, 1]),
    },
  ];
}

function groupLags({ id, committed }: ObservedConsumerGroup, history: EndOffsetHistory, now: number): Lag[] {
  const lags = new Map<string, Lag>();
  for (const { topic, partition, offset, lag: reportedLag } of committed) {
    const name = formatTopicPartition(topic, partition);
    const end = history.end(name);
    // The topic has been deleted, but its committed offsets still exist.
    if (end === undefined) continue;
    const lag = lags.get(topic) ?? { group: id, topic, offset: 0, records: 0, seconds: 0 };
    lag.offset += offset;
    // The difference can be negative, because a recreated partition may end before the offset that was committed for
    // the old one.
    lag.records += reportedLag ?? Math.max(0, end - offset);
    // A lag of one offset is ignored, because it may be a transaction marker instead of a record.
    if (end > offset + 1) lag.seconds = Math.max(lag.seconds, history.secondsSince(name, offset, now));
    lags.set(topic, lag);
  }
  return [...lags.values()];
}
