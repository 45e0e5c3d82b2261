/** Rules of ksqlDB. */

import { logsIn } from "../../kafka/security/modes.ts";
import { nearest } from "../../kafka/values/nearest.ts";
import { starredNames } from "../../kafka/values/wildcards.ts";
import type { PartRule } from "../shared/part.ts";
import { ERROR, WARNING } from "../shared/rule.ts";
import type { KsqldbStack } from "./settings.ts";

/** Topics that ksqlDB makes itself. */
const OWN = /^_confluent-ksql-|^ksql_/;

/** Which topics a star may stand for, as a remedy that others follow. */
const starred = ({ topics }: KsqldbStack, topic: string): string => {
  const names = starredNames(
    topic,
    topics.items.map(({ name }) => name),
  );
  return names === undefined ? "" : `write ${names}; else `;
};

/** Topics of `reads` and `writes` that nobody declares, each with the one that may have been meant. Without logins neither counts. */
function undeclared(stack: KsqldbStack): { key: "reads" | "writes"; topic: string; similar: string | undefined }[] {
  const { ksqldb, topics, mirrorMaker } = stack;
  if (!ksqldb.enabled || !logsIn(stack)) return [];
  const known = topics.items.filter(({ state }) => state === "present").map(({ name }) => name);
  const copied = Object.entries(mirrorMaker.enabled ? mirrorMaker.clusters : {})
    .filter(([, { direction = "to" }]) => direction !== "to")
    .map(([alias]) => `${alias}.`);
  return (["reads", "writes"] as const).flatMap((key) =>
    ksqldb[key]
      .filter((topic) => topic !== "*" && !known.includes(topic) && !OWN.test(topic))
      .filter((topic) => !copied.some((prefix) => topic.startsWith(prefix)))
      .map((topic) => ({ key, topic, similar: nearest(topic, known)[0] })),
  );
}

export const RULES: readonly PartRule<KsqldbStack>[] = [
  {
    id: "ksqldb-topic-unknown",
    severity: ERROR,
    overridable: true,
    summary:
      "Topics that ksqlDB may read or write are spelt as they are declared: else statements on the real ones are denied.",
    check: (stack) =>
      undeclared(stack).flatMap(({ key, topic, similar }) =>
        similar === undefined
          ? []
          : [
              {
                path: `ksqldb.${key}`,
                found: JSON.stringify(topic),
                expected: `a topic of topics.items, such as ${similar}`,
                remedy: `did you mean ${similar}? Else declare the topic in topics.items`,
              },
            ],
      ),
  },
  {
    id: "ksqldb-topic-undeclared",
    severity: WARNING,
    overridable: true,
    summary: "Topics that ksqlDB may read or write are declared: others may not be there.",
    check: (stack) =>
      undeclared(stack).flatMap(({ key, topic, similar }) =>
        similar !== undefined
          ? []
          : [
              {
                path: `ksqldb.${key}`,
                found: JSON.stringify(topic),
                expected: "a topic of topics.items",
                remedy: `${starred(stack, topic)}declare the topic in topics.items, or take it out`,
              },
            ],
      ),
  },
];
