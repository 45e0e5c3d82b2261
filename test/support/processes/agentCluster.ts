/** Real brokers on loopback, and the agent's bundle, which runs against them as it does in a Job. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { bundleAgent } from "../../../agent/bundle.ts";
import { type LocalBrokers, startLocalBrokers } from "../../../bench/brokers.ts";
import { ensureKafkaHome, SMALL_LOG_BROKER_CONFIG } from "../../../bench/tools.ts";
import { withAdmin } from "../clients/kafkaAdmin.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";

export interface AgentRunResult<T> {
  readonly code: number | null;
  /** The agent's log lines. */
  readonly lines: readonly string[];
  readonly report: T;
}

export interface AgentCluster {
  /** The agent's working directory, which is deleted when the cluster is closed. */
  readonly folder: string;
  /** Folder of Kafka's jars. */
  readonly libs: string;
  readonly brokers: LocalBrokers;
  readonly client: KafkaTestClient;
  /** Runs one agent command. The timeout is one minute unless the arguments override it. */
  agent<T>(role: string, ...args: string[]): Promise<AgentRunResult<T>>;
  /**
   * Runs one agent command that the test kills before it finishes.
   * @param begun receives a function that kills the agent
   * @returns the signal that terminated the agent
   */
  killed(begun: (kill: () => void) => void, role: string, ...args: string[]): Promise<NodeJS.Signals | null>;
  /** Creates a topic with the given replicas for each partition. */
  create(topic: string, replicas: readonly (readonly number[])[]): Promise<void>;
  replicasOf(topic: string): Promise<{ readonly replicas: readonly number[]; readonly leader: number }[]>;
  close(): Promise<void>;
}

/**
 * Starts brokers whose internal topics have a replication factor of 1.
 * @param properties additional broker properties
 * @param racks the rack of each broker
 */
export async function startAgentCluster(
  count: number,
  properties: Readonly<Record<string, string>> = {},
  racks: readonly string[] = [],
): Promise<AgentCluster> {
  const folder = mkdtempSync(join(tmpdir(), "agent-cluster-"));
  const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
  const brokers = await startLocalBrokers({
    folder: join(folder, "brokers"),
    libs,
    count,
    racks,
    heap: "256m",
    properties: {
      ...SMALL_LOG_BROKER_CONFIG,
      "offsets.topic.replication.factor": "1",
      "transaction.state.log.replication.factor": "1",
      "transaction.state.log.min.isr": "1",
      ...properties,
    },
  });
  const client = { brokers: brokers.addresses };
  writeFileSync(join(folder, "agent.mjs"), (await bundleAgent()).code);
  const start = (role: string, args: readonly string[]) => {
    const common = ["--json", "--timeout", "60s", "--termination-log", join(folder, "log")];
    return spawn(process.execPath, ["agent.mjs", role, ...common, ...args], {
      cwd: folder,
      env: { KAFKA_BROKERS: brokers.addresses.join(",") },
      stdio: ["ignore", "pipe", "pipe"],
    });
  };
  return {
    folder,
    libs,
    brokers,
    client,
    agent: async <T>(role: string, ...args: string[]): Promise<AgentRunResult<T>> => {
      const child = start(role, args);
      const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
      return { code: child.exitCode, lines: stderr.trimEnd().split("\n"), report: JSON.parse(stdout) as T };
    },
    killed: async (begun, role, ...args) => {
      const child = start(role, args);
      begun(() => {
        child.kill("SIGKILL");
      });
      await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
      return child.signalCode;
    },
    create: async (topic, replicas) => {
      const assignments = replicas.map((ids, partition) => ({ partition, brokers: [...ids] }));
      await withAdmin(client, (admin) =>
        admin.createTopics({ topics: [topic], partitions: -1, replicas: -1, assignments }),
      );
    },
    replicasOf: (topic) =>
      withAdmin(client, async (admin) => {
        const { topics } = await admin.metadata({ topics: [topic], forceUpdate: true });
        return topics.get(topic)?.partitions.map(({ replicas, leader }) => ({ replicas, leader })) ?? [];
      }),
    close: async () => {
      await brokers.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
