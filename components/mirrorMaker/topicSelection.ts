/** Works out which topics a stack intends to replicate, so that the rules can check them. */

import { SCHEMA_REGISTRY_TOPICS } from "../schemaRegistry/distributions.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { matchesWholeName } from "./filters.ts";
import { type MirrorMakerSettingsView, type RemoteClusterSettings, remoteClusterEntries } from "./flows.ts";
import { createPatternMatcher } from "./patternMatcher.ts";

export const mirrorSettingPath = (alias: string, key: string): string => `mirrorMaker.clusters.${alias}.${key}`;

/** Returns the remote clusters that are not marked absent, including paused ones. */
export const listNonAbsentMirrors = (stack: MirrorMakerSettingsView) =>
  remoteClusterEntries(stack).filter(([, { state }]) => state !== "absent");

/** Returns the topic names among the patterns, leaving out real regular expressions. */
export const literalTopicNames = (patterns: readonly string[]): string[] =>
  patterns.map((pattern) => pattern.replaceAll("\\.", ".")).filter((name) => /^[\w.-]+$/.test(name));

/** Removes duplicate findings, which occur when several flows share a topic list. */
export const uniqueFindings = (findings: readonly RuleFinding[]): RuleFinding[] =>
  [...Map.groupBy(findings, ({ path, found }) => JSON.stringify([path, found])).values()].flatMap((equal) =>
    equal.slice(0, 1),
  );

/** Returns the settings path of the topic list that applies to a remote cluster. */
export const mirrorTopicsSettingPath = (alias: string, { topics }: RemoteClusterSettings): string =>
  topics === undefined ? "mirrorMaker.topics" : mirrorSettingPath(alias, "topics");

/** Only a catch-all pattern matches these arbitrary names by accident. */
const SAMPLE_TOPIC_NAMES = ["a", "orders", "Some.other-topic_1"];

/** Returns the schema registry topics that a pattern selects on purpose, as opposed to a catch-all pattern. */
const selectedRegistryTopics = (patterns: readonly string[]): string[] =>
  SCHEMA_REGISTRY_TOPICS.filter((topic) =>
    patterns.some(
      (pattern) =>
        matchesWholeName(pattern, topic) && !SAMPLE_TOPIC_NAMES.some((name) => matchesWholeName(pattern, name)),
    ),
  );

/**
 * Returns the topics that the user intends to replicate: declared topics that match a pattern, and topics that a
 * pattern names.
 */
export function intendedMirrorTopics(
  stack: MirrorMakerSettingsView,
  patterns: readonly string[],
  includeDeclared: boolean,
): string[] {
  const present = stack.topics.items
    .filter(({ state }) => includeDeclared && state === "present")
    .map(({ name }) => name);
  const matched = present.filter(createPatternMatcher(patterns));
  return [...new Set([...literalTopicNames(patterns), ...selectedRegistryTopics(patterns), ...matched])];
}
