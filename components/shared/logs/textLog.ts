/**
 * Turns JSON log events back into the lines of a text log, so that everything that reads a log handles a single format.
 * Each line is examined separately, because pods with both formats run side by side while the format changes.
 */

import { type JsonObject, listLeafValues } from "../settings/path.ts";
import { ECS_VERSION, type LogEvent } from "./events.ts";

const EVENT_START = '{"@timestamp":"';
const MESSAGE_KEY = 'message":"';
const EVENT_END = `"ecs.version":"${ECS_VERSION}"}`;

/** Returns a log or a termination message as text. Text stays as it is, also where it precedes an event on its line. */
export const toTextLog = (log: string): string =>
  log.includes(EVENT_START) || log.includes(EVENT_END) ? log.split("\n").map(toTextLine).join("\n") : log;

function toTextLine(line: string): string {
  const start = line.indexOf(EVENT_START);
  const event = start === -1 ? undefined : parseEvent(line.slice(start));
  if (event) return line.slice(0, start) + formatAsText(event);
  return start === -1 && line.endsWith(EVENT_END) ? recoverCutEvent(line) : line;
}

function parseEvent(json: string): LogEvent | undefined {
  try {
    // The web UI nests the fields, as in `{"log":{"level":"INFO"}}`.
    const fields = listLeafValues(JSON.parse(json) as JsonObject).map(([path, value]) => [path.join("."), value]);
    const event = Object.fromEntries(fields) as LogEvent;
    return typeof event.message === "string" ? event : undefined;
  } catch {
    return undefined;
  }
}

/** The events of a logging library get the layout of Kafka's text log. Other programs print only their messages. */
function formatAsText(event: LogEvent): string {
  const { "@timestamp": time, "log.level": level, message, "log.logger": logger } = event;
  const stackTrace = event["error.stack_trace"]?.trimEnd();
  const line = event["process.thread.name"] === undefined ? message : `[${time}] ${level} ${message} (${logger})`;
  if (stackTrace === undefined) return line;
  return stackTrace.startsWith(line) ? stackTrace : `${line}\n${stackTrace}`;
}

/**
 * Kubernetes counts bytes when it takes the end of a log, so the first event may lack its beginning. The fields before
 * the message contain no spaces, which separates them from any text that precedes the event.
 */
function recoverCutEvent(line: string): string {
  const end = line.lastIndexOf('","log.logger":"');
  if (end === -1) return line.slice(0, line.lastIndexOf(" ") + 1);
  const key = line.indexOf(MESSAGE_KEY);
  const before = key === -1 ? "" : line.slice(0, line.lastIndexOf(" ", key) + 1);
  const escaped = line.slice(key === -1 ? 0 : key + MESSAGE_KEY.length, end);
  const toCharacter = (sequence: string): string => JSON.parse(`"${sequence}"`) as string;
  const text = escaped
    .replace('","error.stack_trace":"', "\\n")
    .replace(/\\(?:["\\bfnrt]|u[\da-fA-F]{4})/g, toCharacter);
  return before + text.trimEnd();
}
