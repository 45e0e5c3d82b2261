/**
 * The patterns with which log4j 2 and Logback write JSON. Their own JSON layouts cannot be used, because Kafka's image
 * lacks the jar log4j-layout-template-json, and the Logback of most ZooKeeper releases has no JSON encoder.
 */
import { formatLogEvent } from "./events.ts";
import { EVENT_PIPE_VARIABLE } from "./wrapper.ts";

const TIME_FORMAT = "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'";

/** The file to which a JVM writes its events. A pod that predates the switch to JSON has no pipe, and uses its output. */
export const eventPipeLookup = (prefix: "env:" | ""): string => `\${${prefix}${EVENT_PIPE_VARIABLE}:-/dev/stdout}`;

/** Adds the optional field for the stack trace where `formatLogEvent` puts it. */
const withStackTrace = (pattern: string, field: string): string =>
  pattern.replace(',"log.logger"', (next) => field + next);

const escapeForLog4j2 = (converter: string): string => `%enc{${converter}}{JSON}`;

/**
 * The layout must also set `alwaysWriteExceptions=false`, or log4j appends a stack trace as text.
 * @param message the pattern for the unescaped message
 */
export function log4j2JsonPattern(message = "%m", hasStackTrace = true): string {
  const pattern = formatLogEvent({
    "@timestamp": `%d{${TIME_FORMAT}}{UTC}`,
    "log.level": "%p",
    message: escapeForLog4j2(message),
    "log.logger": escapeForLog4j2("%c"),
    "process.thread.name": escapeForLog4j2("%t"),
  });
  // `%ex` begins with a space or a line break if text precedes it, but `%replace` gives it an empty buffer.
  const stackTrace = `%notEmpty{,"error.stack_trace":"${escapeForLog4j2("%replace{%ex}{^ }{}")}"}`;
  return `${hasStackTrace ? withStackTrace(pattern, stackTrace) : pattern}%n`;
}

/** Logback cannot escape for JSON, so each pair is a regular expression and its replacement, in the order of use. */
const LOGBACK_ESCAPES: readonly (readonly [string, string])[] = [
  [String.raw`[\x22\x5c]`, String.raw`\\$0`],
  [String.raw`\x0a`, String.raw`\\n`],
  [String.raw`\x0d`, String.raw`\\r`],
  [String.raw`\x09`, String.raw`\\t`],
  [String.raw`[\x00-\x1f]`, String.raw`\\ufffd`],
];

const logbackReplace = (converter: string, [regex, replacement]: readonly [string, string]): string =>
  `%replace(${converter}){'${regex}','${replacement}'}`;
const escapeForLogback = (converter: string): string => LOGBACK_ESCAPES.reduce(logbackReplace, converter);

export function logbackJsonPattern(): string {
  const line = formatLogEvent({
    "@timestamp": "<time>",
    "log.level": "%level",
    message: "<msg>",
    "log.logger": "<logger>",
    "process.thread.name": "<thread>",
  });
  // The placeholders keep the quotes and backslashes of the converters from being escaped as JSON.
  const pattern = line.replace(/<(\w+)>/g, (_, name: string) =>
    name === "time" ? `%d{"${TIME_FORMAT}",UTC}` : escapeForLogback(`%${name}`),
  );
  const stackTrace = logbackReplace(escapeForLogback("%ex"), ["(?s).+", ',"error.stack_trace":"$0"']);
  // Without `%nopex`, Logback would not notice the nested `%ex`, and would append the stack trace as text.
  return `${withStackTrace(pattern, stackTrace)}%n%nopex`;
}
