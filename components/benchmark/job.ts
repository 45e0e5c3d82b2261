/** Command line of the role that measures whether the brokers keep up: `benchmark`. */
import { type Command, InvalidArgumentError, Option } from "commander";
import { COMPRESSIONS, type Compression } from "../../kafka/compressions.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { type RoleContext, time } from "../rollout/job.ts";
import { EXIT } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import { THREAD } from "./job/names.ts";

interface Benchmark extends Common {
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

export function addBenchmarkRole(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, positiveInteger }: Pick<RoleContext, "runAction" | "connected" | "positiveInteger">,
): void {
  role("benchmark", 600_000)
    .description(
      "Write records on a fixed schedule and read them back, on a topic and by a user of its own, both gone afterwards; exit code 0 where the target is met, 2 where it is missed, 3 where this run cannot tell",
    )
    .requiredOption("--like <topic>", "topic whose partitions, copies and settings the benchmark's gets")
    .option("--rate <n>", "records a second", positive, 100)
    .option("--records <n>", "how many; default as many as --duration takes", positiveInteger)
    .option("--duration <duration>", "how long to write", time, 60_000)
    .option("--size <bytes>", "of each record's value", positiveInteger, 1024)
    .option("--threads <n>", "threads that write; as many read", positiveInteger, 1)
    .addOption(new Option("--acks <acks>", "what a record waits for").choices(Object.keys(ACKS)).default("all"))
    .option("--compression <names>", `some of ${COMPRESSIONS.join(",")}, a run each`, compressions, ["none"])
    .option("--target-rate <n>", "records a second that the brokers are to take; default --rate", positive)
    .option("--target-p99 <duration>", "time within which 99 of 100 records are to be written", time)
    .option("--volume-throughput <size>", "what each broker's volume takes a second, such as 125Mi", bytes)
    .action((options: Benchmark) =>
      runAction(options, async (out) => {
        const { benchmark } = await import("./job/benchmark.ts");
        const { rate, duration, acks, targetRate, targetP99, volumeThroughput: throughput } = options;
        const stop = new AbortController();
        process.once("SIGTERM", () => {
          stop.abort();
        });
        const asked = {
          ...options,
          records: options.records ?? Math.max(1, Math.round((rate * duration) / 1_000)),
          acks: ACKS[acks],
          target: { rate: targetRate, p99: targetP99 },
          throughput,
          deadline: Date.now() + options.timeout,
        };
        return connected(options, (cluster, own) => benchmark(cluster, own, asked, stop.signal, out));
      }),
    );
  role(THREAD, 600_000)
    .description("One thread of a benchmark, which starts it itself")
    .action((options: Common) =>
      runAction(options, async () => {
        const { runThread } = await import("./job/thread.ts");
        await runThread();
        return EXIT.ok;
      }),
    );
}

function positive(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("expected a number above 0");
  return value;
}

function bytes(text: string): number {
  const value = quantityBytes(text);
  if (value === undefined) throw new InvalidArgumentError('expected a size such as "125Mi"');
  return value;
}

function compressions(text: string): Compression[] {
  return text.split(",").map((name) => {
    const known = COMPRESSIONS.find((one) => one === name);
    if (known === undefined) throw new InvalidArgumentError(`expected some of ${COMPRESSIONS.join(",")}`);
    return known;
  });
}
