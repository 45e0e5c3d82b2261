/**
 * Implements `init`, which writes a first stack file. Outside a checkout, it also turns the folder into a Pulumi project
 * that runs the package, with GitHub workflows and, on request, the files for the Pulumi Kubernetes Operator.
 */

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { parseDocument } from "yaml";
import { PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE } from "../../deploy/entryFile.mjs";
import { wrapLines } from "../../deploy/progress/wrapLines.ts";
import { countBrokers } from "../../kafka/brokers/ids.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { buildSettingsLayers } from "../../stacks/settings/layers.ts";
import { parseSettingsLayers } from "../../stacks/settings/parse.ts";
import { type Environment, environmentNamedBy } from "../init/environment.ts";
import { inspectProjectFolder, mayContainCode } from "../init/existingProject.ts";
import { type GitOpsPlan, planGitOps } from "../init/gitOps.ts";
import { type CreateFile, createAllOrNothing } from "../init/newFiles.ts";
import { describeWorkflowsWithoutStack, describeWrittenWorkflows, writeWorkflows } from "../init/writeWorkflows.ts";
import type { InitBehavior } from "../parser/behavior.ts";
import { type OutputFlags, printResult } from "./output.ts";

interface InitInput extends InitBehavior, OutputFlags {
  readonly stack: string;
  readonly preset: string;
  readonly environment?: Environment;
  readonly context?: string;
  readonly workflows?: boolean;
  readonly gitops?: boolean;
}

interface FileResult {
  readonly file: string;
  readonly action: "wrote" | "kept";
}

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");

const environmentOf = ({ stack, environment }: InitInput): Environment =>
  environment ?? environmentNamedBy(stack) ?? "dev";

/** Returns the stack's name in a form that namespace names allow. */
const labelOf = (stack: string): string =>
  stack
    .toLowerCase()
    .slice(0, 50)
    .replace(/[^a-z\d]+/g, "-")
    .replace(/-$/, "");

const STARTER_DEV_BROKERS = 1;

const ENVIRONMENT_LINES: Readonly<Record<string, readonly string[]>> = {
  dev: [`kafka-platform:kafka: { replicas: ${STARTER_DEV_BROKERS} }`],
  prod: ["kafka-platform:rackAwareness: { enabled: true }"],
};

function namespaceLines({ stack, preset, gitops }: InitInput, environment: Environment): string[] {
  const fields = [
    // Stacks with custom names get their own namespace, because they often share a cluster, such as the local cluster.
    ...(preset === "none" && stack !== environment ? [`name: kafka-${labelOf(stack)}`] : []),
    ...(gitops ? ["create: false"] : []),
  ];
  return fields.length > 0 ? [`kafka-platform:namespace: { ${fields.join(", ")} }`] : [];
}

const starterLines = ({ stack, gitops }: InitInput, environment: Environment): string[] => [
  ...(ENVIRONMENT_LINES[environment] ?? []),
  "kafka-platform:security: { mode: scram-tls }",
  "kafka-platform:topics:",
  "  items:",
  "    orders: { partitions: 6 }",
  gitops
    ? "# Namespaces of your applications. They must exist, and the operator's account needs a Role in each."
    : "# Namespaces of your applications. For one that exists already, write {}.",
  "kafka-platform:clients:",
  "  namespaces:",
  `    ${labelOf(stack)}-apps: ${gitops ? "{}" : "{ create: true }"}`,
  "# Each of them gets the Secret kafka-client-app with this user's login. Its consumer group is named app.",
  "kafka-platform:users:",
  "  items:",
  "    app:",
  "      roles:",
  "        - { role: producer, topics: [orders] }",
  "        - { role: consumer, topics: [orders] }",
];

/** The current context is no default, because it may be production's while the user creates a development stack. */
const contextLines = (context: string | undefined): string[] => [
  "# The stack's cluster, from `kubectl config get-contexts`. The local cluster ignores this setting.",
  context
    ? `kafka-platform:kubernetes: { context: ${JSON.stringify(context)} }`
    : "# kafka-platform:kubernetes: { context: <name> }",
];

