import { readFileSync } from "node:fs";

/**
 * An error whose message is shown to the user unchanged. The message explains what happened, where to look and what to
 * do.
 */
export class LocalSetupError extends Error {
  override readonly name = "LocalSetupError";
}

/**
 * Returns the last lines of a text file without a trailing newline, or an empty string if the file is missing.
 * @param lines the number of lines, 20 by default
 */
export function readLastLines(path: string, lines = 20): string {
  try {
    return readFileSync(path, "utf8").trimEnd().split("\n").slice(-lines).join("\n");
  } catch {
    return "";
  }
}

/** Creates an error that includes the end of a component's log and the path of the full log. */
export function errorWithLogTail(message: string, log: string): LocalSetupError {
  const logTail = readLastLines(log);
  return new LocalSetupError(`${message}\n${logTail === "" ? "(its log is empty)" : logTail}\nFull log: ${log}`);
}

/** Returns the message of a thrown value. */
export function messageFromThrownValue(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
