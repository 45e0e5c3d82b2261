/**
 * Rules for tiered storage (KIP-405). They check its requirements for brokers and topics, and settings that have no
 * effect without it.
 */

import { countBrokers } from "../../../kafka/brokers/ids.ts";
import {
  FULL_LOCAL_RETENTION,
  isTieredTopic,
  parseKafkaBoolean,
  TIERED_STORAGE_KEYS,
} from "../../../kafka/tieredStorage.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  listNonAbsentTopics,
  type SettingsRule,
  sizeInBytes,
  topicSettingPath,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../shared/settings/problem.ts";
import { remoteLogMetadataKeys, remoteLogMetadataListeners } from "../config/tieredStorage.ts";
import { describeBrokerCount } from "./poolAdvice.ts";

const brokerPath = (key: string): string => formatSettingPath(["kafka", "config", key]);
const configPath = (name: string, key: string): string => formatSettingPath(["topics", "items", name, "config", key]);

const hasRemoteStorage = ({ kafka }: Settings): boolean => parseKafkaBoolean(kafka.config[TIERED_STORAGE_KEYS.system]);

/**
 * The local retention keys, each with the total retention that bounds it and the copy lag that it bounds. The topic key
 * is the broker key without the `log.` prefix.
 */
const LOCAL_RETENTION_KEYS = [
  { key: "log.local.retention.ms", of: "retention.ms", setting: "retention", lag: "remote.copy.lag.ms" },
  { key: "log.local.retention.bytes", of: "retention.bytes", setting: "retentionBytes", lag: "remote.copy.lag.bytes" },
] as const;

const totalRetention = ({ kafka: { retention, retentionBytes } }: Settings) => ({
  retention,
  retentionBytes: retentionBytes === "unlimited" ? -1 : sizeInBytes(retentionBytes),
});

/**
 * Finds local retention that exceeds the total retention. Brokers exit on such a value, and Kafka rejects such topics.
 */
export function localRetentionFindings(settings: Settings): RuleFinding[] {
  if (!hasRemoteStorage(settings)) return [];
  const { config } = settings.kafka;
  const total = totalRetention(settings);
  const isOver = (local: number, limit: number) =>
    limit >= 0 && local !== FULL_LOCAL_RETENTION && (local < 0 || local > limit);
  const finding = (path: string, value: string | undefined, limit: number, limited: string): RuleFinding => ({
    path,
    found: formatRedacted(value),
    expected: `at most ${limit} (${limited})`,
    remedy: `set ${path}=${limit}, or raise ${limited}`,
  });
  return LOCAL_RETENTION_KEYS.flatMap(({ key, of, setting }) => {
    const inherited = config[key];
    if (isOver(Number(inherited ?? FULL_LOCAL_RETENTION), total[setting]))
      return [finding(brokerPath(key), inherited, total[setting], `kafka.${setting}`)];
    const topicKey = key.slice("log.".length);
    return listNonAbsentTopics(settings)
      .filter(isTieredTopic)
      .map(({ name, config: own }) => ({
        name,
        local: own[topicKey] ?? inherited,
        limit: Number(own[of] ?? total[setting]),
      }))
      .filter(({ local, limit }) => isOver(Number(local ?? FULL_LOCAL_RETENTION), limit))
      .map(({ name, local, limit }) =>
        finding(configPath(name, topicKey), local, limit, topicSettingPath(name, setting)),
      );
  });
}

/** Finds tiered topics that delay their copies for longer than their local retention (KIP-1241). Kafka rejects them. */
export function copyLagFindings(settings: Settings): RuleFinding[] {
  const { config } = settings.kafka;
  const tieredTopics = listNonAbsentTopics(settings).filter(isTieredTopic);
  return tieredTopics.flatMap(({ name, config: own }) =>
    LOCAL_RETENTION_KEYS.flatMap(({ key, of, setting, lag }) => {
      const local = Number(own[key.slice("log.".length)] ?? config[key] ?? FULL_LOCAL_RETENTION);
      const limit = local === FULL_LOCAL_RETENTION ? Number(own[of] ?? totalRetention(settings)[setting]) : local;
      const value = own[lag] ?? config[`log.${lag}`];
      const isOver = limit >= 0 && Number(value ?? 0) > limit;
      if (!isOver) return [];
      const path = configPath(name, lag);
      const expected = `at most ${limit} (the topic's local retention)`;
      return [{ path, found: formatRedacted(value), expected, remedy: `set ${path}=${limit}` }];
    }),
  );
}

