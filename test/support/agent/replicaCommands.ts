/** Runs the agent commands that move replicas against an in-memory cluster. */
import { type BalanceReport, rebalanceCluster } from "../../../components/balance/job/balance.ts";
import type { BalanceInput } from "../../../components/balance/job/input.ts";
import { type PostRolloutOptions, runPostRolloutTasks } from "../../../components/rollout/job/settle/settle.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { FakeBrokers } from "../fakes/fakeBrokers.ts";
import { runAgentCommand } from "./runCommand.ts";

export const [MIB, GIB] = [2 ** 20, 2 ** 30];

export const testRetryOptions = (milliseconds = 10_000): RetryOptions => ({
  deadline: Date.now() + milliseconds,
  say: () => undefined,
});

/** Returns the replicas of a topic's partitions, in the form that `fakeBrokers` expects. */
export const topicLayout = (
  topic: string,
  partitions: number,
  replicas: (partition: number) => number[],
): Record<string, number[]> =>
  Object.fromEntries(Array.from({ length: partitions }, (_, at) => [`${topic}-${at}`, replicas(at)]));

export const countReplicasOnBroker = (fake: FakeBrokers, id: number): number =>
  [...fake.partitions.values()].filter(({ replicas }) => replicas.includes(id)).length;

/** Takes a broker down, and moves leadership to a replica that is still in sync. */
export function stopBroker(fake: FakeBrokers, id: number): void {
  fake.up.delete(id);
  for (const partition of fake.partitions.values()) {
    partition.isr = partition.isr.filter((one) => one !== id);
    partition.leader = partition.isr[0] ?? -1;
  }
}

export async function runSettle(fake: FakeBrokers, change: Partial<PostRolloutOptions> = {}) {
  const options = { replicas: fake.up.size, spread: true, throttle: null, deadline: Date.now() + 10_000, ...change };
  const { code, lines, report } = await runAgentCommand((out) => runPostRolloutTasks(fake.cluster, options, out));
  return { code, log: lines.join("\n"), report };
}

export async function runBalanceCommand(fake: FakeBrokers, change: Partial<BalanceInput> = {}) {
  const order: BalanceInput = {
    action: "move",
    replicas: fake.up.size,
    volumeBytes: fake.volume,
    within: 10,
    throttle: 50 * MIB,
    keepFree: 0.1,
    jobs: null,
    nodeSets: [],
    ...change,
  };
  const context = { deadline: Date.now() + 20_000, giveWay: () => Promise.resolve(undefined) };
  const { code, lines, report } = await runAgentCommand((out) => rebalanceCluster(fake.cluster, order, context, out));
  return { code, log: lines.join("\n"), report: report as unknown as BalanceReport };
}
