/** Runs the program in a separate process, which the engine reuses for a preview and the deployment that follows it. */
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { parseDocument } from "yaml";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { type EngineOptions, engineEnvironment, type PulumiCliRunner } from "./engine.ts";

/** The entry file of a project that `kafka-platform init` created. */
export const PROGRAM_ENTRY_FILE = "index.mjs";
export const PROGRAM_ENTRY_SOURCE = 'export { default } from "kafka-platform/program";\n';

const SERVER_SCRIPT = fileURLToPath(new URL("serveProgram.mjs", import.meta.url));
const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");

export interface ProgramProcess {
  /**
   * The address that the engine connects to. It is undefined if the process failed to start, in which case the engine
   * starts the program itself and reports the error.
   */
  readonly address: Promise<string | undefined>;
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

/**
 * Starts the program process.
 * @returns undefined if the project's program may contain more than this package
 */
export function startProgramProcess(options: EngineOptions): ProgramProcess | undefined {
  const { workDir = PROJECT_ROOT } = options;
  if (!runsOnlyThisPackage(workDir)) return undefined;
  const child = spawn(process.execPath, [SERVER_SCRIPT], {
    cwd: workDir,
    env: {
      ...process.env,
      ...engineEnvironment(options),
      PULUMI_NODEJS_ROOT_DIRECTORY: workDir,
    },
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
  return { address, stop: () => child.kill() };
}

/**
 * A custom program cannot be reused, because its modules may register resources on load, which happens only once per
 * process.
 */
function runsOnlyThisPackage(workDir: string): boolean {
  if (resolve(workDir) === PACKAGE_ROOT) return true;
  const [project, program] = [join(workDir, "Pulumi.yaml"), join(workDir, PROGRAM_ENTRY_FILE)];
  if (!existsSync(project) || !existsSync(program)) return false;
  return (
    parseDocument(readFileSync(project, "utf8")).get("main") === PROGRAM_ENTRY_FILE &&
    readFileSync(program, "utf8") === PROGRAM_ENTRY_SOURCE
  );
}

/** The CLI commands that run the program. */
const PROGRAM_COMMANDS: ReadonlySet<string | undefined> = new Set(["preview", "up"]);

/** Returns a view of the stack whose operations make the engine use the program process at this address. */
export function connectStackToProgram(stack: Stack, address: string): Stack {
  const command = stack.workspace.pulumiCommand as unknown as PulumiCliRunner;
  const run: PulumiCliRunner["run"] = (args, ...others) =>
    command.run(PROGRAM_COMMANDS.has(args[0]) ? [...args, `--client=${address}`] : args, ...others);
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
