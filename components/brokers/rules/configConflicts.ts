/** Rules that find Kafka configuration values that conflict with each other. */

import { findBrokerConfigKey } from "../../../kafka/catalogue/catalogue.ts";
import { ORDERED_BROKER_KEY_PAIRS, STRICTLY_ORDERED_KEY_PAIRS } from "../../../kafka/catalogue/orderedKeys.ts";
import { findTopicConflicts } from "../../../kafka/catalogue/topicLimits.ts";
import { dataDirectories } from "../../../kafka/paths.ts";
import {
  brokerMaxRequestBytes,
  listRecordSizeLimits,
  MAX_MESSAGE_BYTES_KEYS,
  MAX_REQUEST_BYTES_KEY,
  type RecordSizeLimit,
  requestBytesForRecord,
} from "../../../kafka/recordSizes.ts";
import { LOG_CLEANER_BUFFER } from "../../../kafka/sizing.ts";
import { MIB } from "../../../kafka/values/units.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, listNonAbsentTopics, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../shared/settings/problem.ts";
import { clientConflictFindings } from "./clientConflicts.ts";
import { copyLagFindings, localRetentionFindings } from "./tieredStorage.ts";

interface Conflict {
  /** The conflicting keys. The finding reports the first key that the user has set. */
  readonly keys: readonly string[];
  readonly wrong: boolean;
  readonly expected: string;
}

function recordSizeLimitPath({ topic, team }: Omit<RecordSizeLimit, "bytes">): string {
  if (team !== undefined) return formatSettingPath(["teams", "items", team, "limits", "recordSize"]);
  if (topic !== undefined) return formatSettingPath(["topics", "items", topic, "config", MAX_MESSAGE_BYTES_KEYS.topic]);
  return formatSettingPath(["kafka", "config", MAX_MESSAGE_BYTES_KEYS.brokers]);
}

function brokerConflicts(settings: Settings): Conflict[] {
  const { config, version } = settings.kafka;
  const value = (key: string, fallback: number) => Number(config[key] ?? fallback);
  const request = brokerMaxRequestBytes(settings);
  const queued = value("queued.max.request.bytes", -1);
  const idle = value("connections.max.idle.ms", 600_000);
  const delay = value("connection.failed.authentication.delay.ms", 100);
  const threads = value("log.cleaner.threads", 1);
  const buffer = value(LOG_CLEANER_BUFFER.key, LOG_CLEANER_BUFFER.bytes);
  const isKnownKey = (key: string) =>
    findKafkaVersionInfo(version) !== undefined && findBrokerConfigKey(version, key) !== undefined;
  const cordoned = config["cordoned.log.dirs"]?.trim() ?? "";
  return [
    ...ORDERED_BROKER_KEY_PAIRS.filter(([lower, , upper]) => isKnownKey(lower) && isKnownKey(upper)).map(
      ([lower, least, upper, most]) => {
        const [low, high] = [value(lower, least), value(upper, most)];
        return {
          keys: [lower, upper],
          wrong: low > high,
          expected: `${lower} (${low}) to be at most ${upper} (${high})`,
        };
      },
    ),
    ...STRICTLY_ORDERED_KEY_PAIRS.filter(
      ([lower]) => isKnownKey(lower) && findKafkaVersionInfo(version)?.consumerProtocol,
    ).map(([lower, least, upper, most]) => {
      const [low, high] = [value(lower, least), value(upper, most)];
      return { keys: [lower, upper], wrong: low >= high, expected: `${lower} (${low}) to be below ${upper} (${high})` };
    }),
    {
      keys: ["queued.max.request.bytes"],
      wrong: queued > 0 && queued < request,
      expected: `at least ${MAX_REQUEST_BYTES_KEY} (${request})`,
    },
    {
      keys: ["connections.max.idle.ms", "connection.failed.authentication.delay.ms"],
      wrong: idle >= 0 && idle <= delay,
      expected: `connections.max.idle.ms (${idle}) to be above connection.failed.authentication.delay.ms (${delay})`,
    },
    {
      keys: [LOG_CLEANER_BUFFER.key, "log.cleaner.threads"],
      wrong: Math.floor(buffer / threads) <= MIB,
      expected: `log.cleaner.dedupe.buffer.size (${buffer}) to be above ${MIB} for each of log.cleaner.threads (${threads})`,
    },
    {
      keys: ["cordoned.log.dirs"],
      wrong: isKnownKey("cordoned.log.dirs") && !["", "*", dataDirectories().log].includes(cordoned),
      expected: `* or ${dataDirectories().log}, which is the only folder in log.dirs`,
    },
    {
      keys: ["max.connections.per.ip"],
      wrong: value("max.connections.per.ip", 1) === 0 && !config["max.connections.per.ip.overrides"],
      expected: "at least 1, unless max.connections.per.ip.overrides is set",
    },
  ];
}

