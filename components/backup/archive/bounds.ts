/** Partitions of a topic, who leads each, and which of their offsets can be read. */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { check } from "../metadata/groups.ts";

export interface Partition {
  readonly index: number;
  readonly leader: Exclude<Target, string>;
  /** The first offset that is still there, and the one after the last that is committed. */
  readonly start: number;
  readonly end: number;
}
export interface Topic {
  readonly id: string;
  readonly partitions: readonly Partition[];
}

const UNKNOWN_TOPIC = "UNKNOWN_TOPIC_OR_PARTITION";
const [ANY_REPLICA, COMMITTED, ANY_EPOCH] = [-1, 1, -1];
const [EARLIEST, LATEST] = [-2n, -1n];

/**
 * Undefined where there is no such topic.
 * @throws TransientError while a partition has no leader
 */
export async function topicOf(cluster: Cluster, name: string): Promise<Topic | undefined> {
  const { brokers, topics } = await cluster.call("any", "Metadata", [name], false, false);
  const [topic] = topics;
  if (!topic || protocolErrorsCodesById[topic.errorCode] === UNKNOWN_TOPIC) return undefined;
  check(topic.errorCode, `topic ${name}`);
  const partitions = topic.partitions.map(async ({ partitionIndex: index, leaderId }): Promise<Partition> => {
    const what = `${name}/${index}`;
    const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
    if (!leader) throw new TransientError(`${what} has no leader`);
    const offsetAt = async (timestamp: bigint): Promise<number> => {
      const asked = [{ name, partitions: [{ partitionIndex: index, currentLeaderEpoch: ANY_EPOCH, timestamp }] }];
      const answer = await cluster.call(leader, "ListOffsets", ANY_REPLICA, COMMITTED, asked);
      const found = answer.topics[0]?.partitions[0];
      check(found?.errorCode ?? -1, `offsets of ${what}`);
      return Number(found?.offset);
    };
    return { index, leader, start: await offsetAt(EARLIEST), end: await offsetAt(LATEST) };
  });
  return { id: topic.topicId, partitions: await Promise.all(partitions) };
}
