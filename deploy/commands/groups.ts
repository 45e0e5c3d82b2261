/** `npm run deploy -- groups`: lag by team, and resets of a group's offsets after saying what they do. Needs no engine. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { PartitionReset, Position, TopicChoice } from "../../components/groups/order.ts";
import type { Settings } from "../../components/settings.ts";
import { durationMs } from "../../kafka/values/units.ts";
import { count } from "../../kafka/values/words.ts";
import {
  applyReset,
  type GroupsAgent,
  groupLags,
  groupsAgent,
  planReset,
  type ResetChoice,
  ResetRefusedError,
  type TeamGroup,
} from "../cluster/groups.ts";
import { say, table } from "./arguments.ts";
import { announce, type ClusterFlags, stackCluster, withClusterFlags } from "./clusterFlags.ts";
import { REFUSED } from "./exitCodes.ts";

interface Flags extends ClusterFlags {
  readonly team?: string;
  readonly to?: Position;
  readonly topic?: readonly TopicChoice[];
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** With its zone: that of this machine need not be the one of the log that somebody has read the time in. */
const TIME = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/;

export function parsePosition(text: string, now = Date.now()): Position {
  if (text === "earliest" || text === "latest") return text;
  if (/^\d{1,15}$/.test(text)) return { offset: Number(text) };
  const [, day] = TIME.exec(text) ?? [];
  // Date.parse takes February 30 for a day in March.
  const isTime = day !== undefined && new Date(day).getUTCDate() === Number(day.slice(-2));
  const time = isTime ? Date.parse(text) : now - (durationMs(text) ?? Number.NaN);
  if (time > now) throw new InvalidArgumentError("Expected a time that has passed; latest skips all records.");
  if (time >= 0) return { time };
  throw new InvalidArgumentError(
    "Expected earliest, latest, an offset, a time with its zone such as 2027-03-31T08:00Z, or how long ago, such as 2h.",
  );
}

export function parseTopic(text: string, before: readonly TopicChoice[] = []): TopicChoice[] {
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
    ${REFUSED}  the reset is refused, as the group has members; nothing was changed`;

type Confirm = (question: string, flags: Pick<Flags, "yes">) => Promise<void>;

/** @param confirm throws unless the answer is yes */
export function addGroupsCommand(program: Command, confirm: Confirm): void {
  const command = withClusterFlags(program.command("groups"))
    .description("Show the lag of consumer groups by team, or reset the offsets of a group that has no members.")
    .argument("<stack>", "name of the stack")
    .argument("[group]", "show or reset this group alone")
    .addOption(new Option("--team <name>", "show the groups of this team alone").conflicts("to"))
    .option("--to <position>", "reset to earliest, latest, an offset, a time, or so long ago", (text) =>
      parsePosition(text),
    )
    .option("--topic <topic[:partitions]>", "reset these alone; repeatable; default all that it has read", parseTopic)
    .option("--dry-run", "show what the reset would do, and change nothing")
    .option("--yes", "don't ask for confirmation")
    .option("--json", "print the result as JSON")
    .addHelpText("after", EXAMPLES)
    .action(async (stack: string, group: string | undefined, flags: Flags) => {
      const { to, topic: topics = [] } = flags;
      if (to !== undefined && group === undefined) command.error("error: --to needs the group to reset");
      if (to === undefined && (flags.topic || flags.dryRun)) command.error("error: --topic and --dry-run go with --to");
      const place = await stackCluster(stack, flags);
      announce(place.access, place.settings.namespace.name);
      const agent = groupsAgent(place);
      if (to === undefined || group === undefined) await show(agent, place.settings, group, flags);
      else await reset(agent, { group, topics, to }, flags, confirm).catch(refused);
    });
}

function refused(error: unknown): void {
  if (!(error instanceof ResetRefusedError)) throw error;
  say(error.message);
  process.exitCode = REFUSED;
}

const print = (text: string) => process.stdout.write(`${text}\n`);

async function show(agent: GroupsAgent, settings: Settings, group: string | undefined, { team, json }: Flags) {
  const teams = Object.keys(settings.teams?.items ?? {});
  if (team !== undefined && !teams.includes(team))
    throw new Error(
      `--team: found ${JSON.stringify(team)}, expected a team of the stack: ${teams.join(", ") || "none"}.`,
    );
  const all = await groupLags(agent, settings);
  const groups = all.filter((one) => one.group === (group ?? one.group) && one.team === (team ?? one.team));
  if (group !== undefined && groups.length === 0) throw new Error(`There is no group ${JSON.stringify(group)}.`);
  print(json ? JSON.stringify(groups, null, 2) : lagText(groups));
}

async function reset(agent: GroupsAgent, choice: ResetChoice, flags: Flags, confirm: Confirm): Promise<void> {
  const { group } = choice;
  const partitions = await planReset(agent, choice);
  (flags.json ? say : print)(resetText(group, partitions));
  const commits = !flags.dryRun && partitions.some(({ from, to }) => from !== to);
  if (commits) {
    await confirm(`Reset group ${group} like this?`, flags);
    await applyReset(agent, group, partitions);
  }
  if (flags.json) print(JSON.stringify({ group, committed: commits, partitions }, null, 2));
  else print(commits ? "The offsets are committed." : "Nothing was changed.");
}

export function lagText(groups: readonly TeamGroup[]): string {
  if (groups.length === 0) return "There is no consumer group.";
  const rows = groups.flatMap(({ team, group, state, members, topics }) => {
    const lags = topics.map(({ topic, lag }) => [topic, String(lag ?? "no leader")]);
    return (lags.length > 0 ? lags : [["-", "-"]]).map((lag) => [team ?? "-", group, state, String(members), ...lag]);
  });
  return table([["TEAM", "GROUP", "STATE", "MEMBERS", "TOPIC", "LAG"], ...rows]).join("\n");
}

export function resetText(group: string, partitions: readonly PartitionReset[]): string {
  const rows = partitions.map(({ topic, partition, from, to, readTwice, skipped, lag }) =>
    [topic, partition, from ?? "-", to, readTwice, skipped, lag].map(String),
  );
  const sum = (key: "readTwice" | "skipped") =>
    count(
      partitions.reduce((all, one) => all + one[key], 0),
      "record",
    );
  const unread = partitions.filter(({ from }) => from === null).length;
  return [
    ...table([["TOPIC", "PARTITION", "OFFSET", "NEW OFFSET", "READ TWICE", "SKIPPED", "NEW LAG"], ...rows]),
    `Group ${group} will read up to ${sum("readTwice")} twice, and skip up to ${sum("skipped")}.`,
    ...(unread > 0 ? [`Not counted: ${count(unread, "partition")} without a committed offset.`] : []),
  ].join("\n");
}
