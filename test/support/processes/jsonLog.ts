/** Parses JSON logs strictly, as a log collector would. */
import assert from "node:assert/strict";
import type { LogEvent } from "../../../components/shared/logs/events.ts";

/** Fails unless every line is a JSON object with the fields that all events have. */
export function parseJsonLog(log: string, source = "the log"): LogEvent[] {
  if (log === "") return [];
  return log
    .replace(/\n$/, "")
    .split("\n")
    .map((line) => {
      const problem = `${source} has a line that is not an event: ${line.slice(0, 500)}`;
      assert.doesNotThrow(() => JSON.parse(line), problem);
      const event = JSON.parse(line) as LogEvent;
      assert.match(event["@timestamp"], /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/, problem);
      assert.match(event["log.level"], /^(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)$/, problem);
      assert.deepEqual([typeof event.message, typeof event["log.logger"]], ["string", "string"], problem);
      return event;
    });
}