const parsePreset = (preset: string, environment: Environment) =>
  parseSettingsLayers(buildSettingsLayers({ preset, environment })).parsed;

/** The operator's account may not create namespaces, so a preset's client namespaces are created with the Stack. */
function gitOpsLines(preset: string, environment: Environment): string[] {
  const created = Object.entries(parsePreset(preset, environment).clients.namespaces).filter(
    ([, { create }]) => create,
  );
  const clients = created.map(([name]) => `${name}: { create: false }`).join(", ");
  return [
    "# Nobody confirms the plan of a commit, so each loss of data needs an entry in allowDataLoss.",
    "kafka-platform:unattended: true",
    "kafka-platform:deletionProtection: true",
    ...(created.length > 0 ? [`kafka-platform:clients: { namespaces: { ${clients} } }`] : []),
  ];
}

function formatStackFile(input: InitInput, environment: Environment): string {
  const { preset, context, gitops } = input;
  const settings = [
    'pulumi:disable-default-providers: ["kubernetes"]',
    `kafka-platform:preset: ${preset}`,
    `kafka-platform:environment: ${environment}`,
    ...(gitops ? gitOpsLines(preset, environment) : contextLines(context)),
    ...namespaceLines(input, environment),
    ...(preset === "none" ? starterLines(input, environment) : []),
  ];
  const schema = relative(process.cwd(), join(PACKAGE_ROOT, "stacks", "stack.schema.json"));
  return `# yaml-language-server: $schema=${schema}\nconfig:\n${settings.map((line) => `  ${line}\n`).join("")}`;
}

function countStarterBrokers(preset: string, environment: Environment): number {
  if (preset === "none" && environment === "dev") return STARTER_DEV_BROKERS;
  return countBrokers(parsePreset(preset, environment));
}

function describeEnvironment(input: InitInput, brokers: number): string {
  const size = `The stack is for the environment ${environmentOf(input)} and has ${brokers} ${brokers === 1 ? "broker" : "brokers"}.`;
  if (input.environment !== undefined || input.stack === environmentOf(input)) return size;
  return `${size} For another environment, delete the stack file and run init with --environment.`;
}

function writeIfMissing(create: CreateFile, file: string, text: string): FileResult {
  if (existsSync(file)) return { file, action: "kept" };
  create(resolve(file), text);
  return { file, action: "wrote" };
}

/** Copies the package's Pulumi.yaml, which declares the settings, and points it at this folder's program. */
function writeProject(create: CreateFile, usesEntryFile: boolean): FileResult[] {
  const project = parseDocument(readFileSync(join(PACKAGE_ROOT, "Pulumi.yaml"), "utf8"));
  project.set("main", PROGRAM_ENTRY_FILE);
  // The program works with any package.json, so one is written only where it cannot affect the user's own files.
  const wantsManifest = usesEntryFile && !existsSync("package.json") && !mayContainCode(".");
  const manifest = `${JSON.stringify({ private: true, type: "module" }, null, 2)}\n`;
  return [
    writeIfMissing(create, "Pulumi.yaml", project.toString({ lineWidth: 0 })),
    ...(usesEntryFile ? [writeIfMissing(create, PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE)] : []),
    ...(wantsManifest ? [writeIfMissing(create, "package.json", manifest)] : []),
  ];
}

/** Prints one line for all of GitHub's files, which would otherwise hide the stack file. */
function formatFiles(files: readonly FileResult[]): string[] {
  const forGitHub = files.filter(({ file, action }) => action === "wrote" && file.startsWith(".github/"));
  const listed = files.filter(({ file }) => !file.startsWith(".github/"));
  return [
    ...listed.map(({ file, action }) => `${action.padEnd("wrote".length)} ${file}`),
    ...(forGitHub.length > 0
      ? [`wrote ${forGitHub.length} ${forGitHub.length === 1 ? "file" : "files"} in .github/`]
      : []),
  ];
}

