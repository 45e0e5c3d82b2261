/**
 * Implements `npm run deploy -- groups`, which shows consumer lag by team, and previews and resets a group's offsets.
 * It does not need the Pulumi engine.
 */

import { type Command, InvalidArgumentError, Option } from "commander";
import type {
  OffsetResetTarget,
  PartitionOffsetReset,
  TopicPartitionSelection,
} from "../../components/groups/job/input.ts";
import type { Settings } from "../../components/settings.ts";
import { alignTableRows, pluralize } from "../../kafka/values/messageText.ts";
import { parseDurationMs } from "../../kafka/values/units.ts";
import {
  applyOffsetReset,
  type ConsumerGroupsAgent,
  createConsumerGroupsAgent,
  listGroupLags,
  OffsetResetRejectedError,
  type OffsetResetRequest,
  planOffsetReset,
  type TeamGroupLag,
} from "../cluster/groups.ts";
import { printStderr } from "./arguments.ts";
import { addClusterFlags, type ClusterFlags, printClusterTarget, resolveStackCluster } from "./clusterFlags.ts";
import { EXIT_REFUSED } from "./exitCodes.ts";

interface Flags extends ClusterFlags {
  readonly team?: string;
  readonly to?: OffsetResetTarget;
  readonly topic?: readonly TopicPartitionSelection[];
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/**
 * The time zone is required, because this machine's zone may differ from the zone of the log that the time was taken
 * from.
 */
const TIMESTAMP_WITH_ZONE = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/;

export function parseResetPosition(text: string, now = Date.now()): OffsetResetTarget {
  if (text === "earliest" || text === "latest") return text;
  if (/^\d{1,15}$/.test(text)) return { offset: Number(text) };
  const [, day] = TIMESTAMP_WITH_ZONE.exec(text) ?? [];
  // The day is checked separately, because Date.parse accepts February 30 as a day in March.
  const isTime = day !== undefined && new Date(day).getUTCDate() === Number(day.slice(-2));
  const time = isTime ? Date.parse(text) : now - (parseDurationMs(text) ?? Number.NaN);
  if (time > now) throw new InvalidArgumentError("Expected a time that has passed; latest skips all records.");
  if (time >= 0) return { time };
  throw new InvalidArgumentError(
    "Expected earliest, latest, an offset, a time with its zone such as 2027-03-31T08:00Z, or how long ago, such as 2h.",
  );
}

export function parseTopicOption(
  text: string,
  before: readonly TopicPartitionSelection[] = [],
): TopicPartitionSelection[] {
  const [, topic, partitions] = /^([\w.-]+)(?::(\d+(?:,\d+)*))?$/.exec(text) ?? [];
  if (topic === undefined) throw new InvalidArgumentError("Expected a topic, or with partitions such as orders:0,3.");
  return [...before, { topic, partitions: partitions?.split(",").map(Number) }];
}

const EXAMPLES = `
Examples:
  groups prod --team shop
  groups prod shop.billing --to 2h --dry-run
  groups prod shop.billing --topic shop.orders:3 --to 41207

Exit codes:
    0  done
    1  any other failure
    2  wrong usage, or not confirmed
    ${EXIT_REFUSED}  the reset is refused, as the group has members; nothing was changed`;

type Confirm = (question: string, flags: Pick<Flags, "yes">) => Promise<void>;

/**
 * Adds the `groups` subcommand.
 * @param confirm throws unless the user answers yes
 */
export function addGroupsCommand(program: Command, confirm: Confirm): void {
  const command = addClusterFlags(program.command("groups"))
    .description("Show the lag of consumer groups by team, or reset the offsets of a group that has no members.")
    .argument("<stack>", "name of the stack")
    .argument("[group]", "show or reset this group alone")
    .addOption(new Option("--team <name>", "show the groups of this team alone").conflicts("to"))
    .option("--to <position>", "reset to earliest, latest, an offset, a time, or so long ago", (text) =>
      parseResetPosition(text),
    )
    .option(
      "--topic <topic[:partitions]>",
      "reset these alone; repeatable; default all that it has read",
      parseTopicOption,
    )
    .option("--dry-run", "show what the reset would do, and change nothing")
    .option("--yes", "don't ask for confirmation")
    .option("--json", "print the result as JSON")
    .addHelpText("after", EXAMPLES)
    .action(async (stack: string, group: string | undefined, flags: Flags) => {
      const { to, topic: topics = [] } = flags;
      if (to !== undefined && group === undefined) command.error("error: --to needs the group to reset");
      if (to === undefined && (flags.topic || flags.dryRun)) command.error("error: --topic and --dry-run go with --to");
      const deployedStack = await resolveStackCluster(stack, flags);
      printClusterTarget(deployedStack.access, deployedStack.settings.namespace.name);
      const agent = createConsumerGroupsAgent(deployedStack);
      if (to === undefined || group === undefined) await printLags(agent, deployedStack.settings, group, flags);
      else await runReset(agent, { group, topics, to }, flags, confirm).catch(handleRejectedReset);
    });
}

function handleRejectedReset(error: unknown): void {
  if (!(error instanceof OffsetResetRejectedError)) throw error;
  printStderr(error.message);
  process.exitCode = EXIT_REFUSED;
}

const print = (text: string) => process.stdout.write(`${text}\n`);

async function printLags(
  agent: ConsumerGroupsAgent,
  settings: Settings,
  group: string | undefined,
  { team, json }: Flags,
) {
  const teams = Object.keys(settings.teams?.items ?? {});
  if (team !== undefined && !teams.includes(team))
    throw new Error(
      `--team: found ${JSON.stringify(team)}, expected a team of the stack: ${teams.join(", ") || "none"}.`,
    );
  const all = await listGroupLags(agent, settings);
  const groups = all.filter((entry) => entry.group === (group ?? entry.group) && entry.team === (team ?? entry.team));
  if (group !== undefined && groups.length === 0) throw new Error(`There is no group ${JSON.stringify(group)}.`);
  print(json ? JSON.stringify(groups, null, 2) : formatGroupLags(groups));
}

async function runReset(
  agent: ConsumerGroupsAgent,
  choice: OffsetResetRequest,
  flags: Flags,
  confirm: Confirm,
): Promise<void> {
  const { group } = choice;
  const partitions = await planOffsetReset(agent, choice);
  (flags.json ? printStderr : print)(formatOffsetReset(group, partitions));
  const commits = !flags.dryRun && partitions.some(({ from, to }) => from !== to);
  if (commits) {
    await confirm(`Reset group ${group} like this?`, flags);
    await applyOffsetReset(agent, group, partitions);
  }
  if (flags.json) print(JSON.stringify({ group, committed: commits, partitions }, null, 2));
  else print(commits ? "The offsets are committed." : "Nothing was changed.");
}

export function formatGroupLags(groups: readonly TeamGroupLag[]): string {
  if (groups.length === 0) return "There is no consumer group.";
  const rows = groups.flatMap(({ team, group, state, members, topics }) => {
    const lags = topics.map(({ topic, lag }) => [topic, String(lag ?? "no leader")]);
    return (lags.length > 0 ? lags : [["-", "-"]]).map((lag) => [team ?? "-", group, state, String(members), ...lag]);
  });
  return alignTableRows([["TEAM", "GROUP", "STATE", "MEMBERS", "TOPIC", "LAG"], ...rows]).join("\n");
}

export function formatOffsetReset(group: string, partitions: readonly PartitionOffsetReset[]): string {
  const rows = partitions.map(({ topic, partition, from, to, readTwice, skipped, lag }) =>
    [topic, partition, from ?? "-", to, readTwice, skipped, lag].map(String),
  );
  const sum = (key: "readTwice" | "skipped") =>
    pluralize(
      partitions.reduce((all, partition) => all + partition[key], 0),
      "record",
    );
  const unread = partitions.filter(({ from }) => from === null).length;
  return [
    ...alignTableRows([["TOPIC", "PARTITION", "OFFSET", "NEW OFFSET", "READ TWICE", "SKIPPED", "NEW LAG"], ...rows]),
    `Group ${group} will read up to ${sum("readTwice")} twice, and skip up to ${sum("skipped")}.`,
    ...(unread > 0 ? [`Not counted: ${pluralize(unread, "partition")} without a committed offset.`] : []),
  ].join("\n");
}
