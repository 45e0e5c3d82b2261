/** Finds and stops the processes of one run of the engine, by a variable that all of them inherit. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

export const OPERATION_ID_ENV = "KAFKA_PLATFORM_OPERATION_ID";

/**
 * Only Pulumi's processes are stopped. A credential plugin may have started a browser or a key agent, which inherits the
 * variable too.
 */
const ENGINE_COMMAND = /(^|\/)pulumi /;
const PLUGIN_COMMAND = /(^|\/)pulumi-(resource|language|analyzer)-[^/ ]+ |\/@pulumi\/pulumi\/cmd\//;

interface RunningProcess {
  readonly pid: number;
  readonly command: string;
}

function listOnLinux(variable: string): RunningProcess[] {
  const pids = readdirSync("/proc").map(Number).filter(Number.isInteger);
  return pids.flatMap((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/environ`, "utf8").split("\0").includes(variable)) return [];
      return [{ pid, command: readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ") }];
    } catch {
      // The process has exited, or belongs to another user.
      return [];
    }
  });
}

/** With `-E`, the `ps` of macOS appends the environment to the command. */
function listWithPs(variable: string): RunningProcess[] {
  const table = execFileSync("/bin/ps", ["-xwwE", "-o", "pid=,command="], { encoding: "utf8", maxBuffer: 2 ** 28 });
  return table
    .split("\n")
    .filter((line) => line.includes(` ${variable}`))
    .map((line) => ({ pid: Number.parseInt(line, 10), command: line.replace(/^ *\d+ +|(?<= )\w+=.*/g, "") }));
}

/**
 * The engine cannot stop gracefully, because it exits as soon as it writes to the closed output. It is killed first, since
 * it would otherwise record the loss of a provider as a failed step, and forget the object that the step may have created.
 */
export function stopOperationProcesses(id: string): void {
  const list = process.platform === "linux" ? listOnLinux : listWithPs;
  for (const pattern of [ENGINE_COMMAND, PLUGIN_COMMAND]) {
    for (const { pid } of list(`${OPERATION_ID_ENV}=${id}`).filter(({ command }) => pattern.test(command))) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process has already exited.
      }
    }
  }
}
