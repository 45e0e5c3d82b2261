/** What can be wrong with copies to and from other clusters. */

import { RECORD_LIMITS, USUAL_RECORD } from "../../kafka/recordSizes.ts";
import { nearest } from "../../kafka/values/nearest.ts";
import { show } from "../../kafka/values/plainSecrets.ts";
import { requireVersion } from "../../kafka/versions.ts";
import { listed } from "../connect/config/patternLists.ts";
import type { PartRule } from "../shared/part.ts";
import { ERROR, WARNING } from "../shared/rule.ts";
import type { Finding } from "../shared/settings/problem.ts";
import { copyKeyProblem } from "./config.ts";
import { changesOver, clustersOf, comesFrom, goesTo, type MirrorMakerStack, type OtherCluster } from "./copies.ts";
import { leftOut, nameThere } from "./filters.ts";
import { LOSS_RULES } from "./lossRules.ts";
import { SHARED_HOST_RULES } from "./sharedHostRules.ts";
import { at, copied, meant, namesIn, once, topicsPath } from "./topicChoice.ts";

/** Settings that hold patterns as Kafka has them: in one text, with commas between them. */
const LISTS = ["topics.exclude", "groups.exclude", "config.properties.exclude"];

/** Patterns of all copies and of single clusters, with where each stands. */
function patternsOf({ mirrorMaker }: MirrorMakerStack): (readonly [path: string, pattern: string])[] {
  if (!mirrorMaker.enabled) return [];
  const of = (path: string, { topics = [], groups = [], config = {} }: Partial<OtherCluster>) => [
    ...Object.entries({ topics, groups }).flatMap(([key, patterns]) =>
      patterns.map((pattern, index) => [`${path}.${key}[${index}]`, pattern] as const),
    ),
    ...LISTS.flatMap((key) => {
      const patterns = config[key];
      return patterns === undefined ? [] : [[`${path}.config["${key}"]`, patterns] as const];
    }),
  ];
  const clusters = Object.entries(mirrorMaker.clusters);
  return [
    ...of("mirrorMaker", mirrorMaker),
    ...clusters.flatMap(([alias, cluster]) => of(`mirrorMaker.clusters.${alias}`, cluster)),
  ];
}

const COUNTED = /\{(\d+),(\d*)\}/;
/** What Java's expressions have and those of this program's language lack. */
const JAVA_ALONE = /\(\?|[*+?}]\+|&&|\\[QEAzZGhHRX]/;

/** What is wrong with a pattern as one of a list that Kafka splits at every comma. */
function patternProblem(pattern: string): Pick<Finding, "expected" | "remedy"> | undefined {
  const [counted, least = "", most = ""] = COUNTED.exec(pattern) ?? [];
  if (counted !== undefined) {
    const expected = "no comma in it: Kafka splits the list there";
    if (most === "") return { expected, remedy: `write {${least}} and + in its place, as in [0-9]{${least}}[0-9]*` };
    const each = [least, most].map((count) => JSON.stringify(pattern.replace(counted, `{${count}}`)));
    return { expected, remedy: `write a pattern for each number, from ${each.join(" to ")}` };
  }
  const broken = listed([pattern]).some((part) => {
    try {
      return new RegExp(part).source === "";
    } catch {
      return !JAVA_ALONE.test(part);
    }
  });
  if (!broken) return undefined;
  return pattern.includes(",")
    ? { expected: "no comma in brackets: Kafka splits the list there", remedy: "write a pattern for each" }
    : { expected: "a regular expression", remedy: 'write .* for any letters, as in "orders-.*"' };
}

