/** The program in a process of its own, which the engine connects to for a preview and the `up` after it. */
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { parseDocument } from "yaml";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { type Command, type EngineOptions, engineEnvironment } from "./engine.ts";

/** The program of a project that `kafka-platform init` has written. */
export const MAIN = "index.mjs";
export const PACKAGE_PROGRAM = 'export { default } from "kafka-platform/program";\n';

const SERVER = fileURLToPath(new URL("serveProgram.mjs", import.meta.url));
const CHECKOUT = join(import.meta.dirname, "..", "..");

export interface ProgramProcess {
  /** Where the engine finds it; undefined where it did not come up: the engine then starts the program itself, and says why it can't. */
  readonly address: Promise<string | undefined>;
  readonly stop: () => void;
}

/** Has operations share one, and ends it after them. */
export async function withProgram<O extends EngineOptions & { readonly program?: ProgramProcess | undefined }, T>(
  options: O,
  work: (options: O) => Promise<T>,
): Promise<T> {
  if (options.program) return work(options);
  const program = startProgram(options);
  try {
    return await work({ ...options, program });
  } finally {
    program?.stop();
  }
}

/** @returns undefined where the program of that project may have more than this package */
export function startProgram({ workDir = PROJECT_ROOT, env }: EngineOptions): ProgramProcess | undefined {
  if (!isPackageAlone(workDir)) return undefined;
  const child = spawn(process.execPath, [SERVER], {
    cwd: workDir,
    env: {
      ...process.env,
      ...engineEnvironment({ ...process.env, ...env }),
      ...env,
      PULUMI_NODEJS_ROOT_DIRECTORY: workDir,
    },
    stdio: ["ignore", "ignore", "inherit", "ipc"],
    // Ctrl-C on a terminal is for the engine alone, which ends the steps under way.
    detached: true,
  });
  const address = new Promise<string | undefined>((found) => {
    child.once("message", (port: number) => {
      found(`127.0.0.1:${port}`);
    });
    for (const end of ["error", "exit"])
      child.on(end, () => {
        found(undefined);
      });
  });
  return { address, stop: () => child.kill() };
}

/** Modules of a project's own may register resources as they load, which happens once in a process. */
function isPackageAlone(workDir: string): boolean {
  if (resolve(workDir) === CHECKOUT) return true;
  const [project, program] = [join(workDir, "Pulumi.yaml"), join(workDir, MAIN)];
  if (!existsSync(project) || !existsSync(program)) return false;
  return (
    parseDocument(readFileSync(project, "utf8")).get("main") === MAIN &&
    readFileSync(program, "utf8") === PACKAGE_PROGRAM
  );
}

/** Operations that run the program. */
const RUNNING: ReadonlySet<string | undefined> = new Set(["preview", "up"]);

/** The stack, whose operations have the engine run the program at this address. */
export function connected(stack: Stack, address: string): Stack {
  const command = stack.workspace.pulumiCommand as unknown as Command;
  const run: Command["run"] = (args, ...others) =>
    command.run(RUNNING.has(args[0]) ? [...args, `--client=${address}`] : args, ...others);
  return withOwn(stack, { workspace: withOwn(stack.workspace, { pulumiCommand: withOwn(command, { run }) }) });
}

const withOwn = <T extends object>(base: T, own: object): T =>
  Object.create(base, Object.getOwnPropertyDescriptors(own)) as T;
