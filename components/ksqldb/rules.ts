/** The rules that check the ksqlDB settings. */

import { usesSasl } from "../../kafka/security/modes.ts";
import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import { createGlobExpander } from "../../kafka/values/wildcards.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { memoize } from "../shared/memoize.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import type { KsqldbSettingsView } from "./settings.ts";

/** Matches the topics that ksqlDB creates itself. */
const INTERNAL_TOPIC_PATTERN = /^_confluent-ksql-|^ksql_/;

/**
 * Returns the topics in `reads` and `writes` that are not declared, each with its closest match. Both settings only
 * matter if clients authenticate.
 */
const findUndeclaredTopics = memoize(
  (stack: KsqldbSettingsView): { key: "reads" | "writes"; topic: string; similar: string | undefined }[] => {
    const { ksqldb, topics, mirrorMaker } = stack;
    if (!ksqldb.enabled || !usesSasl(stack)) return [];
    const present = topics.items.filter(({ state }) => state === "present").map(({ name }) => name);
    const known = createNameIndex(present);
    const mirrorPrefixes = Object.entries(mirrorMaker.enabled ? mirrorMaker.clusters : {})
      .filter(([, { direction = "to" }]) => direction !== "to")
      .map(([alias]) => `${alias}.`);
    return (["reads", "writes"] as const).flatMap((key) =>
      ksqldb[key]
        .filter((topic) => topic !== "*" && !known.has(topic) && !INTERNAL_TOPIC_PATTERN.test(topic))
        .filter((topic) => !mirrorPrefixes.some((prefix) => topic.startsWith(prefix)))
        .map((topic) => ({ key, topic, similar: known.findClosest(topic) })),
    );
  },
);

export const KSQLDB_RULES: readonly ComponentRule<KsqldbSettingsView>[] = [
  {
    id: "ksqldb-topic-unknown",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The topics that ksqlDB may read or write must be spelt as they are declared. With a misspelt name, ksqlDB gets no access to the real topic.",
    check: (stack) =>
      findUndeclaredTopics(stack).flatMap(({ key, topic, similar }) =>
        similar === undefined
          ? []
          : [
              {
                path: `ksqldb.${key}`,
                found: JSON.stringify(topic),
                expected: `a topic that is declared in topics.items, such as ${similar}`,
                remedy: `did you mean ${similar}? Otherwise, declare the topic in topics.items`,
              },
            ],
      ),
  },
  {
    id: "ksqldb-topic-undeclared",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The topics that ksqlDB may read or write should be declared in the stack file, because an undeclared topic may not exist.",
    check: (stack) => {
      const expandGlob = createGlobExpander(stack.topics.items.map(({ name }) => name));
      return findUndeclaredTopics(stack).flatMap(({ key, topic, similar }) => {
        if (similar !== undefined) return [];
        const matches = expandGlob(topic);
        const writeMatches = matches === undefined ? "" : `write ${matches}; otherwise, `;
        return [
          {
            path: `ksqldb.${key}`,
            found: JSON.stringify(topic),
            expected: "a topic that is declared in topics.items",
            remedy: `${writeMatches}declare the topic in topics.items, or remove it`,
          },
        ];
      });
    },
  },
];
