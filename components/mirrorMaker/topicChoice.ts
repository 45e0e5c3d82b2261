/** Which topics a stack means to have copied, for rules to judge. */

import { REGISTRY_TOPICS } from "../schemaRegistry/distributions.ts";
import type { Finding } from "../shared/settings/problem.ts";
import { clustersOf, type MirrorMakerStack, type OtherCluster } from "./copies.ts";
import { fits } from "./filters.ts";

export const at = (alias: string, key: string): string => `mirrorMaker.clusters.${alias}.${key}`;

/** Copies that the stack has; one may stand still. */
export const copied = (stack: MirrorMakerStack) => clustersOf(stack).filter(([, { state }]) => state !== "absent");

/** Patterns that are names. */
export const namesIn = (patterns: readonly string[]): string[] =>
  patterns.map((pattern) => pattern.replaceAll("\\.", ".")).filter((name) => /^[\w.-]+$/.test(name));

/** Copies may share a list: what is wrong with it is said once. */
export const once = (findings: readonly Finding[]): Finding[] =>
  findings.filter(({ path, found }, index) => {
    const first = findings.findIndex((one) => one.path === path && one.found === found);
    return first === index;
  });

/** Where the topics of a copy are named. */
export const topicsPath = (alias: string, { topics }: OtherCluster): string =>
  topics === undefined ? "mirrorMaker.topics" : at(alias, "topics");

/** Names that only a pattern for all topics matches by the way. */
const ORDINARY = ["a", "orders", "Some.other-topic_1"];

/** Where registries keep their schemas, as far as a pattern is about it. */
const registriesIn = (patterns: readonly string[]): string[] =>
  REGISTRY_TOPICS.filter((topic) =>
    patterns.some((pattern) => fits(pattern, topic) && !ORDINARY.some((name) => fits(pattern, name))),
  );

/** Topics that somebody means to have copied: those that the stack declares, and those that a pattern names. */
export function meant(stack: MirrorMakerStack, patterns: readonly string[], declared: boolean): string[] {
  const present = stack.topics.items.filter(({ state }) => declared && state === "present").map(({ name }) => name);
  const matched = present.filter((name) => patterns.some((pattern) => fits(pattern, name)));
  return [...new Set([...namesIn(patterns), ...registriesIn(patterns), ...matched])];
}
