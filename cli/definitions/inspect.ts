/** The commands that report on a running platform. */
import { Argument, Option } from "commander";
import type { CommandDefinition, CommandSection } from "../parser/definition.ts";
import { CLUSTER_OPTIONS, countOption, JSON_OPTION, parseSecondsOption } from "../parser/options.ts";
import { CONNECTORS } from "./connectors.ts";
import { CONSUMER_GROUPS } from "./consumerGroups.ts";

const status: CommandDefinition = {
  name: "status",
  summary: "Show the platform's health and its problems",
  details:
    "`status` shows the brokers and controllers, the quorum, partitions, disks, throttling, consumer lag, certificates, backups, " +
    "failed Jobs, missing objects, the last deployment and changes that are under way. " +
    "It changes nothing, and also works while brokers are down. " +
    "It exits with 10 if the platform is unhealthy, and with 1 if its health is unknown, for example because Kafka could not be queried.",
  stack: {},
  options: [
    countOption("--timeout <seconds>", "how long to wait for a broker's response (default: 4)"),
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["status shop", "status dev --local", "status shop --json"],
  page: "status.md",
  load: async () => (await import("../commands/status.ts")).runStatus,
};

export const verify: CommandDefinition = {
  name: "verify",
  summary: "Run health checks and a test write",
  details: "The checks run in a Job inside the cluster. `verify` exits with 10 if a check fails.",
  stack: {},
  options: [JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["verify shop"],
  page: "runbooks/kafka-operations.md",
  load: async () => (await import("../commands/verify.ts")).runVerify,
};

export const connections: CommandDefinition = {
  name: "connections",
  summary: "List the connected clients of each listener",
  details:
    "Each client is shown with its team and contact. " +
    "With --old-clients, the command temporarily enables the brokers' request log. This needs no restart.",
  stack: {},
  options: [
    new Option("--old-clients", "watch for the clients that Kafka 4 would disconnect"),
    new Option("--seconds <n>", "how long --old-clients watches (default: 30)").argParser(parseSecondsOption(1)),
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["connections shop", "connections shop --old-clients --seconds 60"],
  page: "plans.md#who-is-affected-by-a-change",
  load: async () => (await import("../commands/connections.ts")).runConnections,
};

export const topicDescribe: CommandDefinition = {
  name: "describe",
  summary: "Show a topic's owner, writers, readers and lag",
  stack: {},
  arguments: [new Argument("<topic>", "the topic's name")],
  options: [JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["topic describe shop orders"],
  page: "runbooks/kafka-operations.md",
  load: async () => (await import("../commands/topic.ts")).runTopicDescribe,
};

export const INSPECT: CommandSection = {
  title: "Inspect",
  commands: [
    status,
    verify,
    connections,
    {
      name: "topic",
      summary: "Show who uses a topic, and how to delete one",
      details:
        "To list the topics in Kafka, run `exec <stack> -- kafka-topics.sh --list`. " +
        "Topics are declared under `topics.items` in the stack file. To create or change a topic, edit its entry and run `up`. " +
        "To delete a topic, set `state: absent` on its entry and run `up`.",
      commands: [topicDescribe],
    },
    CONSUMER_GROUPS,
    CONNECTORS,
  ],
};
