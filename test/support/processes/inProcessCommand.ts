/**
 * Runs a command of deploy/commands/ inside the test's process. A process of its own would spend nearly all of its time
 * loading modules. Use a real process to test signals or standard input, or to run two commands at once.
 */
import { mock } from "node:test";
import { pathToFileURL } from "node:url";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../paths.ts";

export interface CommandResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

let runCount = 0;

/** Returns the exit code and the output. Calls must not overlap, because each one changes the state of the process. */
export async function runCommandInProcess(
  name: "backup" | "config" | "dr" | "init" | "render" | "request",
  args: readonly string[],
  cwd = PROJECT_ROOT,
): Promise<CommandResult> {
  const before = { argv: process.argv, exitCode: process.exitCode, cwd: process.cwd() };
  const output = { stdout: "", stderr: "" };
  // The result is fixed at the moment of the exit, because the command may catch the error that stands in for it.
  const exits: CommandResult[] = [];
  const stubs = [
    ...(["stdout", "stderr"] as const).map((stream) =>
      mock.method(process[stream], "write", (text: string) => {
        output[stream] += text;
        return true;
      }),
    ),
    mock.method(process, "exit", (code?: number): never => {
      exits.push({ status: Number(code ?? process.exitCode ?? 0), ...output });
      throw new Error(`${name} has exited`);
    }),
  ];
  try {
    process.chdir(cwd);
    process.argv = [process.execPath, `kafka-platform ${name}`, ...args];
    process.exitCode = 0;
    runCount += 1;
    // The query makes Node evaluate the module again. The modules that it imports are loaded only once.
    await import(`${pathToFileURL(projectPath("deploy", "commands", `${name}.ts`)).href}?run=${runCount}`);
    return exits[0] ?? { status: process.exitCode, ...output };
  } catch (error) {
    if (exits[0]) return exits[0];
    throw error;
  } finally {
    for (const stub of stubs) stub.mock.restore();
    process.chdir(before.cwd);
    process.argv = before.argv;
    process.exitCode = before.exitCode;
  }
}
