/** What is exported, from one look and what is remembered of earlier ones. */
import { partitionName } from "../../rollout/reassign/state.ts";
import type { EndHistory } from "./history.ts";
import type { GroupState, Observation } from "./observe.ts";
import type { Family, Sample } from "./text.ts";

/** A group's lag on one topic. */
interface Lag {
  readonly group: string;
  readonly topic: string;
  /** Sum of the committed offsets. */
  offset: number;
  records: number;
  /** Of the partition that is furthest behind. */
  seconds: number;
}

/** Per topic, not per partition: as many series as there are pairs of group and topic. */
export function families(seen: Observation, history: EndHistory): Family[] {
  const lags = seen.groups.flatMap((group) => lagsOf(group, history, seen.at));
  const ofLags = (value: (lag: Lag) => number) =>
    lags.map((lag): Sample => [{ consumergroup: lag.group, topic: lag.topic }, value(lag)]);
  const byTopic = (values: ReadonlyMap<string, number>) =>
    [...values].map(([topic, value]): Sample => [{ topic }, value]);
  return [
    { name: "kafka_brokers", help: "Brokers that are up.", samples: [[{}, seen.brokers]] },
    { name: "kafka_topic_partitions", help: "Partitions of a topic.", samples: byTopic(seen.topics) },
    { name: "kafka_log_size", help: "Bytes of a topic on disk, all replicas together.", samples: byTopic(seen.sizes) },
    {
      name: "kafka_consumergroup_lag",
      help: "Records of a topic that a group has not read yet.",
      samples: ofLags(({ records }) => records),
    },
    {
      name: "kafka_consumergroup_lag_seconds",
      help: "Age of the oldest record of a topic that a group has not read yet, where it lacks more than one of a partition; of one from before the exporter's start at least.",
      samples: ofLags(({ seconds }) => Number(seconds.toFixed(1))),
    },
    {
      name: "kafka_consumergroup_current_offset",
      help: "Committed offsets of a group, all partitions of a topic together.",
      samples: ofLags(({ offset }) => offset),
    },
    {
      name: "kafka_consumergroup_members",
      help: "Members of a group.",
      samples: seen.groups.flatMap(({ id, members }): Sample[] =>
        members === undefined ? [] : [[{ consumergroup: id }, members]],
      ),
    },
    {
      name: "kafka_consumergroup_state",
      help: "1 for the state that a group is in.",
      samples: seen.groups.map(({ id, state }): Sample => [{ consumergroup: id, state }, 1]),
    },
  ];
}

function lagsOf({ id, committed }: GroupState, history: EndHistory, now: number): Lag[] {
  const lags = new Map<string, Lag>();
  for (const { topic, partition, offset, lag: counted } of committed) {
    const name = partitionName(topic, partition);
    const end = history.end(name);
    // A topic that is gone, but not yet what was committed of it.
    if (end === undefined) continue;
    const lag = lags.get(topic) ?? { group: id, topic, offset: 0, records: 0, seconds: 0 };
    lag.offset += offset;
    // A partition that was made anew ends before what was committed of the former one.
    lag.records += counted ?? Math.max(0, end - offset);
    // A transaction ends with a mark that takes an offset: one that is left may be no record.
    if (end > offset + 1) lag.seconds = Math.max(lag.seconds, history.secondsSince(name, offset, now));
    lags.set(topic, lag);
  }
  return [...lags.values()];
}
