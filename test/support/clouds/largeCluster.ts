/** Runs the commands that people use every day against a cluster of any size, on an imitated cloud. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { text } from "node:stream/consumers";
import { largeStackSettings } from "../../../bench/large.ts";
import { openPulumiStack } from "../../../deploy/engine/engine.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { projectPath } from "../paths.ts";
import { CloudStack } from "./cloudStack.ts";
import type { ImitatedCloud } from "./imitatedCloud.ts";
import { runRepairProgram } from "./repair.ts";

export const TOPICS_PER_BROKER = 50;
const SAMPLE_MS = 250;

export interface CommandRun {
  readonly title: string;
  readonly milliseconds: number;
  /** The highest resident memory of the command's processes together. */
  readonly mebibytes: number;
  readonly output: string;
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    // The process has exited.
    return "";
  }
}

function listChildren(pid: number): number[] {
  try {
    const lists = readdirSync(`/proc/${pid}/task`).map((task) => readOrEmpty(`/proc/${pid}/task/${task}/children`));
    return lists.join(" ").split(" ").filter(Boolean).map(Number);
  } catch {
    return [];
  }
}

const residentKibibytes = (pid: number): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readOrEmpty(`/proc/${pid}/status`))?.[1] ?? 0) +
  sum(listChildren(pid).map(residentKibibytes));

/** The control plane's processes are children of this process too, but were started before `work`. */
async function measure(title: string, work: () => Promise<string>): Promise<CommandRun> {
  const earlier = listChildren(process.pid);
  let peak = 0;
  const timer = setInterval(() => {
    const started = listChildren(process.pid).filter((pid) => !earlier.includes(pid));
    peak = Math.max(peak, sum(started.map(residentKibibytes)));
  }, SAMPLE_MS);
  const start = performance.now();
  try {
    const output = await work();
    return { title, output, milliseconds: performance.now() - start, mebibytes: peak / 1024 };
  } finally {
    clearInterval(timer);
  }
}

/** The command reads stack files only from the project's folder. */
async function runCommand({ name, options }: CloudStack, codes: readonly number[], verb: string, ...flags: string[]) {
  const copy = projectPath(`Pulumi.${name}.yaml`);
  copyFileSync(options.configFile, copy);
  try {
    const env = { ...process.env, ...options.env };
    const child = spawn(process.execPath, ["deploy/command.mjs", verb, name, ...flags], { cwd: projectPath(), env });
    child.stdin.end();
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    if (!codes.includes(child.exitCode ?? -1))
      throw new Error(`${verb} ended with ${child.exitCode}:\n${stderr}${stdout}`);
    return stderr + stdout;
  } finally {
    rmSync(copy);
  }
}

/** `status` finds the platform unhealthy, because no broker of an imitated cloud answers. */
const UNHEALTHY = 10;

/** Deploys brokers in three zones, runs each command once, and deletes the stack. */
export async function runCommandsAtSize(cloud: ImitatedCloud, brokers: number): Promise<CommandRun[]> {
  const perZone = Math.ceil(brokers / 3);
  await cloud.imitate("plain", { "zone-a": perZone, "zone-b": perZone, "zone-c": perZone });
  const topics = TOPICS_PER_BROKER * brokers;
  const settings = deepMergeSettings(largeStackSettings(topics, 10), {
    kafka: { replicas: brokers, maxConcurrentRestarts: perZone },
  });
  const stack = await CloudStack.open(cloud, `size-${brokers}`, settings);
  await openPulumiStack(stack.name, stack.options);
  const runs: CommandRun[] = [];
  const run = async (title: string, work: () => Promise<string>) => runs.push(await measure(title, work));
  try {
    await run("`up` of a new cluster", () => runCommand(stack, [0], "up", "--yes"));
    await run("`status`", () => runCommand(stack, [UNHEALTHY], "status"));
    await run("The repair", async () => (await runRepairProgram(cloud, stack.namespace)).log);
    await run("`restart --dry-run`", () => runCommand(stack, [0], "restart", "--dry-run"));
    stack.configure({ topics: { items: { added: { partitions: 3 } } } });
    await run("`up` of one more topic", () => runCommand(stack, [0], "up", "--yes"));
    stack.configure({ kafka: { heap: "900m" } });
    await run("`preview` of a restart", () => runCommand(stack, [0], "preview"));
    return runs;
  } finally {
    await cloud.deleteNamespace("apps");
    await stack.remove();
  }
}
