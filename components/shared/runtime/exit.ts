/**
 * Defines the exit codes of agent commands, and writes the termination message that Kubernetes shows for a failed pod.
 */
import { existsSync, writeFileSync } from "node:fs";

/** The exit codes of all agent commands, as `--help` prints them. 64 is EX_USAGE from sysexits.h. */
export const AGENT_EXIT_CODES = { ok: 0, failed: 1, drift: 2, refused: 3, usage: 64 } as const;
export type AgentExitCode = (typeof AGENT_EXIT_CODES)[keyof typeof AGENT_EXIT_CODES];

/** Kubernetes keeps at most 4096 bytes of a container's termination message. */
const MAX_MESSAGE_BYTES = 4096;

/**
 * Writes the last error lines of a failed run to the file that the kubelet reads (`terminationMessagePath`). It does
 * nothing if the file is not writable or does not exist, as on a workstation.
 */
export function writeTerminationMessage(path: string, lines: readonly string[]): void {
  if (!existsSync(path)) return;
  try {
    writeFileSync(path, lastLinesWithinBytes(lines, MAX_MESSAGE_BYTES));
  } catch {
    // The message only repeats stdout, so failing to write it must not change the exit code.
  }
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
