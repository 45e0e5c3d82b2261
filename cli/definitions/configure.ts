/** The commands that work on stack files and need no cluster. */
import { Argument, InvalidArgumentError, Option } from "commander";
import type { CommandDefinition, CommandSection, StackArgument } from "../parser/definition.ts";
import { JSON_OPTION, SETTINGS_OPTIONS } from "../parser/options.ts";
import { CLUSTER_ID_PLACEHOLDER } from "../render/clusterIdPlaceholder.ts";

const STACK_OR_PRESET: StackArgument = {
  description: "the stack's name, or the path of a stack file",
  alternatives: ["--preset"],
};

export const check: CommandDefinition = {
  name: "check",
  summary: "Validate a stack file",
  details: "`check` lists all problems, and then the images, cores, memory and disk space that the stack needs.",
  stack: STACK_OR_PRESET,
  options: [...SETTINGS_OPTIONS, JSON_OPTION],
  examples: ["check shop", "check shop --set kafka.replicas=5"],
  page: "stack-files.md",
  load: async () => (await import("../commands/check.ts")).runCheck,
};

export const explain: CommandDefinition = {
  name: "explain",
  summary: "Show each setting's value and its source",
  stack: STACK_OR_PRESET,
  arguments: [new Argument("[setting]", "show only this setting or section, such as kafka.storage")],
  options: [...SETTINGS_OPTIONS, JSON_OPTION],
  examples: ["explain shop kafka.storage", "explain --preset voicecore --env prod"],
  page: "stack-files.md",
  load: async () => (await import("../commands/check.ts")).runExplain,
};

/** Accepts a Kafka UUID, which is 16 bytes as unpadded URL-safe base64. */
function parseClusterId(text: string): string {
  if (/^[\w-]{22}$/.test(text) || text === CLUSTER_ID_PLACEHOLDER) return text;
  throw new InvalidArgumentError(
    "Expected 22 characters of URL-safe base64, as `kafka-storage.sh random-uuid` prints.",
  );
}

const render: CommandDefinition = {
  name: "render",
  summary: "Write a stack as Kubernetes manifests",
  details: "`render` writes one YAML file for each object, and a kustomization.yaml. It writes no secret values.",
  stack: STACK_OR_PRESET,
  options: [
    new Option(
      "--out <folder>",
      "the output folder, which must be empty or contain an earlier rendering",
    ).makeOptionMandatory(),
    new Option("--cluster-id <id>", "the KRaft cluster id, which new Kafka nodes need in order to start").argParser(
      parseClusterId,
    ),
    ...SETTINGS_OPTIONS,
    JSON_OPTION,
  ],
  examples: ["render shop --out rendered"],
  page: "gitops.md",
  released: "withoutStackOperand",
  load: async () => (await import("../commands/render.ts")).runRender,
};

export const teamCheck: CommandDefinition = {
  name: "check",
  summary: "Validate a team's file",
  details: "The check needs no cluster and no secrets, so a team can run it in its own repository.",
  arguments: [new Argument("<file>", "a team's file, or a manifest that contains the team's ConfigMap")],
  options: [
    new Option("--rules <file>", "also check names and limits, using a file that `team rules` has written"),
    JSON_OPTION,
  ],
  examples: ["team check teams/billing.yaml", "team check kafka.yaml --rules rules.yaml"],
  page: "teams.md",
  load: async () => (await import("../commands/team.ts")).runTeamCheck,
};

export const teamRules: CommandDefinition = {
  name: "rules",
  summary: "Print the naming rules and limits of a team",
  details: "The output is always JSON. Pass it to `team check --rules`.",
  stack: {},
  arguments: [new Argument("<team>", "the team's name")],
  options: [JSON_OPTION],
  examples: ["team rules shop billing"],
  page: "teams.md",
  load: async () => (await import("../commands/team.ts")).runTeamRules,
};

export const CONFIGURE: CommandSection = {
  title: "Configure (no cluster needed)",
  commands: [
    check,
    explain,
    render,
    { name: "team", summary: "Validate the files of application teams", commands: [teamCheck, teamRules] },
  ],
};
