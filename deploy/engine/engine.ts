/** Opens one of this program's stacks through the Pulumi CLI on PATH. A missing stack is created only on request. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import {
  LocalWorkspace,
  type LocalWorkspaceOptions,
  PulumiCommand,
  type Stack,
} from "@pulumi/pulumi/automation/index.js";
import { parse, stringify } from "yaml";
import { EXECUTABLE_SUFFIX } from "../../local/host.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { engineEnvironment } from "../engineEnvironment.ts";
import { isAutomationError } from "../errorText.ts";
import { SettingsNotFoundError } from "./errors.ts";

export interface EngineOptions {
  /** The folder that contains Pulumi.yaml. Defaults to this checkout. */
  readonly workDir?: string;
  /** Extra environment variables for the engine, such as PATH, PULUMI_HOME, PULUMI_BACKEND_URL and KUBECONFIG. */
  readonly env?: Readonly<Record<string, string>>;
  /** A stack file to use instead of Pulumi.<stack>.yaml. The engine writes its encryption salt to this file. */
  readonly configFile?: string;
  /**
   * The flags that select the same stack on the command line, such as `--local`. Error messages include them in
   * suggested commands.
   */
  readonly target?: string;
  /** Creates the stack if it does not exist. Defaults to false, so that a typo does not create a stack. */
  readonly create?: boolean;
  /** Restarts pods although no maintenance window is open. Defaults to false. */
  readonly now?: boolean | undefined;
  /** Deploys an unattended stack although it is paused. Defaults to false. */
  readonly whilePaused?: boolean | undefined;
}

/**
 * Returns the path where the engine expects the stack file, which may not exist. `organization/project/dev` uses the
 * same file as `dev`.
 */
export const stackFilePath = (stack: string, { workDir = PROJECT_ROOT, configFile }: EngineOptions): string =>
  resolve(configFile ?? join(workDir, `Pulumi.${basename(stack)}.yaml`));

/**
 * Returns the path of a stack's settings file. The file must exist, because the engine would otherwise reset the stack
 * to the defaults.
 * @param customPath a path that the caller chose. Defaults to the stack file in this checkout.
 * @throws SettingsNotFoundError
 */
export function requireStackFile(stack: string, customPath?: string): string {
  const file = stackFilePath(stack, customPath === undefined ? {} : { configFile: customPath });
  if (!existsSync(file)) throw new SettingsNotFoundError(stack, file);
  return file;
}

/** The method of PulumiCommand that the SDK's types omit. */
export interface PulumiCliRunner {
  run(args: string[], ...others: readonly unknown[]): Promise<{ readonly stdout: string; readonly stderr: string }>;
}

/** The CLI is cached for each PATH value, because every lookup runs it to get its version. */
const cliByPath = new Map<string, Promise<PulumiCommand>>();

/** Finds the Pulumi CLI on the given PATH. The Automation API would search only this process's PATH. */
export function getPulumiCli(path: string): Promise<PulumiCommand> {
  const found = cliByPath.get(path) ?? findPulumiCli(path);
  cliByPath.set(path, found);
  // Failures are not cached, because the CLI may be installed later.
  found.catch(() => cliByPath.delete(path));
  return found;
}

async function findPulumiCli(path: string): Promise<PulumiCommand> {
  const executable = `pulumi${EXECUTABLE_SUFFIX}`;
  const folder = path.split(delimiter).find((entry) => entry !== "" && existsSync(join(entry, executable)));
  return folder !== undefined && basename(folder) === "bin"
    ? PulumiCommand.get({ root: dirname(folder) })
    : PulumiCommand.get();
}

/**
 * Creates a stack from a temporary project, because `stack init` would otherwise write the salt into the checkout's
 * stack file.
 * @returns false if another process created the stack first
 */
async function createStackInTempProject(
  stack: string,
  workDir: string,
  options: LocalWorkspaceOptions,
): Promise<boolean> {
  const project = parse(readFileSync(join(workDir, "Pulumi.yaml"), "utf8")) as {
    name: string;
    backend?: { url?: string };
  };
  // Without the project's backend, the stack would be created in the backend of `pulumi login`.
  const url = project.backend?.url?.replace(/(?<=^file:\/\/)[^/~][^?]*/, (folder) => resolve(workDir, folder));
  const scratch = mkdtempSync(join(tmpdir(), "kafka-platform-stack-"));
  try {
    writeFileSync(
      join(scratch, "Pulumi.yaml"),
      stringify({ name: project.name, runtime: "nodejs", ...(url ? { backend: { url } } : {}) }),
    );
    await LocalWorkspace.createStack({ stackName: stack, workDir: scratch }, options);
    return true;
  } catch (error) {
    if (!isAutomationError(error, "StackAlreadyExistsError")) throw error;
    return false;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

export interface OpenedPulumiStack {
  readonly stack: Stack;
  /** Whether the stack was just created, in which case it has no resources to lose. */
  readonly isNew: boolean;
}

/** Selects the stack with this name, and creates it first if `options.create` allows that. */
export async function openPulumiStack(name: string, options: EngineOptions): Promise<OpenedPulumiStack> {
  const workDir = options.workDir ?? PROJECT_ROOT;
  const workspace: LocalWorkspaceOptions = {
    workDir,
    envVars: engineEnvironment(options),
    pulumiCommand: await getPulumiCli(options.env?.["PATH"] ?? process.env["PATH"] ?? ""),
  };
  const args = { stackName: name, workDir };
  try {
    return { stack: await LocalWorkspace.selectStack(args, workspace), isNew: false };
  } catch (error) {
    if (!isAutomationError(error, "StackNotFoundError") || options.create !== true) throw error;
  }
  if (options.configFile === undefined) {
    return { stack: await LocalWorkspace.createStack(args, workspace), isNew: true };
  }
  const isNew = await createStackInTempProject(name, workDir, workspace);
  return { stack: await LocalWorkspace.selectStack(args, workspace), isNew };
}