export const TIERED_STORAGE_RULES: readonly SettingsRule[] = [
  {
    id: "tiered-storage-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use tiered storage, the brokers must have a remote storage plugin, and tiered topics must not be compacted. Kafka rejects any other configuration.",
    check: (settings, { parsed }) => {
      const { config } = settings.kafka;
      const [brokers, plugin] = [brokerPath(TIERED_STORAGE_KEYS.system), brokerPath(TIERED_STORAGE_KEYS.plugin)];
      const tieredTopics = listNonAbsentTopics(settings).filter(isTieredTopic);
      const refused = (name: string, expected: string, remedy: string) => ({
        path: parsed.topics.items[name]?.tiered
          ? topicSettingPath(name, "tiered")
          : configPath(name, TIERED_STORAGE_KEYS.topic),
        found: "true",
        expected,
        remedy,
      });
      return [
        ...(hasRemoteStorage(settings) && config[TIERED_STORAGE_KEYS.plugin] === undefined
          ? [
              {
                path: brokers,
                found: "true",
                expected: `${TIERED_STORAGE_KEYS.plugin} to be set as well`,
                remedy: `set ${plugin}`,
              },
            ]
          : []),
        ...tieredTopics
          .filter(() => !hasRemoteStorage(settings))
          .map(({ name }) =>
            refused(name, `brokers with ${TIERED_STORAGE_KEYS.system}=true`, "remove it, or set tieredStorage.bucket"),
          ),
        ...tieredTopics
          .filter(({ config: own }) => own["cleanup.policy"]?.includes("compact"))
          .map(({ name }) => refused(name, "a topic that is not compacted", "remove it")),
      ];
    },
  },
  {
    id: "tiered-metadata-unreachable",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Brokers that use tiered storage must be able to create and reach the topic for remote log metadata. Otherwise they exit.",
    check: (settings) => {
      if (!hasRemoteStorage(settings)) return [];
      const { config } = settings.kafka;
      const brokers = countBrokers(settings);
      const names = remoteLogMetadataListeners(settings).map(({ name }) => name);
      const listener = config[TIERED_STORAGE_KEYS.listener];
      const factor = remoteLogMetadataKeys(config)?.factor ?? "";
      return [
        ...(listener === undefined || names.includes(listener.toUpperCase())
          ? []
          : [
              {
                path: brokerPath(TIERED_STORAGE_KEYS.listener),
                found: formatRedacted(listener),
                expected: `a listener of the brokers: ${names.join(", ")}`,
                remedy: "remove it, so that brokers use their client listener",
              },
            ]),
        ...(Number(config[factor] ?? 0) > brokers
          ? [
              {
                path: brokerPath(factor),
                found: formatRedacted(config[factor]),
                expected: `at most ${brokers}, because ${describeBrokerCount(settings)}`,
                remedy: "remove it, so that it follows the number of brokers, up to 3",
              },
            ]
          : []),
      ];
    },
  },
  {
    id: "local-retention-without-tiers",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Local retention should only be set with tiered storage, because Kafka ignores it otherwise.",
    check: (settings) => {
      const isSet = (config: Settings["kafka"]["config"], key: string) =>
        Number(config[key] ?? FULL_LOCAL_RETENTION) !== FULL_LOCAL_RETENTION;
      return LOCAL_RETENTION_KEYS.flatMap(({ key, setting }) => {
        const topicKey = key.slice("log.".length);
        const untiered = listNonAbsentTopics(settings).filter(
          (topic) => !isTieredTopic(topic) && isSet(topic.config, topicKey),
        );
        const finding = (path: string, value: string | undefined, system: string, limit: string): RuleFinding => ({
          path,
          found: formatRedacted(value),
          expected: `no value, unless ${system}=true`,
          remedy: `set ${limit} instead`,
        });
        return [
          ...(!hasRemoteStorage(settings) && isSet(settings.kafka.config, key)
            ? [finding(brokerPath(key), settings.kafka.config[key], TIERED_STORAGE_KEYS.system, `kafka.${setting}`)]
            : []),
          ...untiered.map(({ name, config }) =>
            finding(
              configPath(name, topicKey),
              config[topicKey],
              TIERED_STORAGE_KEYS.topic,
              topicSettingPath(name, setting),
            ),
          ),
        ];
      });
    },
  },
];
