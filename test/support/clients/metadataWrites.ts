/** Changes metadata once a second, and notes how long the quorum takes to accept it. */
import { setTimeout as sleep } from "node:timers/promises";
import { createKafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeQuorum } from "../../../kafka/client/quorum.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { pollUntil } from "../cluster/kube.ts";
import { setTopicConfig, topicNames, withAdmin } from "./kafkaAdmin.ts";
import type { KafkaTestClient } from "./topicReader.ts";

const TOPIC = "metadata.writes";

export interface MetadataWrites {
  stop(): Promise<{
    readonly count: number;
    /** The duration of the slowest change. `attempts` lists the duration and the error of each attempt at it. */
    readonly longestMs: number;
    readonly attempts: readonly string[];
    readonly errors: readonly string[];
  }>;
}

export async function startMetadataWrites(client: KafkaTestClient): Promise<MetadataWrites> {
  if (!(await topicNames(client)).includes(TOPIC))
    await withAdmin(client, (admin) => admin.createTopics({ topics: [TOPIC], partitions: 1, replicas: 1 }));
  const state = { running: true, count: 0, longestMs: 0, attempts: [] as string[], errors: [] as string[] };
  // The client's own retries are disabled, because they go to the same broker again, which may be stopping.
  // A deleted pod's address does not respond, so the default connect timeout of 5 s would count as the quorum's delay.
  const impatient = { ...client, retries: 0, connectTimeout: 1_000 };
  const write = async () => {
    while (state.running) {
      const begin = Date.now();
      state.count += 1;
      const value = String(1_000_000 + state.count);
      const attempts: string[] = [];
      await pollUntil("a change of metadata is taken", 60, async () => {
        const since = Date.now();
        const failure = await setTopicConfig(impatient, TOPIC, "retention.ms", value).catch(describeError);
        attempts.push(`${Date.now() - since} ms ${failure ?? ""}`.trimEnd());
        if (failure !== undefined) throw new Error(failure);
        return true;
      }).catch((error: unknown) => {
        state.errors.push(String(error instanceof Error ? (error.cause ?? error) : error));
      });
      const took = Date.now() - begin;
      if (took > state.longestMs) Object.assign(state, { longestMs: took, attempts });
      await sleep(1_000);
    }
  };
  const written = write();
  return {
    stop: async () => {
      state.running = false;
      await written;
      return state;
    },
  };
}

/** Returns the node ids of the voters, as reported by the quorum leader. */
export async function readVoterIds(client: KafkaTestClient): Promise<number[]> {
  const voters = (await readQuorum(client))?.currentVoters ?? [];
  return voters.map(({ replicaId }) => replicaId).toSorted((a, b) => a - b);
}

export const readQuorumLeaderId = async (client: KafkaTestClient) => (await readQuorum(client))?.leaderId;

async function readQuorum({ brokers }: KafkaTestClient) {
  const cluster = createKafkaClusterClient({ brokers, security: { protocol: "PLAINTEXT" } });
  try {
    return (await describeQuorum(cluster)).quorum;
  } finally {
    await cluster.close();
  }
}
