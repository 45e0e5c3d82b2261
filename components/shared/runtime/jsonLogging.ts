/** Makes one of the platform's Node.js programs write everything as JSON events, including warnings and crashes. */
import { formatLogEvent } from "../logs/events.ts";
import { LOG_FORMAT_VARIABLE } from "../logs/format.ts";
import { AGENT_EXIT_CODES } from "./exit.ts";
import type { OutputStreams } from "./reporter.ts";

/** Matches the warnings of the platform's programs, and those of Node.js. */
const WARNING = /^(?:warning: |\(node:\d+\) )/;

/**
 * Replaces the `write` methods of the standard streams, so that libraries and Node.js itself are covered too. Each call
 * becomes one event. All events go to standard output, so that they keep their order.
 * @param logger the name of the program
 * @returns the streams for a reporter, or undefined if the environment does not ask for JSON
 */
export function startJsonLogging(logger: string): OutputStreams | undefined {
  if (process.env[LOG_FORMAT_VARIABLE] !== "json") return undefined;
  const write = process.stdout.write.bind(process.stdout);
  const toLine = (level: string, text: string, stackTrace?: string): string => {
    const message = text.replace(/\n$/, "");
    if (message === "") return "";
    const event = { "@timestamp": new Date().toISOString(), "log.level": level, message, "log.logger": logger };
    return `${formatLogEvent({ ...event, "error.stack_trace": stackTrace })}\n`;
  };
  for (const stream of [process.stdout, process.stderr]) {
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
      const text = typeof chunk === "string" ? chunk : Buffer.from(chunk).toString();
      const done = rest.find((argument) => typeof argument === "function") as (() => void) | undefined;
      return write(toLine(WARNING.test(text) ? "WARN" : "INFO", text), done);
    };
  }
  // Node.js would print the error without using the streams. Unhandled rejections end up here too.
  process.on("uncaughtException", (error: unknown) => {
    const line = toLine("FATAL", String(error), error instanceof Error ? error.stack : undefined);
    write(line, () => process.exit(AGENT_EXIT_CODES.failed));
  });
  return { out: process.stdout, err: process.stderr, failures: { write: (text) => write(toLine("ERROR", text)) } };
}
