/** Runs an agent command in this process, against an in-memory cluster. */
import { createReporter } from "../../../components/shared/runtime/reporter.ts";
import type { FakeBrokers } from "../fakes/fakeBrokers.ts";

/** Runs a command, and returns its exit code, its log lines and its JSON report. */
export async function runAgentCommand(role: (out: ReturnType<typeof createReporter>) => Promise<number>) {
  let [stdout, stderr] = ["", ""];
  const out = createReporter(true, {
    out: { write: (text: string) => (stdout += text) },
    err: { write: (text: string) => (stderr += text) },
  });
  const code = await role(out);
  return { code, lines: stderr.trimEnd().split("\n"), report: JSON.parse(stdout) as Record<string, unknown> };
}

/** Returns the replicas of each partition, by `topic-partition`. */
export const replicaLayout = (fake: FakeBrokers) =>
  Object.fromEntries([...fake.partitions].map(([name, { replicas }]) => [name, replicas]));

/** Counts the brokers and topics that still have dynamic configs, such as a throttle. */
export const countLeftoverConfigs = (fake: FakeBrokers) =>
  [...fake.configs.values()].filter((configs) => configs.size > 0).length;
