/** The commands for the offsets of connectors. */
import { Argument, Option } from "commander";
import type { CommandDefinition, CommandGroup } from "../parser/definition.ts";
import { CLUSTER_OPTIONS, CONFIRMATION_OPTIONS, JSON_OPTION } from "../parser/options.ts";
import { createResetPositionOption, RESET_TOPIC_OPTION } from "./consumerGroups.ts";

const CONNECTOR = new Argument("<connector>", "the connector's name");

const offsets: CommandDefinition = {
  name: "offsets",
  summary: "Show how far a connector has read",
  details: "With --json, the output has the form that `connector reset --file` accepts.",
  stack: {},
  arguments: [CONNECTOR],
  options: [JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["connector offsets shop orders-to-s3"],
  page: "connect.md#offsets-of-connectors",
  load: async () => (await import("../commands/connectors/offsets.ts")).runConnectorOffsets,
};

const reset: CommandDefinition = {
  name: "reset",
  summary: "Reset or set the offsets of a stopped connector",
  details:
    "Deploy the connector with `state: stopped` first. Otherwise the reset is refused with exit code 3. For a source connector, --to accepts only earliest.",
  stack: {},
  arguments: [CONNECTOR],
  options: [
    createResetPositionOption(),
    RESET_TOPIC_OPTION,
    new Option("--file <path>", "set the offsets in this JSON file, instead of --to").conflicts(["to", "topic"]),
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: [
    "connector reset shop orders-to-s3 --to 2h --dry-run",
    "connector reset shop orders-to-s3 --to earliest",
    "connector reset shop shop-database --file offsets.json",
  ],
  page: "connect.md#offsets-of-connectors",
  load: async () => (await import("../commands/connectors/offsets.ts")).runConnectorReset,
};

export const CONNECTORS: CommandGroup = {
  name: "connector",
  summary: "Show or reset the offsets of a connector",
  commands: [offsets, reset],
};
