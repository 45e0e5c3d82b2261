/** The role that measures whether the brokers keep up. */
import { InvalidArgumentError, Option } from "commander";
import { COMPRESSIONS, type Compression } from "../../kafka/compressions.ts";
import { EXIT } from "../shared/runtime/exit.ts";
import { duration, positiveInteger, size } from "../shared/runtime/flags.ts";
import { commandRole } from "../shared/runtime/role.ts";
import { THREAD } from "./job/names.ts";

interface BenchmarkFlags {
  readonly like: string;
  readonly rate: number;
  readonly records?: number;
  readonly duration: number;
  readonly size: number;
  readonly threads: number;
  readonly acks: "all" | "1" | "0";
  readonly compression: Compression[];
  readonly targetRate?: number;
  readonly targetP99?: number;
  readonly volumeThroughput?: number;
}
const ACKS = { all: -1, "1": 1, "0": 0 } as const;

export const benchmarkRole = commandRole<BenchmarkFlags>({
  name: "benchmark",
  description:
    "Write records on a fixed schedule and read them back, on a topic and by a user of its own, both gone afterwards; exit code 0 where the target is met, 2 where it is missed, 3 where this run cannot tell",
  timeout: 600_000,
  flags: (command) =>
    command
      .requiredOption("--like <topic>", "topic whose partitions, replicas and settings the benchmark's gets")
      .option("--rate <n>", "records a second", positive, 100)
      .option("--records <n>", "how many; default as many as --duration takes", positiveInteger)
      .option("--duration <duration>", "how long to write", duration, 60_000)
      .option("--size <bytes>", "of each record's value", positiveInteger, 1024)
      .option("--threads <n>", "threads that write; as many read", positiveInteger, 1)
      .addOption(new Option("--acks <acks>", "what a record waits for").choices(Object.keys(ACKS)).default("all"))
      .option("--compression <names>", `some of ${COMPRESSIONS.join(",")}, a run each`, compressions, ["none"])
      .option("--target-rate <n>", "records a second that the brokers are to take; default --rate", positive)
      .option("--target-p99 <duration>", "time within which 99 of 100 records are to be written", duration)
      .option("--volume-throughput <size>", "what each broker's volume takes a second, such as 125Mi", size),
  async run(flags, { deadline, stopped, connected, out }) {
    const { benchmark } = await import("./job/benchmark.ts");
    const signal = stopped();
    const asked = {
      ...flags,
      records: flags.records ?? Math.max(1, Math.round((flags.rate * flags.duration) / 1_000)),
      acks: ACKS[flags.acks],
      target: { rate: flags.targetRate, p99: flags.targetP99 },
      throughput: flags.volumeThroughput,
      deadline,
    };
    return connected((cluster, own) => benchmark(cluster, own, asked, signal, out));
  },
});

export const threadRole = commandRole({
  name: THREAD,
  description: "One thread of a benchmark, which starts it itself",
  async run() {
    const { runThread } = await import("./job/thread.ts");
    await runThread();
    return EXIT.ok;
  },
});

function positive(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("expected a number above 0");
  return value;
}

function compressions(text: string): Compression[] {
  return text.split(",").map((name) => {
    const known = COMPRESSIONS.find((one) => one === name);
    if (known === undefined) throw new InvalidArgumentError(`expected some of ${COMPRESSIONS.join(",")}`);
    return known;
  });
}
