/** The whole command tree, in the order of the top-level help. */
import { Argument } from "commander";
import type { CommandDefinition, CommandGroup, CommandSection } from "../parser/definition.ts";
import { JSON_OPTION } from "../parser/options.ts";
import { BACKUP } from "./backup.ts";
import { CONFIGURE } from "./configure.ts";
import { DEPLOY } from "./deploy.ts";
import { DISASTER_RECOVERY } from "./disasterRecovery.ts";
import { GET_STARTED } from "./getStarted.ts";
import { INSPECT } from "./inspect.ts";
import { LOCAL } from "./local.ts";
import { OPERATE } from "./operate.ts";
import { RELEASED_GROUPS } from "./released.ts";

const completion: CommandDefinition = {
  name: "completion",
  summary: "Print a shell completion script",
  details:
    "The script completes commands, options and stack names after `kafka-platform`. " +
    'To load the script, run `eval "$(npx kafka-platform completion bash)"`.',
  arguments: [new Argument("<shell>", "the name of your shell").choices(["bash", "zsh", "fish"])],
  examples: ["completion zsh"],
  page: "commands.md",
  load: async () => (await import("../parser/completionScripts.ts")).printCompletionScript,
};

const version: CommandDefinition = {
  name: "version",
  summary: "Print the version",
  options: [JSON_OPTION],
  examples: ["version"],
  page: "commands.md",
  load: async () => (await import("../parser/version.ts")).printVersion,
};

export const SECTIONS: readonly CommandSection[] = [
  GET_STARTED,
  CONFIGURE,
  DEPLOY,
  INSPECT,
  OPERATE,
  { title: "Protect", commands: [BACKUP, DISASTER_RECOVERY] },
  { title: "Other", commands: [LOCAL, completion, version] },
];

export const ROOT: CommandGroup = {
  name: "kafka-platform",
  summary: "Deploy and operate Apache Kafka on Kubernetes",
  details: "A stack is one platform, such as dev or prod. Its settings are in the stack file Pulumi.<stack>.yaml.",
  commands: [...SECTIONS.flatMap(({ commands }) => commands), ...RELEASED_GROUPS],
};
