/** The commands that run Pulumi's operations on a stack. */
import { Option } from "commander";
import type { CommandDefinition, CommandSection } from "../parser/definition.ts";
import {
  CLUSTER_OPTIONS,
  CONFIRMATION_OPTIONS,
  DATA_LOSS_OPTION,
  DEPLOYMENT_OPTIONS,
  JSON_OPTION,
  LOOKUP_SECONDS_OPTION,
  NOW_OPTION,
  PARALLEL_OPTION,
  SET_OPTION,
  VERBOSE_OPTION,
  WHILE_PAUSED_OPTION,
  YES_OPTION,
} from "../parser/options.ts";

const REFRESH_OPTION = new Option("--refresh", "read every resource from the cluster first");
const EXPECT_NO_CHANGES_OPTION = new Option("--expect-no-changes", "exit with 4 if anything would change");
const CLUSTER_IS_GONE_OPTION = new Option("--cluster-is-gone", "continue although none of the stack's objects exists");
const MARKDOWN_OPTION = new Option("--markdown", "print the result as Markdown, for a comment on a pull request");

const preview: CommandDefinition = {
  name: "preview",
  summary: "Show what would change, and who is affected",
  details:
    "With both `--markdown` and `--json`, the command prints JSON with the fields `outcome`, `losesData`, " +
    "`fingerprint` and `markdown`. If a change waits for a maintenance window, it adds `pending` and `opensAt`.",
  stack: {},
  options: [
    SET_OPTION,
    new Option(
      "--release <release>",
      "preview with another release of kafka-platform: a commit, a tag, a git URL or an archive",
    ),
    REFRESH_OPTION,
    EXPECT_NO_CHANGES_OPTION,
    NOW_OPTION,
    WHILE_PAUSED_OPTION,
    LOOKUP_SECONDS_OPTION,
    PARALLEL_OPTION,
    VERBOSE_OPTION,
    MARKDOWN_OPTION,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["preview shop", "preview shop --set kafka.replicas=5", "preview shop --refresh --expect-no-changes"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/launch.ts")).launchPreview,
};

const up: CommandDefinition = {
  name: "up",
  summary: "Create or update the platform",
  details:
    "`up` shows the plan, asks for confirmation and deploys the stack file. " +
    "To delete a topic and its records, set `state: absent` on the topic in the stack file and run `up`.",
  stack: {},
  options: [
    REFRESH_OPTION,
    EXPECT_NO_CHANGES_OPTION,
    new Option("--approved <fingerprint>", "deploy only the plan with this fingerprint from `preview --json`"),
    ...DEPLOYMENT_OPTIONS,
  ],
  examples: ["up shop", "up shop --local", "up shop --context eks-prod --yes"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/launch.ts")).launchUp,
};

const refresh: CommandDefinition = {
  name: "refresh",
  summary: "Update Pulumi's state from the cluster",
  details: "`refresh` changes nothing in the cluster.",
  stack: {},
  options: [
    EXPECT_NO_CHANGES_OPTION,
    CLUSTER_IS_GONE_OPTION,
    PARALLEL_OPTION,
    VERBOSE_OPTION,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["refresh shop"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/state.ts")).runRefresh,
};

const destroy: CommandDefinition = {
  name: "destroy",
  summary: "Delete the platform",
  details:
    "If the stack created its namespace, all volumes are deleted with the namespace. " +
    "`destroy` fails while `deletionProtection` is enabled.",
  stack: {},
  options: [
    ...CONFIRMATION_OPTIONS,
    DATA_LOSS_OPTION,
    CLUSTER_IS_GONE_OPTION,
    LOOKUP_SECONDS_OPTION,
    PARALLEL_OPTION,
    VERBOSE_OPTION,
    JSON_OPTION,
    ...CLUSTER_OPTIONS,
  ],
  examples: ["destroy shop", "destroy shop --local --yes --allow-data-loss"],
  page: "runbooks/uninstall.md",
  load: async () => (await import("../commands/engine/destroy.ts")).runDestroy,
};

const outputs: CommandDefinition = {
  name: "outputs",
  summary: "Print the bootstrap servers and other outputs",
  details: "Secret values are hidden.",
  stack: {},
  options: [JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["outputs shop --json"],
  page: "objects.md",
  load: async () => (await import("../commands/engine/state.ts")).runOutputs,
};

const cancel: CommandDefinition = {
  name: "cancel",
  summary: "Release the lock of a killed operation",
  details:
    "Make sure that the operation has ended. If it is still running, its changes may be missing from the state afterwards. " +
    "The command also clears the operation's pending steps from the state.",
  stack: {},
  options: [YES_OPTION, JSON_OPTION, ...CLUSTER_OPTIONS],
  examples: ["cancel shop"],
  page: "deploying.md",
  load: async () => (await import("../commands/engine/state.ts")).runCancel,
};

export const DEPLOY: CommandSection = { title: "Deploy", commands: [preview, up, refresh, destroy, outputs, cancel] };

/** The released form `deploy preview` rejects `--markdown` together with `--json`. */
const releasedPreview: CommandDefinition = {
  ...preview,
  details: "In this form, `--markdown` cannot be combined with `--json`.",
  options: (preview.options ?? []).map((option) =>
    option === MARKDOWN_OPTION ? new Option(option.flags, option.description).conflicts("json") : option,
  ),
};

/** The same commands, as the hidden group `deploy` offers them. */
export const PULUMI_VERBS = [releasedPreview, up, refresh, destroy, outputs, cancel];
