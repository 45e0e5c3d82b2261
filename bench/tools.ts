/** Helpers that the benchmarks share, for unpacking Kafka, bundling the agent and timing processes. */

import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleAgent } from "../agent/bundle.ts";
import { reconcileCommand } from "../components/topics/job/index.ts";
import { renderTopicFile } from "../kafka/topicFile.ts";
import { defaultKafkaVersion } from "../kafka/versions.ts";
import { buildContainerImages } from "../local/build/images.ts";
import { zookeeperInstallPath } from "../local/build/zookeeper.ts";
import { cacheFolder } from "../local/cache.ts";
import { runHostCommand } from "../local/run.ts";
import { EMBEDDED_IMAGE_NAMES } from "../local/versions.ts";

export const BENCH_KAFKA_VERSION = defaultKafkaVersion("kraft");

/** Broker settings that keep thousands of partitions small on disk, by avoiding preallocation and large indexes. */
export const SMALL_LOG_BROKER_CONFIG = {
  "log.segment.bytes": "1048576",
  "log.index.size.max.bytes": "4096",
  "num.partitions": "1",
  "log.cleaner.enable": "false",
};

/** Runs `work` with a temporary folder, and removes the folder afterwards. */
export async function withTemporaryFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-bench-"));
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Returns the folder of a Kafka installation. It is `$KAFKA_HOME` if that is set, and otherwise Kafka is extracted from
 * the embedded cluster's image.
 * @param folder the folder to extract into
 */
export async function ensureKafkaHome(folder: string, log: (line: string) => void): Promise<string> {
  const configured = process.env["KAFKA_HOME"];
  if (configured !== undefined && configured !== "") return configured;
  return extractKafkaFromImage(folder, BENCH_KAFKA_VERSION, log);
}

/** Extracts a Kafka version from the embedded cluster's image, and returns the installation folder. */
export function extractKafkaFromImage(folder: string, version: string, log: (line: string) => void): Promise<string> {
  return extractFromImage(EMBEDDED_IMAGE_NAMES.kafka(version), "opt/kafka", folder, log);
}

/** Extracts a ZooKeeper version from the embedded cluster's image, and returns the installation folder. */
export function extractZooKeeperFromImage(
  folder: string,
  version: string,
  log: (line: string) => void,
): Promise<string> {
  return extractFromImage(EMBEDDED_IMAGE_NAMES.zookeeper(version), zookeeperInstallPath(version).slice(1), folder, log);
}

async function extractFromImage(
  name: string,
  path: string,
  folder: string,
  log: (line: string) => void,
): Promise<string> {
  const image = (await buildContainerImages(cacheFolder(), log, [name])).find((candidate) => candidate.name === name);
  const layer = image?.layers.at(-1);
  if (layer === undefined) throw new Error(`no image ${name} among those that the embedded cluster builds`);
  mkdirSync(folder, { recursive: true });
  await runHostCommand("tar", ["-xf", join(layer, "layer.tar"), "-C", folder, `./${path}`]);
  return join(folder, path);
}

export interface TimedProcessResult {
  readonly stdout: string;
  readonly milliseconds: number;
}

export interface TimedProcessOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** The exit codes that count as success. Defaults to 0 only. */
  readonly codes?: readonly number[];
}

/**
 * Runs a process until it exits and measures its duration, including startup.
 * @throws Error with the end of the output, if the exit code is unexpected or the process takes longer than ten minutes
 */
export async function runTimedProcess(
  command: string,
  args: readonly string[],
  { codes = [0], ...options }: TimedProcessOptions = {},
): Promise<TimedProcessResult> {
  const start = performance.now();
  const child = spawn(command, args, { ...options, stdio: ["ignore", "pipe", "pipe"], timeout: 600_000 });
  const [stdout, stderr]: [string[], string[]] = [[], []];
  child.stdout.setEncoding("utf8").on("data", (text: string) => stdout.push(text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => stderr.push(text));
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", resolve);
  });
  const milliseconds = performance.now() - start;
  if (code === null || !codes.includes(code)) {
    const outputTail = [...stdout, ...stderr].join("").slice(-2000);
    throw new Error(`${command} ${args.join(" ").slice(0, 200)} ended with ${code ?? "a signal"}:\n${outputTail}`);
  }
  return { stdout: stdout.join(""), milliseconds };
}

/** Runs Java with Kafka's jars and the default flags of Kafka's own tools. */
export async function runKafkaJavaTool(home: string, args: readonly string[]): Promise<TimedProcessResult> {
  return runTimedProcess("java", ["-Xmx256M", "-cp", join(home, "libs", "*"), ...args]);
}

/** Writes the agent bundle, exactly as the program ships it, into a folder and returns the file's path. */
export async function writeAgentBundle(folder: string): Promise<string> {
  const file = join(folder, "agent.mjs");
  writeFileSync(file, (await bundleAgent()).code);
  return file;
}

/** Writes the agent bundle, and returns a function that runs its reconcile command on a folder of topic files. */
export async function createReconcileRunner(
  folder: string,
): Promise<(topics: string, brokers: string) => Promise<TimedProcessResult & { own: number }>> {
  const file = await writeAgentBundle(folder);
  return async (topics, brokers) => {
    const args = [
      file,
      reconcileCommand.name,
      ...reconcileCommand.withInput({ topics }).args,
      "--brokers",
      brokers,
      "--json",
    ];
    const finished = await runTimedProcess(process.execPath, [
      ...args,
      "--termination-log",
      join(folder, "last-words"),
    ]);
    const report = JSON.parse(finished.stdout) as { milliseconds: number };
    return { ...finished, own: report.milliseconds };
  };
}

/** Writes topic files for `<prefix>0 … <prefix><count - 1>`. */
export function writeTopicFiles(folder: string, prefix: string, count: number, partitions: number): string[] {
  if (!existsSync(folder)) mkdirSync(folder, { recursive: true });
  const config = { "min.insync.replicas": "1", "retention.ms": "86400000" };
  return Array.from({ length: count }, (_, number) => {
    const name = `${prefix}${number}`;
    const spec = { name, partitions, replicationFactor: 1, config, state: "present", recreate: false } as const;
    writeFileSync(join(folder, name), renderTopicFile(spec));
    return name;
  });
}