export const RULES: readonly PartRule<MirrorMakerStack>[] = [
  {
    id: "mirror-maker-without-cluster",
    severity: WARNING,
    overridable: true,
    summary: "MirrorMaker 2 has at least one other cluster: without one nothing is replicated.",
    check: (stack) =>
      stack.mirrorMaker.enabled && clustersOf(stack).length === 0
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
    id: "mirror-without-login",
    severity: ERROR,
    overridable: false,
    summary: "A cluster with authentication has a Secret with the credentials.",
    check: ({ mirrorMaker }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { protocol = "SASL_SSL", secret }]) =>
        !mirrorMaker.enabled || secret !== undefined || !protocol.startsWith("SASL_")
          ? []
          : [
              {
                path: at(alias, "secret"),
                found: `nothing with ${protocol}`,
                expected: "the name of a Secret with sasl.jaas.config",
                remedy: `set ${at(alias, "secret")}=<secret>, or ${at(alias, "protocol")}=PLAINTEXT`,
              },
            ],
      ),
  },
  {
    id: "mirror-alias-hides-topic",
    severity: ERROR,
    overridable: false,
    summary:
      "The alias of a cluster is no part of a topic's name before a dot: MirrorMaker takes such a topic for one that came from there, and skips it.",
    check: ({ mirrorMaker, topics }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { names = "prefix" }]) => {
        if (!mirrorMaker.enabled || names === "same") return [];
        const naming = { from: mirrorMaker.alias, to: alias, keepsNames: false };
        const hidden = topics.items.filter(({ name }) => nameThere(name, naming) === undefined);
        return hidden.slice(0, 1).map(({ name }) => ({
          path: `mirrorMaker.clusters.${alias}`,
          found: `${alias}, which the topic ${name} has before a dot`,
          expected: "an alias that no topic's name has there",
          remedy: `call the cluster otherwise, such as ${alias}-cluster`,
        }));
      }),
  },
  {
    id: "mirror-endless",
    severity: ERROR,
    overridable: false,
    summary:
      "Replication in both directions prefixes topic names: else each record would be copied back and forth for ever.",
    check: ({ mirrorMaker }) =>
      Object.entries(mirrorMaker.clusters).flatMap(([alias, { direction, names }]) =>
        mirrorMaker.enabled && direction === "both" && names === "same"
          ? [
              {
                path: at(alias, "names"),
                found: "same with direction both",
                expected: "prefix",
                remedy: `set ${at(alias, "names")}=prefix, or ${at(alias, "direction")}=to`,
              },
            ]
          : [],
      ),
  },
  {
    id: "mirror-pattern-invalid",
    severity: ERROR,
    overridable: false,
    summary: "Patterns of topics and groups are regular expressions, without a comma in one: Kafka splits lists there.",
    check: (stack) =>
      patternsOf(stack).flatMap(([path, pattern]) => {
        const problem = patternProblem(pattern);
        return problem === undefined ? [] : [{ path, found: JSON.stringify(pattern), ...problem }];
      }),
  },
  {
    id: "mirror-topic-unknown",
    severity: WARNING,
    overridable: true,
    summary: "Topics that are copied by their names are spelt as they are declared: a misspelt one would never arrive.",
    check: (stack) => {
      const { mirrorMaker, topics } = stack;
      const known = topics.items.filter(({ state }) => state === "present").map(({ name }) => name);
      const findings = copied(stack).flatMap(([alias, cluster]) => {
        // What the other cluster has, nobody knows here.
        if (!mirrorMaker.enabled || comesFrom(cluster)) return [];
        return namesIn(listed(cluster.topics ?? mirrorMaker.topics)).flatMap((name) => {
          const [similar] = known.includes(name) ? [] : nearest(name, known);
          if (similar === undefined) return [];
          const expected = `a topic of topics.items, such as ${similar}`;
          return [{ path: topicsPath(alias, cluster), found: name, expected, remedy: `did you mean ${similar}?` }];
        });
      });
      return once(findings);
    },
  },
  {
    id: "mirror-topic-left-out",
    severity: WARNING,
    overridable: true,
    summary: "A topic that is to be replicated doesn't have a name that MirrorMaker skips or rewrites.",
    check: (stack) => {
      const { mirrorMaker, kafka } = stack;
      if (!mirrorMaker.enabled) return [];
      const version = requireVersion(kafka.version);
      const findings = copied(stack).flatMap(([alias, cluster]) => {
        const path = topicsPath(alias, cluster);
        const declared = goesTo(cluster) || changesOver(cluster);
        const topics = meant(stack, listed(cluster.topics ?? mirrorMaker.topics), declared);
        const [from, to] = goesTo(cluster) ? [mirrorMaker.alias, alias] : [alias, mirrorMaker.alias];
        return topics.flatMap((name) => {
          const why = leftOut(name, version)?.whose;
          const there =
            why === undefined && cluster.names === "same" ? nameThere(name, { from, to, keepsNames: true }) : name;
          const isRenamed = there !== name;
          if (why === undefined && !isRenamed) return [];
          const found = why ?? (there === undefined ? `taken for one of ${to}` : `arrives as ${there} for its ending`);
          const later =
            leftOut(name, { mirrorsInternalNames: true })?.whose === why ? "" : ", or run Kafka 4.0 or later";
          const isDeclared = stack.topics.items.some((topic) => topic.name === name);
          const isNamed = namesIn(listed(cluster.topics ?? mirrorMaker.topics)).includes(name);
          const other = isNamed ? `take it out of ${path}` : `write a pattern into ${path} that doesn't match it`;
          const remedy = isDeclared || isRenamed ? "give it another name" : other;
          const expected = "topics that MirrorMaker copies as they are";
          return [{ path, found: `${name}, ${found}`, expected, remedy: `${remedy}${later}` }];
        });
      });
      return once(findings);
    },
  },
  ...LOSS_RULES,
  ...SHARED_HOST_RULES,
  {
    id: "mirror-record-limit",
    severity: WARNING,
    overridable: true,
    summary:
      "Records above Kafka's default of 1 MiB are allowed by their topics: a replicated topic gets the configs of its source topic, not those of the source brokers.",
    check: (stack) => {
      const path = `kafka.config["${RECORD_LIMITS.brokers}"]`;
      const limit = stack.kafka.config[RECORD_LIMITS.brokers];
      if (!stack.mirrorMaker.enabled || limit === undefined || Number(limit) <= USUAL_RECORD) return [];
      const topics = copied(stack).flatMap(([, cluster]) =>
        goesTo(cluster) ? meant(stack, listed(cluster.topics ?? stack.mirrorMaker.topics), true) : [],
      );
      const [topic] = stack.topics.items.filter(
        ({ name, config }) => topics.includes(name) && config[RECORD_LIMITS.topic] === undefined,
      );
      if (topic === undefined) return [];
      const remedy = `set topics.items["${topic.name}"].config["${RECORD_LIMITS.topic}"]=${limit}, and at others with such records`;
      return [{ path, found: limit, expected: "the same at each topic that is copied", remedy }];
    },
  },
  {
    id: "mirror-config-unknown",
    severity: ERROR,
    overridable: false,
    summary: "Additional properties are known to MirrorMaker or its clients, and aren't derived from other settings.",
    check: ({ mirrorMaker }) => {
      const maps = [
        ["mirrorMaker.config", mirrorMaker.config] as const,
        ...Object.entries(mirrorMaker.clusters).map(
          ([alias, { config = {} }]) => [at(alias, "config"), config] as const,
        ),
      ];
      return maps.flatMap(([path, config]) =>
        Object.entries(config).flatMap(([key, value]) => {
          const problem = mirrorMaker.enabled ? copyKeyProblem(key) : undefined;
          return problem === undefined ? [] : [{ path: `${path}["${key}"]`, found: show(value, key), ...problem }];
        }),
      );
    },
  },
];
