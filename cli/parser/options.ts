/** The options that several commands share, so that they have the same name and meaning everywhere. */
import { InvalidArgumentError, Option } from "commander";
import { ENVIRONMENT_NAMES, PRESET_NAMES } from "../../components/shared/settings/presetNames.ts";

export function parsePositiveIntOption(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError("Expected a whole number of at least 1.");
  return Number(text);
}

const MAX_SECONDS = 3_600;

export const parseSecondsOption =
  (least: number) =>
  (text: string): number => {
    if (!/^\d+$/.test(text) || Number(text) < least || Number(text) > MAX_SECONDS)
      throw new InvalidArgumentError(`Expected a whole number from ${least} to ${MAX_SECONDS}.`);
    return Number(text);
  };

/** Collects the values of an option that may be repeated. */
export const collectValues = (text: string, previous: readonly string[] = []): string[] => [...previous, text];

export const countOption = (flags: string, description: string): Option =>
  new Option(flags, description).argParser(parsePositiveIntOption);

export const STACK_OPTION = new Option("-s, --stack <name>", "the stack, as an alternative to the first argument");

export const JSON_OPTION = new Option("--json", "print the result as JSON");

export const VERBOSE_OPTION = new Option("-v, --verbose", "show every Kubernetes object and all of Pulumi's messages");

export const YES_OPTION = new Option("-y, --yes", "do not ask for confirmation");

export const CONFIRMATION_OPTIONS = [new Option("--dry-run", "show the plan and change nothing"), YES_OPTION];

export const DATA_LOSS_OPTION = new Option(
  "--allow-data-loss",
  "allow a change that deletes records, without typing the stack's name",
);

const CLUSTER_HEADING = "Cluster:";

export const CLUSTER_OPTIONS = [
  new Option("--local", "use the local cluster and its Pulumi state").conflicts("kubeconfig"),
  new Option(
    "--kubeconfig <path>",
    "the kubeconfig file (default: the stack file's kubeconfig, or the one that kubectl uses)",
  ),
  new Option("--context <name>", "the context to use (default: the stack file's context, or the current context)"),
].map((option) => option.helpGroup(CLUSTER_HEADING));

/** Selects a platform for which the user has no stack file. */
export const NAMESPACE_OPTION = new Option("--namespace <name>", "the platform's namespace, if you have no stack file")
  .conflicts("stack")
  .helpGroup(CLUSTER_HEADING);

export const SET_OPTION = new Option(
  "--set <key=value>",
  "override a setting with a YAML value, such as kafka.heap=2g (repeatable)",
).argParser(collectValues);

/** These options select settings without a stack file, or override a stack file. */
export const SETTINGS_OPTIONS = [
  new Option("--preset <name>", "use a preset instead of a stack").choices(PRESET_NAMES).conflicts("stack"),
  new Option("--env <name>", "the preset's environment").choices(ENVIRONMENT_NAMES).conflicts("stack"),
  SET_OPTION,
  // This option has no effect any more, but existing scripts still pass it.
  new Option("--built-only").hideHelp(),
];

export const PARALLEL_OPTION = countOption("--parallel <n>", "change at most this many resources at a time");

export const LOOKUP_SECONDS_OPTION = new Option(
  "--lookup-seconds <n>",
  "the time limit for finding the affected clients, or 0 to skip the lookup (default: 10, or 5 for destroy)",
).argParser(parseSecondsOption(0));

/** `--allow-data-loss` includes this released option. */
const CONFIRM_REPLACE_OPTION = new Option("--confirm-replace").hideHelp();

export const NOW_OPTION = new Option("--now", "restart pods although no maintenance window is open");
export const WHILE_PAUSED_OPTION = new Option("--while-paused", "deploy an unattended stack although it is paused");

/** The options of every command that previews a deployment, asks for confirmation and then deploys. */
export const DEPLOYMENT_OPTIONS = [
  ...CONFIRMATION_OPTIONS,
  DATA_LOSS_OPTION,
  CONFIRM_REPLACE_OPTION,
  NOW_OPTION,
  WHILE_PAUSED_OPTION,
  LOOKUP_SECONDS_OPTION,
  PARALLEL_OPTION,
  VERBOSE_OPTION,
  JSON_OPTION,
  ...CLUSTER_OPTIONS,
];
