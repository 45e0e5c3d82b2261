/** The agent commands that measure whether the brokers reach the throughput target. */
import { InvalidArgumentError, Option } from "commander";
import { COMPRESSION_CODECS, type CompressionCodec } from "../../../kafka/compressions.ts";
import { defineCliCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import { parseDurationFlag, parsePositiveIntegerFlag, parseSizeFlag } from "../../shared/runtime/flags.ts";
import { BENCHMARK_THREAD_COMMAND } from "./names.ts";

interface BenchmarkFlags {
  readonly like: string;
  readonly rate: number;
  readonly records?: number;
  readonly duration: number;
  readonly size: number;
  readonly threads: number;
  readonly acks: "all" | "1" | "0";
  readonly compression: CompressionCodec[];
  readonly targetRate?: number;
  readonly targetP99?: number;
  readonly volumeThroughput?: number;
}
const ACKS = { all: -1, "1": 1, "0": 0 } as const;

export const benchmarkCommand = defineCliCommand<BenchmarkFlags>({
  name: "benchmark",
  description:
    "Write records at a fixed rate and read them back, using a temporary topic and user; exit code 0 if the target is met, 2 if it is missed, 3 if the result is inconclusive",
  timeout: 600_000,
  flags: (command) =>
    command
      .requiredOption("--like <topic>", "topic whose partitions, replication factor and configs are copied")
      .option("--rate <n>", "records per second", parsePositiveNumber, 100)
      .option("--records <n>", "number of records; default enough for --duration", parsePositiveIntegerFlag)
      .option("--duration <duration>", "how long to write", parseDurationFlag, 60_000)
      .option("--size <bytes>", "size of each record's value", parsePositiveIntegerFlag, 1024)
      .option("--threads <n>", "number of producer threads, and of consumer threads", parsePositiveIntegerFlag, 1)
      .addOption(new Option("--acks <acks>", "the producers' acks setting").choices(Object.keys(ACKS)).default("all"))
      .option("--compression <names>", `one run for each of ${COMPRESSION_CODECS.join(",")}`, parseCompressions, [
        "none",
      ])
      .option(
        "--target-rate <n>",
        "records per second that the brokers must accept; default --rate",
        parsePositiveNumber,
      )
      .option("--target-p99 <duration>", "limit for the 99th percentile of the write latency", parseDurationFlag)
      .option(
        "--volume-throughput <size>",
        "throughput per second of each broker's volume, such as 125Mi",
        parseSizeFlag,
      ),
  async run(flags, { deadline, stopped, connected, out }) {
    const { benchmarkCluster } = await import("./benchmark.ts");
    const signal = stopped();
    const request = {
      ...flags,
      records: flags.records ?? Math.max(1, Math.round((flags.rate * flags.duration) / 1_000)),
      acks: ACKS[flags.acks],
      target: { rate: flags.targetRate, p99: flags.targetP99 },
      throughput: flags.volumeThroughput,
      deadline,
    };
    return connected((cluster, clusterOptions) => benchmarkCluster(cluster, clusterOptions, request, signal, out));
  },
});

export const benchmarkThreadCommand = defineCliCommand({
  name: BENCHMARK_THREAD_COMMAND,
  description: "Run one thread of a benchmark; only the benchmark itself starts this command",
  async run() {
    const { runBenchmarkThread } = await import("./thread.ts");
    await runBenchmarkThread();
    return AGENT_EXIT_CODES.ok;
  },
});

function parsePositiveNumber(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("expected a number above 0");
  return value;
}

function parseCompressions(text: string): CompressionCodec[] {
  return text.split(",").map((name) => {
    const known = COMPRESSION_CODECS.find((codec) => codec === name);
    if (known === undefined) throw new InvalidArgumentError(`expected one or more of ${COMPRESSION_CODECS.join(",")}`);
    return known;
  });
}
