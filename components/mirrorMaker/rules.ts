/** Rules that validate replication to and from other clusters. */

import { parseBrokerList } from "../../kafka/client/clientConfig.ts";
import { parseSecretFileReference } from "../../kafka/security/secretFiles.ts";
import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import { formatRedacted } from "../../kafka/values/redaction.ts";
import { findKafkaVersionInfo } from "../../kafka/versions.ts";
import { splitPatternList } from "../connect/config/patternLists.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findDeclaredTopic } from "../shared/settings/topicLookup.ts";
import { mirrorConfigKeyProblem } from "./config.ts";
import { findTopicExclusion, mirroredTopicName } from "./filters.ts";
import {
  isFailoverSource,
  isMirrorSource,
  isMirrorTarget,
  type MirrorMakerSettingsView,
  type RemoteClusterSettings,
  remoteClusterEntries,
} from "./flows.ts";
import { MIRROR_DATA_LOSS_RULES } from "./lossRules.ts";
import { SHARED_HOST_RULES } from "./sharedHostRules.ts";
import {
  intendedMirrorTopics,
  listNonAbsentMirrors,
  literalTopicNames,
  mirrorSettingPath,
  mirrorTopicsSettingPath,
  uniqueFindings,
} from "./topicSelection.ts";

/** The properties whose value is a comma-separated list of patterns. */
const PATTERN_LIST_KEYS = ["topics.exclude", "groups.exclude", "config.properties.exclude"];

/** Returns every topic and group pattern in the MirrorMaker settings, global or per cluster, with its settings path. */
function configuredPatterns({ mirrorMaker }: MirrorMakerSettingsView): (readonly [path: string, pattern: string])[] {
  if (!mirrorMaker.enabled) return [];
  const patternsAt = (path: string, { topics = [], groups = [], config = {} }: Partial<RemoteClusterSettings>) => [
    ...Object.entries({ topics, groups }).flatMap(([key, patterns]) =>
      patterns.map((pattern, index) => [`${path}.${key}[${index}]`, pattern] as const),
    ),
    ...PATTERN_LIST_KEYS.flatMap((key) => {
      const patterns = config[key];
      return patterns === undefined ? [] : [[`${path}.config["${key}"]`, patterns] as const];
    }),
  ];
  const clusters = Object.entries(mirrorMaker.clusters);
  return [
    ...patternsAt("mirrorMaker", mirrorMaker),
    ...clusters.flatMap(([alias, cluster]) => patternsAt(`mirrorMaker.clusters.${alias}`, cluster)),
  ];
}

const RANGE_QUANTIFIER = /\{(\d+),(\d*)\}/;
/** Matches syntax that Java's regular expressions support and JavaScript's do not. */
const JAVA_ONLY_SYNTAX = /\(\?|[*+?}]\+|&&|\\[QEAzZGhHRX]/;

/** Returns the problem with a pattern, if any, given that Kafka splits the pattern list at every comma. */
function patternProblem(pattern: string): Pick<RuleFinding, "expected" | "remedy"> | undefined {
  const [counted, least = "", most = ""] = RANGE_QUANTIFIER.exec(pattern) ?? [];
  if (counted !== undefined) {
    const expected = "a pattern without a comma";
    if (most === "")
      return { expected, remedy: `use {${least}} followed by a repetition instead, as in [0-9]{${least}}[0-9]*` };
    const each = [least, most].map((count) => JSON.stringify(pattern.replace(counted, `{${count}}`)));
    return { expected, remedy: `write a pattern for each number, from ${each.join(" to ")}` };
  }
  const broken = splitPatternList([pattern]).some((part) => {
    try {
      return new RegExp(part).source === "";
    } catch {
      return !JAVA_ONLY_SYNTAX.test(part);
    }
  });
  if (!broken) return undefined;
  return pattern.includes(",")
    ? { expected: "a pattern without a comma in brackets", remedy: "write a separate pattern for each alternative" }
    : { expected: "a regular expression", remedy: 'use .* to match any characters, as in "orders-.*"' };
}

