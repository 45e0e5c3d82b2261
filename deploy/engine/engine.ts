/** Opens a stack of the program in this checkout through the Pulumi CLI: found on PATH, selected, made only when asked. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import {
  LocalWorkspace,
  type LocalWorkspaceOptions,
  StackNotFoundError as NoStack,
  PulumiCommand,
  type Stack,
  StackAlreadyExistsError,
} from "@pulumi/pulumi/automation/index.js";
import { parse } from "yaml";
import { PROGRAM_SUFFIX } from "../../local/host.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { SettingsNotFoundError } from "./errors.ts";

export interface EngineOptions {
  /** Folder of Pulumi.yaml; default this checkout. */
  readonly workDir?: string;
  /** Environment of the engine beside the process's own: PATH, PULUMI_HOME, PULUMI_BACKEND_URL, KUBECONFIG … */
  readonly env?: Readonly<Record<string, string>>;
  /** Stack file to use in place of Pulumi.<stack>.yaml; the engine writes its encryption salt there. */
  readonly configFile?: string;
  /** Options by which `npm run deploy` finds the same stack, such as `--local`: for messages that name a command. */
  readonly target?: string;
  /** Make the stack where it does not exist; default false, so that a typo makes nothing. */
  readonly create?: boolean;
}

/** Where the engine looks for the stack file, which need not exist. That of `organization/project/dev` is that of `dev`. */
export const stackFileOf = (stack: string, { workDir = PROJECT_ROOT, configFile }: EngineOptions): string =>
  resolve(configFile ?? join(workDir, `Pulumi.${basename(stack)}.yaml`));

/**
 * The file with a stack's settings. To the engine a stack without it is one of defaults, and an `up` would make that of it.
 * @param stated the caller's own; default the one of this checkout
 * @throws SettingsNotFoundError
 */
export function settingsFile(stack: string, stated?: string): string {
  const file = stackFileOf(stack, stated === undefined ? {} : { configFile: stated });
  if (!existsSync(file)) throw new SettingsNotFoundError(stack, file);
  return file;
}

/** What the SDK's types leave out of a PulumiCommand. */
export interface Command {
  run(args: string[], ...others: readonly unknown[]): Promise<{ readonly stdout: string; readonly stderr: string }>;
}

/** By PATH: each asks the CLI for its version. */
const commands = new Map<string, Promise<PulumiCommand>>();

/** The CLI that the environment's PATH leads to; the Automation API on its own looks at this process's PATH alone. */
export function command(path: string): Promise<PulumiCommand> {
  const found = commands.get(path) ?? findCommand(path);
  commands.set(path, found);
  // It may be installed meanwhile.
  found.catch(() => commands.delete(path));
  return found;
}

async function findCommand(path: string): Promise<PulumiCommand> {
  const executable = `pulumi${PROGRAM_SUFFIX}`;
  const folder = path.split(delimiter).find((entry) => entry !== "" && existsSync(join(entry, executable)));
  return folder !== undefined && basename(folder) === "bin"
    ? PulumiCommand.get({ root: dirname(folder) })
    : PulumiCommand.get();
}

/**
 * `stack init` writes the salt into the stack file beside Pulumi.yaml; a scratch project keeps it out of the checkout.
 * @returns false where somebody else made the stack meanwhile
 */
async function createAside(stack: string, workDir: string, options: LocalWorkspaceOptions): Promise<boolean> {
  const project = parse(readFileSync(join(workDir, "Pulumi.yaml"), "utf8")) as { name: string };
  const scratch = mkdtempSync(join(tmpdir(), "kafka-platform-stack-"));
  try {
    writeFileSync(join(scratch, "Pulumi.yaml"), `name: ${project.name}\nruntime: nodejs\n`);
    await LocalWorkspace.createStack({ stackName: stack, workDir: scratch }, options);
    return true;
  } catch (error) {
    if (!(error instanceof StackAlreadyExistsError)) throw error;
    return false;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** What the engine runs with unless the caller says otherwise. */
export function engineEnvironment(env: Readonly<Record<string, string | undefined>>): Record<string, string> {
  const direct = env["no_grpc_proxy"] ?? env["no_proxy"] ?? env["NO_PROXY"];
  return {
    PULUMI_SKIP_UPDATE_CHECK: "true",
    NODE_NO_WARNINGS: "1",
    // A settings file without a word on encryption leaves it as it is; by default the engine would take the backend's own.
    PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: "true",
    // The program speaks to its engine on this machine, which no proxy leads to (pulumi#3274).
    no_grpc_proxy: [...(direct ? [direct] : []), "127.0.0.1", "localhost"].join(","),
  };
}

export interface OpenedStack {
  readonly stack: Stack;
  /** Whether it was made just now: it has no resources that a plan could take away. */
  readonly isNew: boolean;
}

/** The stack by this name, ready for operations. */
export async function openStack(name: string, options: EngineOptions): Promise<OpenedStack> {
  const workDir = options.workDir ?? PROJECT_ROOT;
  const env = { ...engineEnvironment({ ...process.env, ...options.env }), ...options.env };
  const workspace: LocalWorkspaceOptions = {
    workDir,
    envVars: env,
    pulumiCommand: await command(options.env?.["PATH"] ?? process.env["PATH"] ?? ""),
  };
  const args = { stackName: name, workDir };
  try {
    return { stack: await LocalWorkspace.selectStack(args, workspace), isNew: false };
  } catch (error) {
    if (!(error instanceof NoStack) || options.create !== true) throw error;
  }
  if (options.configFile === undefined) {
    return { stack: await LocalWorkspace.createStack(args, workspace), isNew: true };
  }
  const isNew = await createAside(name, workDir, workspace);
  return { stack: await LocalWorkspace.selectStack(args, workspace), isNew };
}
