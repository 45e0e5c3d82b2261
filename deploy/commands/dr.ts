/**
 * Implements the `dr` commands, which switch clients from a source cluster to the stack that mirrors it, and back. A pod
 * in the cluster does the work, so this machine does not need access to the brokers or the MirrorMaker workers.
 */
import type { V1PodSpec } from "@kubernetes/client-node";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { UsageError } from "../cli/definition.ts";
import { findIdenticalRunningJob, listCronJobPodSpecs, runOneOffJob, waitForJobResult } from "../cluster/cluster.ts";
import { printStderr } from "./output.ts";
import { type PlatformFlags, resolvePlatform } from "./target/cluster.ts";

interface Flags extends PlatformFlags {
  readonly cluster?: string;
  readonly topics?: string;
  readonly records?: number;
  readonly within?: string;
  readonly undo?: true;
  readonly sourceLost?: true;
  readonly sharedHost?: boolean;
  readonly yes?: true;
  readonly dryRun?: true;
}

/** A switch has a long deadline, because a failback may first have to mirror several days of records. */
const DEADLINE_SECONDS = { "dr-status": 600, "dr-rehearse": 6 * 3600, "dr-switch": 7 * 24 * 3600 } as const;
type DrCommand = keyof typeof DEADLINE_SECONDS;
const FULL_LOG_LINES = 100_000;

/** Returns a function that prints each new line of a growing log once. */
function createLogPrinter(): (log: string) => void {
  let printedLines = 0;
  return (log) => {
    const lines = log === "" ? [] : log.split("\n");
    for (const line of lines.slice(printedLines)) process.stdout.write(`${line}\n`);
    printedLines = Math.max(printedLines, lines.length);
  };
}

async function readDrPodSpec(access: KubeconfigSource, namespace: string, role: DrCommand): Promise<V1PodSpec> {
  const host = role === "dr-switch" ? role : "dr-status";
  const [pod, another] = await listCronJobPodSpecs(access, namespace, host);
  if (pod && !another) return pod;
  throw new Error(
    `Namespace ${namespace} has ${pod ? "several stacks" : "no stack"} with mirrorMaker; expected one with mirrorMaker.enabled and an entry in its clusters: name it by --stack.`,
  );
}

async function runDrCommand(role: DrCommand, args: readonly string[], flags: Flags): Promise<void> {
  const { access, namespace } = await resolvePlatform(flags);
  const { cluster, topics } = flags;
  const pod = await readDrPodSpec(access, namespace, role);
  const [container] = pod.containers;
  const [node = "", program = "", , ...baseArgs] = (container?.command ?? []).filter((word) => word !== "--note");
  const selectionArgs = Object.entries({ cluster, topics }).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key}`, value],
  );
  const sharedHostArgs = flags.sharedHost === false ? ["--no-shared-host"] : [];
  const command = [node, program, role, ...baseArgs, ...selectionArgs, ...sharedHostArgs, ...args];
  if (container) container.command = command;
  const printLog = createLogPrinter();
  const watchOptions = {
    namespace,
    seconds: DEADLINE_SECONDS[role],
    tailLines: FULL_LOG_LINES,
    say: printStderr,
    heard: printLog,
  };
  const name = `kafka-${role}`;
  // Only one switch may run at a time, because one Job would remove the DENY ACLs that the other relies on.
  const job =
    role === "dr-switch"
      ? await findIdenticalRunningJob(access, { namespace, name, command }, () => "changes clients over")
      : undefined;
  if (job !== undefined) printStderr(`Job ${job} does this already; waiting for its end.`);
  const result = await (job === undefined
    ? runOneOffJob(access, { ...watchOptions, name, pod })
    : waitForJobResult(access, { ...watchOptions, job }));
  printLog(result.log);
  process.exitCode = result.succeeded ? 0 : (result.exitCode ?? 1);
}

const withinArgs = ({ within }: Flags): string[] => (within === undefined ? [] : ["--within", within]);

const confirmationArgs = ({ yes, dryRun }: Flags): string[] => (yes && !dryRun ? ["--yes"] : []);

export const runDrStatus = (flags: Flags): Promise<void> => runDrCommand("dr-status", [], flags);

export const runDrCompare = (flags: Flags): Promise<void> =>
  runDrCommand("dr-rehearse", flags.records === undefined ? [] : ["--records", String(flags.records)], flags);

export function runDrSwitchover(flags: Flags): Promise<void> {
  if (flags.undo && flags.sourceLost) throw new UsageError("--undo needs the cluster that --source-lost says is gone.");
  if (flags.sourceLost && flags.topics !== undefined) throw new UsageError("--source-lost applies to all topics.");
  const modeArgs = [flags.undo && "--undo", flags.sourceLost && "--source-lost"].filter((flag) => flag !== undefined);
  return runDrCommand("dr-switch", [...withinArgs(flags), ...modeArgs, ...confirmationArgs(flags)], flags);
}

export const runDrFailover = (flags: Flags): Promise<void> => runDrSwitchover({ ...flags, sourceLost: true });

export const runDrFailback = (flags: Flags): Promise<void> =>
  runDrCommand("dr-switch", ["--back", ...withinArgs(flags), ...confirmationArgs(flags)], flags);