function formatNextSteps(stack: string, environment: Environment, needsContext: boolean): string[] {
  // Only dev fits on one machine, because the other environments spread three brokers over several Kubernetes nodes.
  const local = ["", "To deploy it on this machine:", `  ${commandLine(`start ${stack}`)}`];
  return [
    ...(environment === "dev" ? local : []),
    "",
    needsContext
      ? `To deploy it to your own cluster, set the context in Pulumi.${stack}.yaml, and run:`
      : "To deploy it to the cluster in your kubeconfig:",
    "  pulumi login    # or: pulumi login --local; export PULUMI_CONFIG_PASSPHRASE=<a passphrase>",
    `  pulumi stack init ${stack}`,
    `  ${commandLine(`up ${stack}`)}`,
    "",
    "To validate the stack file after you edit it:",
    `  ${commandLine(`check ${stack}`)}`,
  ];
}

function prepareGitOps(input: InitInput, environment: Environment, isCheckout: boolean): GitOpsPlan {
  if (isCheckout)
    throw new Error(
      "Nothing was written, because the image of --gitops installs kafka-platform as a package, and this folder is a clone of it. " +
        "Create a project that uses the package (docs/package.md), copy your stack files there, and run the command in that project.",
    );
  const text = formatStackFile(input, environment);
  const plainText = formatStackFile({ ...input, gitops: false }, environment);
  const isNew = !existsSync(`Pulumi.${input.stack}.yaml`);
  return planGitOps(process.cwd(), input.stack, isNew ? { text, plainText } : undefined);
}

export function runInit(input: InitInput): void {
  const { stack, preset } = input;
  const isCheckout = realpathSync(process.cwd()) === realpathSync(PACKAGE_ROOT);
  // Only a new project gets workflows by default, so that workflows which the user has deleted do not come back.
  const wantsWorkflows = input.workflows ?? (!input.workflowsOnlyOnRequest && !existsSync("Pulumi.yaml"));
  const environment = environmentOf(input);
  const brokers = countStarterBrokers(preset, environment);
  const existing = isCheckout ? undefined : inspectProjectFolder(process.cwd());
  const gitOps = input.gitops ? prepareGitOps(input, environment, isCheckout) : undefined;
  const { project, stackFile, operatorFiles, workflows } = createAllOrNothing((create) => ({
    project: existing ? writeProject(create, existing.usesEntryFile) : [],
    stackFile: writeIfMissing(create, `Pulumi.${stack}.yaml`, formatStackFile(input, environment)),
    operatorFiles: (gitOps?.files ?? []).map(({ file, text }) => writeIfMissing(create, file, text)),
    workflows: wantsWorkflows ? writeWorkflows(process.cwd(), create) : undefined,
  }));
  const isNewStack = stackFile.action === "wrote";
  const files: FileResult[] = [
    ...project,
    stackFile,
    ...operatorFiles,
    ...(workflows?.written ?? []).map((file) => ({ file, action: "wrote" as const })),
    ...(workflows?.different ?? []).map((file) => ({ file, action: "kept" as const })),
  ];
  const checksWorkflows = input.workflows === undefined && !isCheckout && isNewStack;
  const notes = [
    ...(!isNewStack && preset !== "none" ? ["--preset had no effect, because the stack file exists."] : []),
    ...(!isNewStack && input.environment ? ["--environment had no effect, because the stack file exists."] : []),
    ...(!isNewStack && input.context ? ["--context had no effect, because the stack file exists."] : []),
    ...(workflows ? describeWrittenWorkflows(workflows, stack) : []),
    ...(checksWorkflows ? describeWorkflowsWithoutStack(process.cwd(), stack) : []),
    ...(gitOps?.notes ?? []),
  ];
  const starter = `The stack has the topic orders and the user app, whose Secret kafka-client-app is created in namespace ${labelOf(stack)}-apps.`;
  const lines = [
    ...formatFiles(files),
    ...(isNewStack ? [describeEnvironment(input, brokers)] : []),
    ...(isNewStack && preset === "none" ? [starter] : []),
    ...(notes.length > 0 ? ["", ...notes] : []),
    ...(gitOps?.nextSteps ?? formatNextSteps(stack, environment, isNewStack && !input.context)),
  ];
  printResult(
    { stack, ...(isNewStack && { environment, brokers }), files, notes },
    wrapLines(lines.join("\n"), process.stdout),
    input,
  );
}
