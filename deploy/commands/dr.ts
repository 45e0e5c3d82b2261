#!/usr/bin/env node
import type { V1PodSpec } from "@kubernetes/client-node";
import { Command } from "commander";
/**
 * Implements `npm run dr`, which switches clients from a source cluster to the stack that mirrors it, and back. A pod
 * in the cluster does the work, so this machine does not need access to the brokers or the MirrorMaker workers.
 */
import { parseDurationFlag } from "../../components/shared/runtime/flags.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { findIdenticalRunningJob, listCronJobPodSpecs, runOneOffJob, waitForJobResult } from "../cluster/cluster.ts";
import { parsePositiveIntOption, printStderr, runCliProgram } from "./arguments.ts";
import { addPlatformFlags, type PlatformFlags, resolveAndPrintTarget } from "./clusterFlags.ts";

interface Flags extends PlatformFlags {
  readonly cluster?: string;
  readonly topics?: string;
  readonly records?: number;
  readonly within?: string;
  readonly undo?: true;
  readonly sourceLost?: true;
  readonly sharedHost?: boolean;
  readonly yes?: true;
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
  const { access, namespace } = await resolveAndPrintTarget(flags);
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

/** Validates a duration but returns the original text, because the agent parses it again. */
function validateDuration(text: string): string {
  parseDurationFlag(text);
  return text;
}

const program = new Command("dr")
  .description(
    "Switchover, failover and failback between a source cluster and the stack whose MirrorMaker replicates it.",
  )
  .showHelpAfterError()
  .exitOverride();

function addSubcommand(name: string, text: string): Command {
  const command = program
    .command(name)
    .description(text)
    .option("--cluster <alias>", "the source cluster, as mirrorMaker.clusters names it; default: the only one")
    .option("--no-shared-host", "clients don't move by externalAccess.sharedHost, as in a migration: skip its steps");
  return addPlatformFlags(command);
}
const TOPICS_OPTION = [
  "--topics <patterns>",
  "only these replicated topics, separated by commas; default: all",
] as const;
const WITHIN_OPTION = [
  "--within <duration>",
  "longest time for which writes are blocked; after it clients stay on their cluster; default: 2m",
] as const;
const withinArgs = ({ within }: Flags): string[] => (within === undefined ? [] : ["--within", within]);

addSubcommand("status", "Show the replication lag of each topic; exit code 2 unless all are in sync.")
  .option(...TOPICS_OPTION)
  .action((flags: Flags) => runDrCommand("dr-status", [], flags));
addSubcommand(
  "rehearse",
  "Compare the records of both clusters, by count, key and checksum; exit code 2 where they differ.",
)
  .option(...TOPICS_OPTION)
  .option("--records <n>", "how many of the last records of each partition; default: 10000", parsePositiveIntOption)
  .action((flags: Flags) =>
    runDrCommand("dr-rehearse", flags.records === undefined ? [] : ["--records", String(flags.records)], flags),
  );
addSubcommand("switch", "Switchover: show the steps that move clients to this stack; with --yes, take them.")
  .option(...TOPICS_OPTION)
  .option(WITHIN_OPTION[0], WITHIN_OPTION[1], validateDuration)
  .option("--undo", "return clients to the source cluster, as long as nobody has written to this stack")
  .option(
    "--source-lost",
    "failover: the source cluster is lost; continue with the records that are here, and list what is missing",
  )
  .option("--yes", "take the steps; without it nothing is changed")
  .action((flags: Flags) => {
    if (flags.undo && flags.sourceLost) program.error("--undo needs the cluster that --source-lost says is gone");
    if (flags.sourceLost && flags.topics !== undefined) program.error("--source-lost is about all topics");
    const modeFlags = [flags.undo && "--undo", flags.sourceLost && "--source-lost", flags.yes && "--yes"];
    return runDrCommand("dr-switch", [...withinArgs(flags), ...modeFlags.filter((flag) => flag !== undefined)], flags);
  });
addSubcommand(
  "back",
  "Failback: show the steps that return clients and new records to the source cluster; with --yes, take them.",
)
  .option("--topics <patterns>", "also replicate these topics, which the source cluster never had")
  .option(WITHIN_OPTION[0], WITHIN_OPTION[1], validateDuration)
  .option("--yes", "take the steps; without it nothing is changed")
  .action((flags: Flags) =>
    runDrCommand("dr-switch", ["--back", ...withinArgs(flags), ...(flags.yes ? ["--yes"] : [])], flags),
  );

await runCliProgram(program);
