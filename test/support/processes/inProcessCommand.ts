/**
 * Runs a command inside the test's process, because a separate process would spend nearly all of its time loading
 * modules. Use a real process to test signals or standard input, or to run two commands at once.
 */
import { mock } from "node:test";
import { runCommandLine } from "../../../cli/main.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";

export interface CommandResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Returns the exit code and the output. Calls must not overlap, because each one changes the state of the process. */
export async function runCommandInProcess(
  name: string,
  args: readonly string[] = [],
  cwd = PROJECT_ROOT,
): Promise<CommandResult> {
  const before = { exitCode: process.exitCode, cwd: process.cwd() };
  const output = { stdout: "", stderr: "" };
  const stubs = (["stdout", "stderr"] as const).map((stream) =>
    mock.method(process[stream], "write", (text: string) => {
      output[stream] += text;
      return true;
    }),
  );
  try {
    process.chdir(cwd);
    process.exitCode = 0;
    await runCommandLine([name, ...args]);
    return { status: process.exitCode, ...output };
  } finally {
    for (const stub of stubs) stub.mock.restore();
    process.chdir(before.cwd);
    process.exitCode = before.exitCode;
  }
}
