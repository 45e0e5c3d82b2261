/**
 * Defines a log event as one line of JSON, with the field names of the Elastic Common Schema (ECS). The layouts of the
 * JVMs are built from this module. wrapper.sh and reload4j/JsonLogs.java write the same fields in the same order.
 */

export interface LogEvent {
  /** In UTC, such as `2027-01-31T10:00:00.000Z`. */
  readonly "@timestamp": string;
  readonly "log.level": string;
  readonly message: string;
  readonly "error.stack_trace"?: string | undefined;
  readonly "log.logger": string;
  /** Only the events of a JVM's logging library have a thread. */
  readonly "process.thread.name"?: string | undefined;
}

/** ECS requires every event to state the version of the schema. */
export const ECS_VERSION = "1.2.0";

/** Returns an event's line without the line break. The order of the fields is fixed, because readers rely on it. */
export const formatLogEvent = (event: LogEvent): string =>
  JSON.stringify({
    "@timestamp": event["@timestamp"],
    "log.level": event["log.level"],
    message: event.message,
    "error.stack_trace": event["error.stack_trace"],
    "log.logger": event["log.logger"],
    "process.thread.name": event["process.thread.name"],
    "ecs.version": ECS_VERSION,
  });
