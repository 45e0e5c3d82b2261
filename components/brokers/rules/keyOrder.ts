/** Kafka's own configuration keys, one beside another. */

import { brokerKey } from "../../../kafka/catalogue/catalogue.ts";
import { ORDERED_KEYS, SPACED_KEYS } from "../../../kafka/catalogue/orderedKeys.ts";
import { dataDirectories } from "../../../kafka/paths.ts";
import { RECORD_LIMITS, REQUEST_LIMIT, recordLimits, requestFor, requestLimit } from "../../../kafka/recordSizes.ts";
import { CLEANER_BUFFER } from "../../../kafka/sizing.ts";
import { MIB } from "../../../kafka/values/units.ts";
import { versionFacts } from "../../../kafka/versions.ts";
import { ERROR, presentTopics, type Rule, WARNING } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatPath } from "../../shared/settings/path.ts";
import { type Finding, show } from "../../shared/settings/problem.ts";
import { localOverWhole } from "./tieredStorage.ts";

interface Conflict {
  /** Those that conflict; the first one that is stated is named. */
  readonly keys: readonly string[];
  readonly wrong: boolean;
  readonly expected: string;
}

function brokerConflicts(settings: Settings): Conflict[] {
  const { config, version } = settings.kafka;
  const value = (key: string, usual: number) => Number(config[key] ?? usual);
  const request = requestLimit(settings);
  const queued = value("queued.max.request.bytes", -1);
  const idle = value("connections.max.idle.ms", 600_000);
  const delay = value("connection.failed.authentication.delay.ms", 100);
  const threads = value("log.cleaner.threads", 1);
  const buffer = value(CLEANER_BUFFER.key, CLEANER_BUFFER.bytes);
  const knows = (key: string) => versionFacts(version) !== undefined && brokerKey(version, key) !== undefined;
  const cordoned = config["cordoned.log.dirs"]?.trim() ?? "";
  return [
    ...ORDERED_KEYS.filter(([lower, , upper]) => knows(lower) && knows(upper)).map(([lower, least, upper, most]) => {
      const [low, high] = [value(lower, least), value(upper, most)];
      return { keys: [lower, upper], wrong: low > high, expected: `${lower} (${low}) of at most ${upper} (${high})` };
    }),
    ...SPACED_KEYS.filter(([lower]) => knows(lower) && versionFacts(version)?.consumerProtocol).map(
      ([lower, least, upper, most]) => {
        const [low, high] = [value(lower, least), value(upper, most)];
        return { keys: [lower, upper], wrong: low >= high, expected: `${lower} (${low}) below ${upper} (${high})` };
      },
    ),
    {
      keys: ["queued.max.request.bytes"],
      wrong: queued > 0 && queued < request,
      expected: `at least ${REQUEST_LIMIT} (${request})`,
    },
    {
      keys: ["connections.max.idle.ms", "connection.failed.authentication.delay.ms"],
      wrong: idle >= 0 && idle <= delay,
      expected: `connections.max.idle.ms (${idle}) above connection.failed.authentication.delay.ms (${delay})`,
    },
    {
      keys: [CLEANER_BUFFER.key, "log.cleaner.threads"],
      wrong: Math.floor(buffer / threads) <= MIB,
      expected: `log.cleaner.dedupe.buffer.size (${buffer}) above ${MIB} for each of log.cleaner.threads (${threads})`,
    },
    {
      keys: ["cordoned.log.dirs"],
      wrong: knows("cordoned.log.dirs") && !["", "*", dataDirectories().log].includes(cordoned),
      expected: `* or ${dataDirectories().log}, the one folder of log.dirs`,
    },
    {
      keys: ["max.connections.per.ip"],
      wrong: value("max.connections.per.ip", 1) === 0 && !config["max.connections.per.ip.overrides"],
      expected: "at least 1, or max.connections.per.ip.overrides beside it",
    },
  ];
}

const LAGS = ["min.compaction.lag.ms", "max.compaction.lag.ms"] as const;

/** A topic that leaves one of both out has the brokers'. */
function topicConflicts(settings: Settings): Finding[] {
  const { config } = settings.kafka;
  return presentTopics(settings).flatMap(({ name, config: own }) => {
    const [min, max] = LAGS.map((key) => Number(own[key] ?? config[`log.cleaner.${key}`] ?? Number.NaN));
    const stated = LAGS.find((key) => own[key] !== undefined);
    if (stated === undefined || min === undefined || max === undefined || !(min > max)) return [];
    return [
      {
        path: formatPath(["topics", "items", name, "config", stated]),
        found: show(own[stated]),
        expected: `min.compaction.lag.ms (${min}) of at most max.compaction.lag.ms (${max})`,
        remedy: "change one of the two",
      },
    ];
  });
}

export const KEY_ORDER_RULES: readonly Rule[] = [
  {
    id: "property-over-another",
    severity: ERROR,
    overridable: false,
    summary:
      "Values of kafka.config, and of a topic's config, keep to the order that Kafka asks for among them: brokers would not start.",
    check: (settings) => [
      ...brokerConflicts(settings)
        .filter(({ wrong }) => wrong)
        .map(({ keys: [first = "", ...others], expected }) => {
          const { config } = settings.kafka;
          const key = [first, ...others].find((one) => config[one] !== undefined) ?? first;
          return {
            path: formatPath(["kafka", "config", key]),
            found: show(config[key]),
            expected,
            remedy: "change this one, or state the other one beside it",
          };
        }),
      ...topicConflicts(settings),
      ...localOverWhole(settings),
    ],
  },
  {
    id: "record-over-request",
    severity: WARNING,
    overridable: true,
    summary:
      "The largest record fits into a request: brokers close the connection over a larger one, and its producer tries again in vain.",
    check: (settings) => {
      const limit = requestLimit(settings);
      const request = formatPath(["kafka", "config", REQUEST_LIMIT]);
      return recordLimits(settings)
        .filter(({ bytes }) => bytes > limit)
        .map(({ topic, bytes }) => ({
          path:
            topic === undefined
              ? formatPath(["kafka", "config", RECORD_LIMITS.brokers])
              : formatPath(["topics", "items", topic, "config", RECORD_LIMITS.topic]),
          found: String(bytes),
          expected: `at most ${limit}, as ${REQUEST_LIMIT} is`,
          remedy: `lower it, or set ${request}=${requestFor(bytes)}`,
        }));
    },
  },
];
