/**
 * Defines the exit codes of agent commands, and writes the termination message that Kubernetes shows for a failed pod.
 */
import { existsSync, writeFileSync } from "node:fs";

/** The exit codes of all agent commands, as `--help` prints them. 64 is EX_USAGE from sysexits.h. */
export const AGENT_EXIT_CODES = { ok: 0, failed: 1, drift: 2, refused: 3, usage: 64 } as const;
export type AgentExitCode = (typeof AGENT_EXIT_CODES)[keyof typeof AGENT_EXIT_CODES];

/** Kubernetes keeps at most 4096 bytes of a container's termination message. */
const MAX_MESSAGE_BYTES = 4096;
const MAX_FIRST_LINE_BYTES = 1024;
/** The second line of a message that was too long. */
export const OMITTED_TEXT_MARKER = "[Part of this message is only in the pod's log.]";

/**
 * Writes the error lines of a failed run to the file that the kubelet reads (`terminationMessagePath`). It does
 * nothing if the file is not writable or does not exist, as on a workstation.
 */
export function writeTerminationMessage(path: string, lines: readonly string[]): void {
  if (!existsSync(path)) return;
  try {
    writeFileSync(path, formatTerminationMessage(lines));
  } catch {
    // The message only repeats stdout, so failing to write it must not change the exit code.
  }
}

/** A long message keeps its first line and its end, so that a reader can find the text between them in the log. */
export function formatTerminationMessage(errors: readonly string[]): string {
  const whole = errors.map((error) => `${error}\n`).join("");
  if (Buffer.byteLength(whole) <= MAX_MESSAGE_BYTES) return whole;
  const [first = "", ...rest] = whole.trimEnd().split("\n");
  const head = `${lastLinesWithinBytes([first], MAX_FIRST_LINE_BYTES).trimEnd()}\n${OMITTED_TEXT_MARKER}\n`;
  return head + lastLinesWithinBytes(rest, MAX_MESSAGE_BYTES - Buffer.byteLength(head));
}

/** Returns the part of a log from the first to the last line of a shortened message, or undefined if the log lacks it. */
export function restoreTerminationMessage(message: string, log: string): string | undefined {
  const [first = "", , ...rest] = message.trimEnd().split("\n");
  const lines = log.split("\n");
  const start = lines.findIndex((line) => line.startsWith(first));
  const end = lines.findLastIndex((line) => line.startsWith(rest.at(-1) ?? first));
  return start === -1 || end < start ? undefined : lines.slice(start, end + 1).join("\n");
}

/**
 * Returns the last complete lines that fit in `limit` bytes. If the last line alone is too long, it returns the start
 * of that line.
 */
export function lastLinesWithinBytes(lines: readonly string[], limit: number): string {
  const fitting: string[] = [];
  let remaining = limit;
  for (const line of [...lines].reverse()) {
    const bytes = Buffer.byteLength(line) + 1;
    if (bytes > remaining) break;
    fitting.unshift(line);
    remaining -= bytes;
  }
  if (fitting.length > 0) return `${fitting.join("\n")}\n`;
  return Buffer.from(lines.at(-1) ?? "")
    .subarray(0, limit)
    .toString("utf8")
    .replace(/�+$/, "");
}