function topicConflicts(settings: Settings): RuleFinding[] {
  const { config: brokers } = settings.kafka;
  const sizeOfBrokers = findTopicConflicts({}, brokers).filter(({ isRejected }) => !isRejected);
  return [
    ...sizeOfBrokers.map(({ lower, upper, expected, value }) => {
      const key = lower.broker in brokers ? lower.broker : upper.broker;
      const remedy = `set ${formatSettingPath(["kafka", "config", upper.broker])}=${value}, or lower ${lower.broker}`;
      const path = formatSettingPath(["kafka", "config", key]);
      return { path, found: formatRedacted(brokers[key]), expected, remedy, severity: "warning" as const };
    }),
    ...listNonAbsentTopics(settings).flatMap(({ name, config }) =>
      findTopicConflicts(config, brokers).flatMap(({ lower, upper, expected, value, isRejected }): RuleFinding[] => {
        const key = [lower.topic, upper.topic].find((candidate) => candidate in config);
        if (key === undefined) return [];
        const pathOf = (configKey: string) => formatSettingPath(["topics", "items", name, "config", configKey]);
        const remedy = `set ${pathOf(upper.topic)}=${value}, or lower ${lower.topic}`;
        const found = formatRedacted(config[key]);
        return [{ path: pathOf(key), found, expected, remedy, ...(!isRejected && { severity: "warning" }) }];
      }),
    ),
  ];
}

export const CONFIG_CONFLICT_RULES: readonly SettingsRule[] = [
  {
    id: "property-over-another",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Related properties of brokers, topics, clients and connectors must not contradict each other, because Kafka would reject the combination or some records.",
    check: (settings) => [
      ...brokerConflicts(settings)
        .filter(({ wrong }) => wrong)
        .map(({ keys: [first = "", ...others], expected }) => {
          const { config } = settings.kafka;
          const key = [first, ...others].find((candidate) => config[candidate] !== undefined) ?? first;
          return {
            path: formatSettingPath(["kafka", "config", key]),
            found: formatRedacted(config[key]),
            expected,
            remedy: "change this value, or set the related one as well",
          };
        }),
      ...topicConflicts(settings),
      ...clientConflictFindings(settings),
      ...localRetentionFindings(settings),
      ...copyLagFindings(settings),
    ],
  },
  {
    id: "record-over-request",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The largest allowed record should fit within `socket.request.max.bytes`. Brokers close the connection if a request is larger, so every retry fails too.",
    check: (settings) => {
      const limit = brokerMaxRequestBytes(settings);
      const request = formatSettingPath(["kafka", "config", MAX_REQUEST_BYTES_KEY]);
      return listRecordSizeLimits(settings)
        .filter(({ bytes }) => bytes > limit)
        .map(({ bytes, ...owner }) => ({
          path: recordSizeLimitPath(owner),
          found: String(bytes),
          expected: `at most ${limit} (${MAX_REQUEST_BYTES_KEY})`,
          remedy: `lower it, or set ${request}=${requestBytesForRecord(bytes)}`,
        }));
    },
  },
];
