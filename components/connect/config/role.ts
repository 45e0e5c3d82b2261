/** Tells sinks from sources, as far as a stack file shows which of the two a connector is. */

import type { DeclaredConnector } from "../settings.ts";

export const TOPICS_REGEX_KEY = "topics.regex";
export const SINK_GROUP_KEY = "consumer.override.group.id";

const DEBEZIUM_SOURCE = /^io\.debezium\.connector\.(?!jdbc\.)(?!.*Sink)/;

export const isDebeziumSource = (className: string): boolean => DEBEZIUM_SOURCE.test(className);

/** MirrorMaker's connectors read another cluster with their own clients, and give keys such as `topics` their own meaning. */
export const isMirrorConnector = (className: string): boolean =>
  /(?:^|\.)Mirror(?:Source|Checkpoint|Heartbeat)(?:Connector)?$/.test(className);

/** Nearly all classes have their role in their name. For the others, it follows from what the connector subscribes to. */
export function isSink({ class: className, topics = [], writes = [], config = {} }: DeclaredConnector): boolean {
  const shortName = className.slice(className.lastIndexOf(".") + 1);
  if (shortName.includes("Sink")) return true;
  if (shortName.includes("Source") || isDebeziumSource(className)) return false;
  return config[TOPICS_REGEX_KEY] !== undefined || (topics.length > 0 && writes.length === 0);
}

/** Returns the consumer group of a sink. */
export const sinkGroup = (name: string, config: DeclaredConnector["config"]): string =>
  config?.[SINK_GROUP_KEY]?.trim() ?? `connect-${name}`;
