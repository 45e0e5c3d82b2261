/** Rules that catch replication flows that would lose records or replicate them in an endless loop. */

import { formatDuration, parseDurationMs } from "../../kafka/values/units.ts";
import { splitPatternList } from "../connect/config/patternLists.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import {
  isMirrorSource,
  isMirrorTarget,
  type MirrorMakerSettingsView,
  type RemoteClusterSettings,
  remoteClusterEntries,
} from "./flows.ts";
import { createPatternMatcher } from "./patternMatcher.ts";
import {
  intendedMirrorTopics,
  listNonAbsentMirrors,
  mirrorSettingPath,
  mirrorTopicsSettingPath,
  uniqueFindings,
} from "./topicSelection.ts";

/**
 * One day is our own estimate. It assumes that a flow that stalls during the night is running again by the next night.
 */
const MIN_RETENTION = "1d";
const MIN_RETENTION_MS = parseDurationMs(MIN_RETENTION) ?? 0;

const isRunning = ({ state = "running" }: RemoteClusterSettings): boolean => state === "running";

const brokerAddressList = ({ brokers }: RemoteClusterSettings): string[] =>
  brokers.split(",").map((address) => address.trim());

/** Returns the prefix shared by all names that a pattern matches, or an empty string if the prefix is not obvious. */
const literalPrefix = (pattern: string): string =>
  pattern.includes("|") ? "" : (/^(?:[\w-]|\\\.)*(?![*?{+\w-])/.exec(pattern)?.[0] ?? "").replaceAll("\\.", ".");

/** Whether some topic name could match both patterns. */
const patternsMayOverlap = (patterns: readonly string[], others: readonly string[]): boolean =>
  coversAnyOf(patterns, others) || coversAnyOf(others, patterns);

function coversAnyOf(patterns: readonly string[], others: readonly string[]): boolean {
  if (others.some(createPatternMatcher(patterns))) return true;
  const prefixesOf = (list: readonly string[]) =>
    list.filter((pattern) => !/^[\w-]+$/.test(pattern)).map(literalPrefix);
  const prefixes = new Set(prefixesOf(patterns));
  return prefixesOf(others).some((other) =>
    Array.from({ length: other.length + 1 }, (_, end) => other.slice(0, end)).some((start) => prefixes.has(start)),
  );
}

export const MIRROR_DATA_LOSS_RULES: readonly ComponentRule<MirrorMakerSettingsView>[] = [
  {
    id: "mirror-two-ways",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "If two entries in `mirrorMaker.clusters` replicate to and from the same cluster, at least one entry must prefix topic names. Otherwise each record would be copied back and forth forever.",
    check: (stack) => {
      const { mirrorMaker } = stack;
      const keepingNames = remoteClusterEntries(stack).filter(
        ([, cluster]) => mirrorMaker.enabled && cluster.names === "same" && isRunning(cluster),
      );
      const topicsOf = ({ topics }: RemoteClusterSettings) => splitPatternList(topics ?? mirrorMaker.topics);
      return keepingNames.flatMap(([alias, back]) => {
        const opposite = keepingNames.find(
          ([other, cluster]) =>
            other !== alias &&
            isMirrorTarget(cluster) &&
            isMirrorSource(back) &&
            brokerAddressList(cluster).some((address) => brokerAddressList(back).includes(address)) &&
            patternsMayOverlap(topicsOf(cluster), topicsOf(back)),
        );
        if (opposite === undefined) return [];
        return [
          {
            path: mirrorSettingPath(alias, "names"),
            found: `same, while ${opposite[0]} copies the same topics to that cluster under their own names`,
            expected: "prefix for one of the entries, or different topics",
            remedy: `set ${mirrorSettingPath(alias, "names")}=prefix, or ${mirrorSettingPath(alias, "state")}=paused while the other entry is copying`,
          },
        ];
      });
    },
  },
  {
    id: "mirror-behind-retention",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Replicated topics should retain records for at least a day, because records that expire while replication is stalled are never copied.",
    check: (stack) => {
      if (!stack.mirrorMaker.enabled) return [];
      const findings = listNonAbsentMirrors(stack).flatMap(([alias, cluster]) => {
        if (!isMirrorTarget(cluster)) return [];
        const topics = new Set(
          intendedMirrorTopics(stack, splitPatternList(cluster.topics ?? stack.mirrorMaker.topics), true),
        );
        return stack.topics.items.flatMap(({ name, config }) => {
          const age = Number(config["retention.ms"] ?? -1);
          if (!topics.has(name) || age < 0 || age >= MIN_RETENTION_MS) return [];
          return [
            {
              path: mirrorTopicsSettingPath(alias, cluster),
              found: `${name}, whose retention.ms is ${formatDuration(age)}`,
              expected: `at least ${MIN_RETENTION}`,
              remedy: `set topics.items["${name}"].retention=${MIN_RETENTION}, or exclude the topic from replication`,
            },
          ];
        });
      });
      return uniqueFindings(findings);
    },
  },
];
