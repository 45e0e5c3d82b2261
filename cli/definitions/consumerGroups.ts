/** The commands for consumer groups, and the parsers of their options. */
import { Argument, InvalidArgumentError, Option } from "commander";
import type { OffsetResetTarget, TopicPartitionSelection } from "../../components/groups/job/input.ts";
import { parseDurationMs } from "../../kafka/values/units.ts";
import type { CommandDefinition, CommandGroup } from "../parser/definition.ts";
import { CLUSTER_OPTIONS, CONFIRMATION_OPTIONS, JSON_OPTION } from "../parser/options.ts";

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

export const TEAM_OPTION = new Option("--team <name>", "show only the groups of this team").conflicts("to");

export const createResetPositionOption = (): Option =>
  new Option(
    "--to <position>",
    "the new position: earliest, latest, an offset, a time with its zone, or an age such as 2h",
  ).argParser((text) => parseResetPosition(text));

export const RESET_TOPIC_OPTION = new Option(
  "--topic <topic[:partitions]>",
  "reset only this topic or these partitions (repeatable; default: all topics that the group has read)",
).argParser(parseTopicOption);

export const groupList: CommandDefinition = {
  name: "list",
  summary: "Show the lag of consumer groups by team",
  stack: {},
  arguments: [new Argument("[group]", "show only this group")],
  options: [TEAM_OPTION, JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["group list shop", "group list shop --team billing"],
  page: "runbooks/consumer-groups.md",
  load: async () => (await import("../commands/groups.ts")).runGroupList,
};

const groupReset: CommandDefinition = {
  name: "reset",
  summary: "Reset the offsets of a consumer group",
  details:
    "Stop the group's consumers first. If the group has members, the reset is refused with exit code 3. If the group has never run, you must also pass --topic.",
  stack: {},
  arguments: [new Argument("<group>", "the group's name")],
  options: [
    createResetPositionOption().makeOptionMandatory(),
    RESET_TOPIC_OPTION,
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: [
    "group reset shop invoices --to 2h --dry-run",
    "group reset shop invoices --topic orders:3 --to 41207",
    "group reset shop new-app --topic orders --to latest",
  ],
  page: "runbooks/consumer-groups.md",
  load: async () => (await import("../commands/groups.ts")).runGroupReset,
};

export const CONSUMER_GROUPS: CommandGroup = {
  name: "group",
  summary: "Show consumer lag, or reset offsets",
  commands: [groupList, groupReset],
};
