#!/usr/bin/env node
/**
 * `npm run dr`: clients change over from another cluster to a stack whose MirrorMaker copies it, and back. The work is done by a pod in the
 * cluster, so that neither brokers nor workers have to be reached from here.
 */
import type { V1PodSpec } from "@kubernetes/client-node";
import { Command } from "commander";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { runOnce, sameRun, scheduledPodsOf, watchRun } from "../cluster/cluster.ts";
import { count, duration, runProgram, say } from "./arguments.ts";
import { announcedPlatform, type PlatformFlags, withPlatformFlags } from "./clusterFlags.ts";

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

/** On the way back a copy of days may have to arrive first. */
const LONGEST = { "dr-status": 600, "dr-rehearse": 6 * 3600, "dr-switch": 7 * 24 * 3600 } as const;
type Role = keyof typeof LONGEST;
const WHOLE_LOG = 100_000;

/** Writes each line once, as it comes. */
function teller(): (log: string) => void {
  let told = 0;
  return (log) => {
    const lines = log === "" ? [] : log.split("\n");
    for (const line of lines.slice(told)) process.stdout.write(`${line}\n`);
    told = Math.max(told, lines.length);
  };
}

async function podOf(access: ClusterAccess, namespace: string, role: Role): Promise<V1PodSpec> {
  const host = role === "dr-switch" ? role : "dr-status";
  const [pod, another] = await scheduledPodsOf(access, namespace, host);
  if (pod && !another) return pod;
  throw new Error(
    `Namespace ${namespace} has ${pod ? "several stacks" : "no stack"} with mirrorMaker; expected one with mirrorMaker.enabled and an entry in its clusters: name it by --stack.`,
  );
}

async function run(role: Role, args: readonly string[], flags: Flags): Promise<void> {
  const { access, namespace } = await announcedPlatform(flags);
  const { cluster, topics } = flags;
  const pod = await podOf(access, namespace, role);
  const [container] = pod.containers;
  const [node = "", program = "", , ...told] = (container?.command ?? []).filter((word) => word !== "--note");
  const named = Object.entries({ cluster, topics }).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key}`, value],
  );
  const byHand = flags.sharedHost === false ? ["--no-shared-host"] : [];
  const command = [node, program, role, ...told, ...named, ...byHand, ...args];
  if (container) container.command = command;
  const heard = teller();
  const about = { namespace, seconds: LONGEST[role], tailLines: WHOLE_LOG, say, heard };
  const name = `kafka-${role}`;
  // Of two at a time, one would remove the DENY ACLs that the other relies on.
  const job =
    role === "dr-switch"
      ? await sameRun(access, { namespace, name, command }, () => "changes clients over")
      : undefined;
  if (job !== undefined) say(`Job ${job} does this already; waiting for its end.`);
  const ended = await (job === undefined
    ? runOnce(access, { ...about, name, pod })
    : watchRun(access, { ...about, job }));
  heard(ended.log);
  process.exitCode = ended.succeeded ? 0 : (ended.exitCode ?? 1);
}

/** The agent gets it as it was typed. */
function within(text: string): string {
  duration(text);
  return text;
}

const program = new Command("dr")
  .description(
    "Switchover, failover and failback between a source cluster and the stack whose MirrorMaker replicates it.",
  )
  .showHelpAfterError()
  .exitOverride();

function verb(name: string, text: string): Command {
  const command = program
    .command(name)
    .description(text)
    .option("--cluster <alias>", "the source cluster, as mirrorMaker.clusters names it; default: the only one")
    .option("--no-shared-host", "clients don't move by externalAccess.sharedHost, as in a migration: skip its steps");
  return withPlatformFlags(command);
}
const TOPICS = ["--topics <patterns>", "only these replicated topics, separated by commas; default: all"] as const;
const WITHIN = [
  "--within <duration>",
  "longest time for which writes are blocked; after it clients stay on their cluster; default: 2m",
] as const;
const withinOf = ({ within }: Flags): string[] => (within === undefined ? [] : ["--within", within]);

verb("status", "Show the replication lag of each topic; exit code 2 unless all are in sync.")
  .option(...TOPICS)
  .action((flags: Flags) => run("dr-status", [], flags));
verb("rehearse", "Compare the records of both clusters, by count, key and checksum; exit code 2 where they differ.")
  .option(...TOPICS)
  .option("--records <n>", "how many of the last records of each partition; default: 10000", count)
  .action((flags: Flags) =>
    run("dr-rehearse", flags.records === undefined ? [] : ["--records", String(flags.records)], flags),
  );
verb("switch", "Switchover: show the steps that move clients to this stack; with --yes, take them.")
  .option(...TOPICS)
  .option(WITHIN[0], WITHIN[1], within)
  .option("--undo", "return clients to the source cluster, as long as nobody has written to this stack")
  .option(
    "--source-lost",
    "failover: the source cluster is lost; continue with the records that are here, and list what is missing",
  )
  .option("--yes", "take the steps; without it nothing is changed")
  .action((flags: Flags) => {
    if (flags.undo && flags.sourceLost) program.error("--undo needs the cluster that --source-lost says is gone");
    if (flags.sourceLost && flags.topics !== undefined) program.error("--source-lost is about all topics");
    const asked = [flags.undo && "--undo", flags.sourceLost && "--source-lost", flags.yes && "--yes"];
    return run("dr-switch", [...withinOf(flags), ...asked.filter((flag) => flag !== undefined)], flags);
  });
verb(
  "back",
  "Failback: show the steps that return clients and new records to the source cluster; with --yes, take them.",
)
  .option("--topics <patterns>", "also replicate these topics, which the source cluster never had")
  .option(WITHIN[0], WITHIN[1], within)
  .option("--yes", "take the steps; without it nothing is changed")
  .action((flags: Flags) => run("dr-switch", ["--back", ...withinOf(flags), ...(flags.yes ? ["--yes"] : [])], flags));

await runProgram(program);
