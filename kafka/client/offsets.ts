/** Offsets of partitions by time, from their leaders: a few requests a broker, however many partitions there are. */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { groupBy } from "../values/lists.ts";
import { chunks } from "./chunks.ts";
import type { Answer, Cluster } from "./connection.ts";
import { checkCode, TransientError } from "./retry.ts";

/** In place of a time: the offset after the last record, and that of the first one. */
export const [LATEST, EARLIEST] = [-1, -2];
const [ANY_REPLICA, ANY_EPOCH] = [-1, -1];
const ISOLATION = { uncommitted: 0, committed: 1 } as const;
/** A search by time reads the index of each partition, and has to end within the request's timeout. */
const PARTITIONS_PER_REQUEST = 2_000;

type Leader = Readonly<Pick<Answer<"Metadata">["brokers"][number], "host" | "port">>;

export interface LedPartition {
  readonly topic: string;
  readonly partition: number;
  /** Undefined while it has none. */
  readonly leader: Leader | undefined;
}

const nameOf = ({ topic, partition }: LedPartition): string => `${topic}/${partition}`;

/** The partitions of each topic in their order. */
export function partitionsIn({ brokers, topics }: Answer<"Metadata">): LedPartition[] {
  const byId = new Map(brokers.map((broker) => [broker.nodeId, broker]));
  return topics.flatMap(({ name, partitions }) =>
    partitions
      .map((one) => ({ topic: name ?? "", partition: one.partitionIndex, leader: byId.get(one.leaderId) }))
      .sort((a, b) => a.partition - b.partition),
  );
}

/** Metadata of those of the topics that exist. */
export async function existingTopics(cluster: Cluster, names: readonly string[]): Promise<Answer<"Metadata">> {
  const metadata = await cluster.call("any", "Metadata", [...names], false, false);
  const topics = metadata.topics.filter(
    ({ errorCode }) => protocolErrorsCodesById[errorCode] !== "UNKNOWN_TOPIC_OR_PARTITION",
  );
  for (const { name, errorCode } of topics) checkCode(errorCode, `topic ${name ?? ""}`);
  return { ...metadata, topics };
}

/** @throws TransientError while it has none */
export function leaderOf(partition: LedPartition): Leader {
  if (!partition.leader) throw new TransientError(`${nameOf(partition)} has no leader`);
  return partition.leader;
}

/**
 * @param time milliseconds since the epoch, {@link LATEST} or {@link EARLIEST}
 * @returns of each partition the first offset at or after it; -1 where no record is that new
 * @throws TransientError where a partition has no leader, or another one by now
 */
export async function offsetsAt<P extends LedPartition>(
  cluster: Cluster,
  partitions: readonly P[],
  time: number,
  isolation: keyof typeof ISOLATION = "uncommitted",
): Promise<Map<P, number>> {
  for (const partition of partitions) leaderOf(partition);
  const answers = await listOffsets(cluster, partitions, time, isolation);
  for (const { asked, errorCode } of answers) checkCode(errorCode, `offsets of ${nameOf(asked)}`);
  const offsets = new Map(answers.map(({ asked, offset }) => [asked, offset]));
  const missing = partitions.find((partition) => !offsets.has(partition));
  if (missing) throw new TransientError(`offsets of ${nameOf(missing)}: its leader gave none`);
  return offsets;
}

/** The same for who goes on without some: a partition is left out where its leader doesn't tell, or no record is that new. */
export async function knownOffsetsAt<P extends LedPartition>(
  cluster: Cluster,
  partitions: readonly P[],
  time: number,
): Promise<Map<P, number>> {
  const answers = await listOffsets(cluster, partitions, time, "uncommitted");
  const known = answers.filter(({ errorCode, offset }) => errorCode === 0 && offset >= 0);
  return new Map(known.map(({ asked, offset }) => [asked, offset]));
}

async function listOffsets<P extends LedPartition>(
  cluster: Cluster,
  partitions: readonly P[],
  time: number,
  isolation: keyof typeof ISOLATION,
) {
  const answers: { asked: P; errorCode: number; offset: number }[] = [];
  const wanted = { currentLeaderEpoch: ANY_EPOCH, timestamp: BigInt(time) };
  const ask = async (led: readonly P[]) => {
    const leader = led[0]?.leader;
    if (!leader) return;
    for (const batch of chunks(led, PARTITIONS_PER_REQUEST)) {
      const request = [...groupBy(batch, ({ topic }) => topic)].map(([name, own]) => ({
        name,
        partitions: own.map(({ partition }) => ({ partitionIndex: partition, ...wanted })),
      }));
      const { topics } = await cluster.call(leader, "ListOffsets", ANY_REPLICA, ISOLATION[isolation], request);
      const byName = new Map(batch.map((one) => [nameOf(one), one]));
      for (const { name, partitions: answered } of topics)
        for (const { partitionIndex, errorCode, offset } of answered) {
          const asked = byName.get(nameOf({ topic: name, partition: partitionIndex, leader }));
          if (asked) answers.push({ asked, errorCode, offset: Number(offset) });
        }
    }
  };
  const byLeader = groupBy(partitions, ({ leader }) => leader && `${leader.host}:${leader.port}`);
  await Promise.all([...byLeader.values()].map(ask));
  return answers;
}