function isBrokerList(text: string): boolean {
  try {
    return parseBrokerList(text).length > 0;
  } catch {
    return false;
  }
}

export const MIRROR_MAKER_RULES: readonly ComponentRule<MirrorMakerSettingsView>[] = [
  {
    id: "mirror-maker-without-cluster",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "MirrorMaker 2 should have at least one other cluster to replicate to or from.",
    check: (stack) =>
      stack.mirrorMaker.enabled && remoteClusterEntries(stack).length === 0
        ? [
            {
              path: "mirrorMaker.clusters",
              found: "{}",
              expected: "the cluster that records are copied to",
              remedy: "set mirrorMaker.clusters.dr.brokers=<host:port>, and its secret",
            },
          ]
        : [],
  },
  {
    id: "mirror-brokers-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Each bootstrap server of another cluster must have a host and a port, or MirrorMaker 2 cannot start.",
    check: ({ mirrorMaker }) =>
      Object.entries(mirrorMaker.enabled ? mirrorMaker.clusters : {})
        .filter(([, { brokers }]) => !isBrokerList(brokers) && parseSecretFileReference(brokers) === undefined)
        .map(([alias, { brokers }]) => ({
          path: mirrorSettingPath(alias, "brokers"),
          found: formatRedacted(brokers),
          expected: "a comma-separated list of host:port",
          remedy: `set ${mirrorSettingPath(alias, "brokers")}=<host:port>`,
        })),
  },
  {
    id: "mirror-without-login",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If a remote cluster requires authentication, you must specify a Secret with the credentials for that cluster.",
    check: ({ mirrorMaker }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { protocol = "SASL_SSL", secret }]) =>
        !mirrorMaker.enabled || secret !== undefined || !protocol.startsWith("SASL_")
          ? []
          : [
              {
                path: mirrorSettingPath(alias, "secret"),
                found: `no Secret, with protocol ${protocol}`,
                expected: "the name of a Secret with sasl.jaas.config",
                remedy: `set ${mirrorSettingPath(alias, "secret")}=<secret>, or ${mirrorSettingPath(alias, "protocol")}=PLAINTEXT`,
              },
            ],
      ),
  },
  {
    id: "mirror-alias-hides-topic",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A topic's name must not contain a cluster's alias followed by a dot, because MirrorMaker assumes that such a topic came from that cluster, and skips it.",
    check: ({ mirrorMaker, topics }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { names = "prefix" }]) => {
        if (!mirrorMaker.enabled || names === "same") return [];
        const naming = { from: mirrorMaker.alias, to: alias, keepsNames: false };
        const hidden = topics.items.filter(({ name }) => mirroredTopicName(name, naming) === undefined);
        return hidden.slice(0, 1).map(({ name }) => ({
          path: `mirrorMaker.clusters.${alias}`,
          found: `${alias}, which appears before a dot in the topic ${name}`,
          expected: "an alias that is not part of a topic's name",
          remedy: `choose another alias, such as ${alias}-cluster`,
        }));
      }),
  },
  {
    id: "mirror-endless",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Replication in both directions must prefix topic names, because each record would otherwise be copied back and forth forever.",
    check: ({ mirrorMaker }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { direction, names }]) =>
        mirrorMaker.enabled && direction === "both" && names === "same"
          ? [
              {
                path: mirrorSettingPath(alias, "names"),
                found: "same with direction both",
                expected: "prefix",
                remedy: `set ${mirrorSettingPath(alias, "names")}=prefix, or ${mirrorSettingPath(alias, "direction")}=to`,
              },
            ]
          : [],
      ),
  },
  {
    id: "mirror-pattern-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Topic and group patterns must be regular expressions without commas, because Kafka splits the list at each comma.",
    check: (stack) =>
      configuredPatterns(stack).flatMap(([path, pattern]) => {
        const problem = patternProblem(pattern);
        return problem === undefined ? [] : [{ path, found: JSON.stringify(pattern), ...problem }];
      }),
  },
  {
    id: "mirror-topic-unknown",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Topics that are listed by name should be spelt as they are declared, because a misspelt topic would never be copied.",
    check: (stack) => {
      const { mirrorMaker, topics } = stack;
      const present = topics.items.filter(({ state }) => state === "present").map(({ name }) => name);
      const known = createNameIndex(present);
      const findings = listNonAbsentMirrors(stack).flatMap(([alias, cluster]) => {
        // The topics of a remote source are unknown to this stack, so their names cannot be checked.
        if (!mirrorMaker.enabled || isMirrorSource(cluster)) return [];
        return literalTopicNames(splitPatternList(cluster.topics ?? mirrorMaker.topics)).flatMap((name) => {
          const similar = known.has(name) ? undefined : known.findClosest(name);
          if (similar === undefined) return [];
          const expected = `a topic that is declared in topics.items, such as ${similar}`;
          return [
            {
              path: mirrorTopicsSettingPath(alias, cluster),
              found: name,
              expected,
              remedy: `did you mean ${similar}?`,
            },
          ];
        });
      });
      return uniqueFindings(findings);
    },
  },
  {
    id: "mirror-topic-left-out",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A topic that you replicate should not have a name that MirrorMaker excludes or changes, for example the name of an internal topic.",
    check: (stack) => {
      const { mirrorMaker, kafka } = stack;
      const version = findKafkaVersionInfo(kafka.version);
      if (!mirrorMaker.enabled || version === undefined) return [];
      const findings = listNonAbsentMirrors(stack).flatMap(([alias, cluster]) => {
        const path = mirrorTopicsSettingPath(alias, cluster);
        const declared = isMirrorTarget(cluster) || isFailoverSource(cluster);
        const patterns = splitPatternList(cluster.topics ?? mirrorMaker.topics);
        const topics = intendedMirrorTopics(stack, patterns, declared);
        const named = new Set(literalTopicNames(patterns));
        const [from, to] = isMirrorTarget(cluster) ? [mirrorMaker.alias, alias] : [alias, mirrorMaker.alias];
        return topics.flatMap((name) => {
          const why = findTopicExclusion(name, version)?.whose;
          const targetName =
            why === undefined && cluster.names === "same"
              ? mirroredTopicName(name, { from, to, keepsNames: true })
              : name;
          const isRenamed = targetName !== name;
          if (why === undefined && !isRenamed) return [];
          const found =
            why ??
            (targetName === undefined
              ? `mistaken for a topic that came from ${to}`
              : `renamed to ${targetName} because of its suffix`);
          const upgradeHint =
            findTopicExclusion(name, { mirrorsInternalNames: true })?.whose === why
              ? ""
              : ", or run Kafka 4.0 or later";
          const isDeclared = findDeclaredTopic(stack.topics.items, name) !== undefined;
          const other = named.has(name) ? `remove it from ${path}` : `use a pattern in ${path} that does not match it`;
          const remedy = isDeclared || isRenamed ? "rename the topic" : other;
          const expected = "topics that MirrorMaker copies unchanged";
          return [{ path, found: `${name}, ${found}`, expected, remedy: `${remedy}${upgradeHint}` }];
        });
      });
      return uniqueFindings(findings);
    },
  },
  ...MIRROR_DATA_LOSS_RULES,
  ...SHARED_HOST_RULES,
  {
    id: "mirror-config-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "MirrorMaker's `config` must contain only properties of MirrorMaker or its clients. It must not contain properties that the platform derives from other settings.",
    check: ({ mirrorMaker }) => {
      const maps = [
        ["mirrorMaker.config", mirrorMaker.config] as const,
        ...Object.entries(mirrorMaker.clusters).map(
          ([alias, { config = {} }]) => [mirrorSettingPath(alias, "config"), config] as const,
        ),
      ];
      return maps.flatMap(([path, config]) =>
        Object.entries(config).flatMap(([key, value]) => {
          const problem = mirrorMaker.enabled ? mirrorConfigKeyProblem(key) : undefined;
          return problem === undefined
            ? []
            : [{ path: `${path}["${key}"]`, found: formatRedacted(value, key), ...problem }];
        }),
      );
    },
  },
];
