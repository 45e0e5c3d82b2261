/** Handles the comma-separated pattern lists in connector configs. */
import { type ConnectorSpec, MOVED_GROUPS_CONNECTOR_KEY } from "./connector.ts";

/**
 * Returns a mirror's config with the moved groups added to the groups that it already excludes.
 * @param moved a comma-separated list of patterns
 */
export const withMovedGroupsExcluded = (
  config: ConnectorSpec["config"],
  moved: string | undefined,
): ConnectorSpec["config"] =>
  moved
    ? {
        ...config,
        [MOVED_GROUPS_CONNECTOR_KEY]: moved,
        "groups.exclude": joinPatternList([config["groups.exclude"] ?? "", moved].filter((list) => list !== "")),
      }
    : config;

/** Joins patterns into a Kafka list. It removes duplicates, because Kafka rejects them. */
export const joinPatternList = (patterns: readonly string[]): string =>
  [...new Set(splitPatternList(patterns))].join(",");

/** Splits the patterns at every comma, as Kafka does. */
export const splitPatternList = (patterns: readonly string[]): string[] =>
  patterns.flatMap((pattern) => pattern.split(",").map((part) => part.trim()));
