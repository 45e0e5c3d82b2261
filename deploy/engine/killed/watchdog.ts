/**
 * Stops the engine and its plugins if this process is killed. The engine starts each plugin in a separate process group,
 * and a provider that loses its engine keeps working for at least five minutes.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { fileURLToPath } from "node:url";
import { OPERATION_ID_ENV } from "./operationProcesses.ts";

const STOP_SCRIPT = fileURLToPath(new URL("stopProcesses.mjs", import.meta.url));

export interface Watchdog {
  /** The variables that identify the engine and the processes that it starts. */
  readonly env: Readonly<Record<string, string>>;
  /** Ends the watchdog after the engine has succeeded. */
  readonly dismiss: () => void;
  /** Stops any plugins that remain, for example because only the engine was killed. It does nothing after `dismiss`. */
  readonly trigger: () => void;
}

/**
 * Starts a shell that waits for a line from this process. If the pipe closes without a line, the shell runs the script
 * that stops the processes. A waiting shell costs far less than a second Node.js process.
 * @returns undefined on Windows, which has no such shell
 */
export function startWatchdog(): Watchdog | undefined {
  if (process.platform === "win32") return undefined;
  const id = randomUUID();
  const shell = spawn("/bin/sh", ["-c", 'read -r line || exec "$@"', "sh", process.execPath, STOP_SCRIPT, id], {
    cwd: "/",
    stdio: ["pipe", "ignore", "ignore"],
    // The shell is detached so that it survives a signal to this process's group.
    detached: true,
  });
  // A deployment must also work without its watchdog.
  shell.on("error", () => undefined).unref();
  shell.stdin.on("error", () => undefined);
  return {
    env: { [OPERATION_ID_ENV]: id },
    dismiss: () => {
      shell.stdin.end("\n");
    },
    trigger: () => {
      shell.stdin.end();
    },
  };
}
