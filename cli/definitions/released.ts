/** The command groups of earlier releases. They are hidden, and remain so that existing scripts keep working. */
import { Argument } from "commander";
import type { CommandDefinition, CommandGroup } from "../parser/definition.ts";
import { CLUSTER_OPTIONS, CONFIRMATION_OPTIONS, DEPLOYMENT_OPTIONS, JSON_OPTION } from "../parser/options.ts";
import { check, explain, teamCheck, teamRules } from "./configure.ts";
import { createResetPositionOption, groupList, RESET_TOPIC_OPTION, TEAM_OPTION } from "./consumerGroups.ts";
import { PULUMI_VERBS } from "./deploy.ts";
import { connections, topicDescribe, verify } from "./inspect.ts";
import { BACK_OPTION, exec, rebalance, SECURITY_MODE_OPTION } from "./operate.ts";

const alias = (definition: CommandDefinition, name = definition.name, replacedBy = definition.name) => ({
  ...definition,
  name,
  replacedBy,
});

const next: CommandDefinition = {
  name: "next",
  summary: "List the changes that take several deployments, or take the next step of one",
  replacedBy: "status, upgrade, rotate or migrate",
  stack: {},
  arguments: [
    new Argument("[name]", "security, ca, passwords, user/<name>, kraft, quorum, controllers, upgrade or volumes"),
  ],
  options: [BACK_OPTION, SECURITY_MODE_OPTION, ...DEPLOYMENT_OPTIONS],
  examples: ["upgrade shop"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/steps.ts")).runNext,
};

const groups: CommandDefinition = {
  ...alias(groupList, "groups", "group list or group reset"),
  options: [
    TEAM_OPTION,
    createResetPositionOption(),
    RESET_TOPIC_OPTION,
    ...CONFIRMATION_OPTIONS,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  load: async () => (await import("../commands/groups.ts")).runGroups,
};

export const RELEASED_GROUPS: readonly CommandGroup[] = [
  {
    name: "deploy",
    summary: "Preview, deploy, inspect and destroy a stack",
    replacedBy: "up",
    commands: [
      ...[...PULUMI_VERBS, verify, connections].map((definition) => alias(definition)),
      next,
      { ...alias(exec, "tool"), stack: { isOperandOnly: true }, unknownOptions: "passWithHelp" },
      alias(topicDescribe, "who", "topic describe"),
      groups,
      alias(rebalance, "balance"),
    ],
  },
  {
    name: "config",
    summary: "Validate or explain a stack file",
    replacedBy: "check",
    commands: [alias(check), alias(explain)],
  },
  {
    name: "request",
    summary: "Validate the files of application teams",
    replacedBy: "team",
    commands: [alias(teamCheck, "check", "team check"), alias(teamRules, "rules", "team rules")],
  },
];
