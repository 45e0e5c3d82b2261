/** The commands that move clients between a source cluster and the stack that mirrors it. */
import { Option } from "commander";
import { parseDurationFlag } from "../../components/shared/runtime/flags.ts";
import type { CommandDefinition, CommandGroup } from "../parser/definition.ts";
import { CONFIRMATION_OPTIONS, countOption } from "../parser/options.ts";
import { PLATFORM_OPTIONS, STACK_OR_NAMESPACE } from "./backup.ts";

const actions = () => import("../commands/dr.ts");
const COMMON = { stack: STACK_OR_NAMESPACE, page: "failover.md" };

const SOURCE_OPTIONS = [
  new Option("--cluster <alias>", "the source cluster in mirrorMaker.clusters (needed only if there are several)"),
  new Option("--no-shared-host", "skip the steps for externalAccess.sharedHost, for example in a migration"),
  ...PLATFORM_OPTIONS,
];
const TOPICS_OPTION = new Option("--topics <patterns>", "include only these replicated topics, separated by commas");

/** Validates a duration but returns the original text, because the agent parses it again. */
function validateDuration(text: string): string {
  parseDurationFlag(text);
  return text;
}

const WITHIN_OPTION = new Option(
  "--within <duration>",
  "give up and leave the clients on their current cluster if writes are blocked for this long (default: 2m)",
).argParser(validateDuration);

const status: CommandDefinition = {
  ...COMMON,
  name: "status",
  summary: "Show the replication lag of each topic",
  details:
    "The command exits with 4 unless all topics are in sync. " +
    "It also does so if the source cluster has accepted records after a switchover, or no longer blocks the clients that have moved.",
  options: [TOPICS_OPTION, ...SOURCE_OPTIONS],
  examples: ["dr status standby"],
  released: "withoutStackOperand",
  load: async () => (await actions()).runDrStatus,
};

const compare: CommandDefinition = {
  ...COMMON,
  name: "compare",
  summary: "Compare the records of both clusters",
  details: "Records are compared by count, key and checksum. The command exits with 4 if the clusters differ.",
  options: [
    TOPICS_OPTION,
    countOption("--records <n>", "the number of records to compare at the end of each partition (default: 10000)"),
    ...SOURCE_OPTIONS,
  ],
  examples: ["dr compare standby --topics orders"],
  load: async () => (await actions()).runDrCompare,
};

const SWITCHOVER_OPTIONS = [
  TOPICS_OPTION,
  WITHIN_OPTION,
  new Option("--undo", "return the clients to the source cluster, if nobody has written to this stack yet"),
  ...CONFIRMATION_OPTIONS,
  ...SOURCE_OPTIONS,
];

const switchover: CommandDefinition = {
  ...COMMON,
  name: "switchover",
  summary: "Move clients from the source cluster to this stack, without losing records",
  details:
    "For topics that have already moved, the command restores the block in the source cluster and brings late records over. " +
    "It exits with 4 if replication has stopped and the source cluster still has such records.",
  options: SWITCHOVER_OPTIONS,
  examples: ["dr switchover standby --dry-run", "dr switchover standby --within 5m"],
  load: async () => (await actions()).runDrSwitchover,
};

const failover: CommandDefinition = {
  ...COMMON,
  name: "failover",
  summary: "Move clients to this stack after the source cluster is lost",
  details:
    "Clients see only the records that were replicated before the loss, and the command reports which records are missing. " +
    "Because the missing records are abandoned, you must type the stack's name or add --allow-data-loss.",
  options: [
    ...CONFIRMATION_OPTIONS,
    new Option("--allow-data-loss", "abandon the records that were not replicated, without typing the stack's name"),
    ...SOURCE_OPTIONS,
  ],
  examples: ["dr failover standby", "dr failover standby --yes --allow-data-loss"],
  load: async () => (await actions()).runDrFailover,
};

const failback: CommandDefinition = {
  ...COMMON,
  name: "failback",
  summary: "Return clients and new records to the source cluster",
  details: "If you must first close a listener for external clients, the command lists the steps and exits with 4.",
  options: [
    new Option("--topics <patterns>", "also replicate these topics, which exist only in this stack"),
    WITHIN_OPTION,
    ...CONFIRMATION_OPTIONS,
    ...SOURCE_OPTIONS,
  ],
  examples: ["dr failback standby"],
  load: async () => (await actions()).runDrFailback,
};

const releasedSwitch: CommandDefinition = {
  ...switchover,
  name: "switch",
  replacedBy: "dr switchover",
  options: [new Option("--source-lost", "the source cluster is lost, as in `dr failover`"), ...SWITCHOVER_OPTIONS],
};

export const DISASTER_RECOVERY: CommandGroup = {
  name: "dr",
  summary: "Move clients between two clusters",
  details: "Run these commands on the stack whose MirrorMaker 2 replicates the source cluster.",
  commands: [
    status,
    compare,
    switchover,
    failover,
    failback,
    { ...compare, name: "rehearse", replacedBy: "dr compare" },
    releasedSwitch,
    { ...failback, name: "back", replacedBy: "dr failback" },
  ],
};
