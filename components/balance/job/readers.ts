/** Who reads what: a consumer group that has members reads each record once, sooner or later. */
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { type ClusterState, partitionName } from "../../rollout/reassign/state.ts";

const GROUPS_PER_REQUEST = 200;

/** By partition, how many groups with members have committed an offset of it. */
export async function readersOf(cluster: Cluster, { brokers }: ClusterState): Promise<Map<string, number>> {
  const readers = new Map<string, number>();
  for (const broker of brokers) {
    const { groups } = await cluster.call(broker, "ListGroups", [], []);
    const active = groups.filter(({ groupState }) => !["Empty", "Dead"].includes(groupState));
    for (const batch of chunks(active, GROUPS_PER_REQUEST)) {
      const asked = batch.map(({ groupId }) => ({ groupId, memberId: null, memberEpoch: -1, topics: null }));
      const answer = await cluster.call(broker, "OffsetFetch", asked, false);
      const read = answer.groups
        .flatMap(({ topics }) => topics)
        .flatMap(({ name, partitions }) => partitions.map(({ partitionIndex }) => partitionName(name, partitionIndex)));
      for (const name of read) readers.set(name, (readers.get(name) ?? 0) + 1);
    }
  }
  return readers;
}
