/**
 * Runs the program in a separate process, which the engine reuses for a preview and the deployment that follows it. This
 * file must import only types from Pulumi, so that a command can start the process before it loads the SDK.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { parseDocument } from "yaml";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { engineEnvironment } from "../engineEnvironment.ts";
import { PROGRAM_ENTRY_FILE, runsOnlyThisPackage } from "../entryFile.mjs";
import type { EngineOptions, PulumiCliRunner } from "./engine.ts";

const SERVER_SCRIPT = fileURLToPath(new URL("serveProgram.mjs", import.meta.url));
const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");

export interface ProgramProcess {
  /**
   * The address that the engine connects to. It is undefined if the process failed to start, in which case the engine
   * starts the program itself and reports the error.
   */
  readonly address: Promise<string | undefined>;
  /** Passes the variables of the next run to the process, and returns its address. A process without this method is not used. */
  readonly prepareRun?: (env: Readonly<Record<string, string>>) => ProgramProcess["address"];
  readonly stop: () => void;
}

/** Shares one program process among the operations in `work`, and stops it afterwards. */
export async function withProgramProcess<
  O extends EngineOptions & { readonly program?: ProgramProcess | undefined },
  T,
>(options: O, work: (options: O) => Promise<T>): Promise<T> {
  if (options.program) return work(options);
  const program = startProgramProcess(options);
  try {
    return await work({ ...options, program });
  } finally {
    program?.stop();
  }
}

interface StartedProcess {
  readonly child: ChildProcess;
  readonly workDir: string;
  readonly env: NodeJS.ProcessEnv;
  readonly address: ProgramProcess["address"];
}

/** A process that is already loading the program, and that no operation uses yet. */
let spare: StartedProcess | undefined;

/**
 * The variables that a command adds while it prepares. They can be passed to a running process, because neither Node.js
 * nor a module reads them before the program runs.
 */
const LATE_VARIABLE =
  /^(PATH|KUBECONFIG|NO_PROXY|no_grpc_proxy|KAFKA_PLATFORM_(NOW|WHILE_PAUSED|CLUSTER_IS_SELECTED)|PULUMI_(HOME|BACKEND_URL|CONFIG_PASSPHRASE|DISABLE_AUTOMATIC_PLUGIN_ACQUISITION))$/;

const programEnvironment = (options: EngineOptions): NodeJS.ProcessEnv => ({
  ...process.env,
  ...engineEnvironment(options),
  PULUMI_NODEJS_ROOT_DIRECTORY: options.workDir ?? PROJECT_ROOT,
});

/**
 * Starts a process for the next call of {@link startProgramProcess}, so that the program loads while a command prepares.
 * @returns a function that stops the process, unless an operation has taken it over
 */
export function startSpareProgramProcess(): () => void {
  try {
    if (canServeProgram(PROJECT_ROOT)) spare ??= spawnProgram(PROJECT_ROOT, programEnvironment({}));
  } catch {
    // The operation tries again, and reports the error.
  }
  return stopSpare;
}

function stopSpare(): void {
  spare?.child.kill();
  spare = undefined;
}

/** Returns the spare process if it will behave like a process that was started in this folder with these variables. */
function takeSpare(workDir: string, env: NodeJS.ProcessEnv): StartedProcess | undefined {
  const candidate = spare;
  if (candidate === undefined) return undefined;
  const canBeSet = (name: string): boolean =>
    env[name] === candidate.env[name] || (env[name] !== undefined && LATE_VARIABLE.test(name));
  const isUsable =
    candidate.child.connected &&
    candidate.workDir === workDir &&
    Object.keys({ ...candidate.env, ...env }).every(canBeSet);
  if (isUsable) spare = undefined;
  else stopSpare();
  return isUsable ? candidate : undefined;
}

/**
 * Starts the program process.
 * @returns undefined if the project's program may contain more than this package
 */
export function startProgramProcess(options: EngineOptions): ProgramProcess | undefined {
  const { workDir = PROJECT_ROOT } = options;
  if (!canServeProgram(workDir)) return undefined;
  const env = programEnvironment(options);
  const { child, address } = takeSpare(workDir, env) ?? spawnProgram(workDir, env);
  const prepareRun: ProgramProcess["prepareRun"] = async (runEnv) => {
    const found = await address;
    // The engine has yet to start, so this message arrives before its request. If the process has died, the engine
    // reports that.
    if (found !== undefined) child.send({ ...env, ...runEnv }, () => undefined);
    return found;
  };
  return { address, prepareRun, stop: () => child.kill() };
}

function spawnProgram(workDir: string, env: NodeJS.ProcessEnv): StartedProcess {
  const child = spawn(process.execPath, [SERVER_SCRIPT], {
    cwd: workDir,
    env,
    stdio: ["ignore", "ignore", "inherit", "ipc"],
    // The process is detached so that Ctrl-C reaches only the engine, which then finishes the running steps.
    detached: true,
  });
  const address = new Promise<string | undefined>((resolveAddress) => {
    child.once("message", (port: number) => {
      resolveAddress(`127.0.0.1:${port}`);
    });
    for (const end of ["error", "exit"])
      child.on(end, () => {
        resolveAddress(undefined);
      });
  });
  return { child, workDir, env, address };
}

/**
 * A custom program cannot be reused, because its modules may register resources on load, which happens only once per
 * process.
 */
function canServeProgram(workDir: string): boolean {
  const file = join(workDir, "Pulumi.yaml");
  // Pulumi prefers Pulumi.json, which may describe another program.
  if (!existsSync(file) || existsSync(join(workDir, "Pulumi.json"))) return false;
  const project = parseDocument(readFileSync(file, "utf8"));
  const textAt = (...path: string[]): string => {
    const value = project.getIn(path);
    return typeof value === "string" ? value : "";
  };
  const [main, nodeOptions] = [textAt("main"), textAt("runtime", "options", "nodeargs")];
  // A program in another folder would need another working directory.
  if (main !== "" && main !== PROGRAM_ENTRY_FILE) return false;
  return runsOnlyThisPackage({ program: resolve(workDir, main), nodeOptions }, PACKAGE_ROOT);
}

/** Returns a view of the stack whose operations make the engine use the program process at this address. */
export const connectStackToProgram = (stack: Stack, address: string): Stack =>
  withEngineFlag(stack, ["preview", "up"], `--client=${address}`);

/** Returns a view of the stack that adds a flag to these commands of the Pulumi CLI. */
export function withEngineFlag(stack: Stack, commands: readonly string[], flag: string): Stack {
  const command = stack.workspace.pulumiCommand as unknown as PulumiCliRunner;
  const run: PulumiCliRunner["run"] = (args, ...others) =>
    command.run(commands.includes(args[0] ?? "") ? [...args, flag] : args, ...others);
  return withOverrides(stack, {
    workspace: withOverrides(stack.workspace, { pulumiCommand: withOverrides(command, { run }) }),
  });
}

/** Returns a view of the stack whose operations run the engine with these additional variables. */
export const withEngineVariables = (stack: Stack, env: Readonly<Record<string, string>>): Stack =>
  withOverrides(stack, {
    workspace: withOverrides(stack.workspace, { envVars: { ...stack.workspace.envVars, ...env } }),
  });

const withOverrides = <T extends object>(base: T, overrides: object): T =>
  Object.create(base, Object.getOwnPropertyDescriptors(overrides)) as T;
