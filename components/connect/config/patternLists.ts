/** Lists of patterns in the settings of connectors. */
import { type Connector, MOVED_GROUPS } from "./connector.ts";

/** A copy's settings that leave out groups besides those that it leaves out anyway. @param moved patterns, as a list */
export const leavingMoved = (config: Connector["config"], moved: string | undefined): Connector["config"] =>
  moved
    ? {
        ...config,
        [MOVED_GROUPS]: moved,
        "groups.exclude": joined([config["groups.exclude"] ?? "", moved].filter((list) => list !== "")),
      }
    : config;

/** As Kafka reads a list; it refuses one that names something twice. */
export const joined = (patterns: readonly string[]): string => [...new Set(listed(patterns))].join(",");

/** Each pattern by itself: Kafka splits a list at every comma. */
export const listed = (patterns: readonly string[]): string[] =>
  patterns.flatMap((pattern) => pattern.split(",").map((part) => part.trim()));
