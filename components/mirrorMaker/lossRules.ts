/** Copies that would lose records, or copy them for ever. */

import { durationMs, humanDuration } from "../../kafka/values/units.ts";
import { listed } from "../connect/config/patternLists.ts";
import type { PartRule } from "../shared/part.ts";
import { ERROR, WARNING } from "../shared/rule.ts";
import { clustersOf, comesFrom, goesTo, type MirrorMakerStack, type OtherCluster } from "./copies.ts";
import { fits } from "./filters.ts";
import { at, copied, meant, once, topicsPath } from "./topicChoice.ts";

/** Ours: one that stands still in the night is running again by the next one. */
const BEHIND = "1d";
const BEHIND_MS = durationMs(BEHIND) ?? 0;

const runs = ({ state = "running" }: OtherCluster): boolean => state === "running";

const addresses = ({ brokers }: OtherCluster): string[] => brokers.split(",").map((address) => address.trim());

/** What every name begins with that a pattern matches; empty where that is not plain to see. */
const beginning = (pattern: string): string =>
  pattern.includes("|") ? "" : (/^(?:[\w-]|\\\.)*(?![*?{+\w-])/.exec(pattern)?.[0] ?? "").replaceAll("\\.", ".");

/** Whether some topic may fit two patterns. */
function overlap(one: string, other: string): boolean {
  if (fits(one, other) || fits(other, one)) return true;
  const isName = (pattern: string) => /^[\w-]+$/.test(pattern);
  if (isName(one) || isName(other)) return false;
  const [first, second] = [beginning(one), beginning(other)];
  return first.startsWith(second) || second.startsWith(first);
}

export const LOSS_RULES: readonly PartRule<MirrorMakerStack>[] = [
  {
    id: "mirror-two-ways",
    severity: ERROR,
    overridable: true,
    summary:
      "Of two entries for one cluster, to it and from it, at most one keeps topic names: else each record would be copied back and forth for ever.",
    check: (stack) => {
      const { mirrorMaker } = stack;
      const same = clustersOf(stack).filter(([, one]) => mirrorMaker.enabled && one.names === "same" && runs(one));
      const topicsOf = ({ topics }: OtherCluster) => listed(topics ?? mirrorMaker.topics);
      return same.flatMap(([alias, back]) => {
        const there = same.find(
          ([other, one]) =>
            other !== alias &&
            goesTo(one) &&
            comesFrom(back) &&
            addresses(one).some((address) => addresses(back).includes(address)) &&
            topicsOf(one).some((topic) => topicsOf(back).some((other) => overlap(topic, other))),
        );
        if (there === undefined) return [];
        return [
          {
            path: at(alias, "names"),
            found: `same, from the cluster that ${there[0]} copies the same topics to by their names`,
            expected: "prefix for one of them, or other topics",
            remedy: `set ${at(alias, "names")}=prefix, or ${at(alias, "state")}=paused while the other one copies`,
          },
        ];
      });
    },
  },
  {
    id: "mirror-behind-retention",
    severity: WARNING,
    overridable: true,
    summary:
      "Replicated topics retain records for at least a day: records that expire while replication is stalled are lost.",
    check: (stack) => {
      if (!stack.mirrorMaker.enabled) return [];
      const findings = copied(stack).flatMap(([alias, cluster]) => {
        if (!goesTo(cluster)) return [];
        const topics = meant(stack, listed(cluster.topics ?? stack.mirrorMaker.topics), true);
        return stack.topics.items.flatMap(({ name, config }) => {
          const age = Number(config["retention.ms"] ?? -1);
          if (!topics.includes(name) || age < 0 || age >= BEHIND_MS) return [];
          return [
            {
              path: topicsPath(alias, cluster),
              found: `${name}, whose retention.ms is ${humanDuration(age)}`,
              expected: `at least ${BEHIND}: records that are deleted before they are copied are missing there`,
              remedy: `set topics.items["${name}"].retention=${BEHIND}, or leave the topic out`,
            },
          ];
        });
      });
      return once(findings);
    },
  },
];
