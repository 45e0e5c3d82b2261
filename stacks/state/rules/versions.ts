/**
 * Change rules for upgrades. The binaries are upgraded before the metadata version, and a downgrade is allowed only if
 * the old binaries can read the existing data.
 */

import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { validateConfigValue } from "../../../kafka/catalogue/validateValue.ts";
import { metadataVersionLevel } from "../../../kafka/features.ts";
import { findKafkaVersionInfo, isReleaseBefore, KAFKA_VERSION_LINES } from "../../../kafka/versions.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  hasZooKeeperEnsemble,
  keepAppliedValueRemedy,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./rule.ts";

const VERSION = "kafka.version";
const METADATA = "kafka.metadataVersion";

/** Returns the finalized metadata version, or undefined in ZooKeeper mode, which has none. */
const finalizedMetadataVersion = ({ kafka, coordination }: AppliedSettings): string | undefined =>
  coordination.mode === "zookeeper" ? undefined : kafka.metadataVersion;

/** Returns the position of a release's `major.minor` line in KAFKA_VERSION_LINES. Newer lines have higher positions. */
function releaseLineIndex(version: string): number {
  const [line] = /^\d+\.\d+/.exec(version) ?? [];
  return KAFKA_VERSION_LINES.findIndex((known) => known === line);
}

const isBelow = (level: string, other: string): boolean =>
  (metadataVersionLevel(level) ?? 0) < (metadataVersionLevel(other) ?? 0);

/**
 * The first Kafka release whose storage format tool writes the initial users and feature levels to a place where older
 * releases don't look for them.
 */
const NEW_FORMAT_RELEASE = "4.4";

/** The configs that set the partition counts of Kafka's internal topics. */
const INTERNAL_PARTITION_CONFIGS = ["offsets.topic.num.partitions", "transaction.state.log.num.partitions"];

export const VERSION_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "zookeeper-downgraded",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary:
      "ZooKeeper must not be downgraded, because an older release may be unable to read the newer release's data.",
    check: (previous, next) => {
      if (!hasZooKeeperEnsemble(previous) || !hasZooKeeperEnsemble(next)) return [];
      const [old, version] = [previous.zookeeper.version, next.zookeeper.version];
      if (!isReleaseBefore(version, old)) return [];
      const path = "zookeeper.version";
      return [
        {
          path,
          found: formatNewAndAppliedValue(version, old),
          expected: `${old} or newer`,
          remedy: keepAppliedValueRemedy(path, old),
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "distribution-changed",
    severity: ALWAYS_WARNING,
    summary:
      "You should test a change of Kafka distribution on another stack first. The data is kept, but the paths of the tools, the log format and some keys of `kafka.config` differ.",
    check: (previous, next) => {
      const [old, distribution] = [previous.kafka.distribution, next.kafka.distribution];
      if (old === distribution) return [];
      return [
        {
          message: `The distribution changes from ${old} to ${distribution}. The data stays, but tools have other paths, and the log format differs.`,
          path: "kafka.distribution",
          found: formatNewAndAppliedValue(distribution, old),
          expected: `${old}, or scripts and alerts that support ${distribution}`,
          remedy:
            "try the change on another stack first, such as staging, and check the scripts that you run in the pods",
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "own-topics-partitions",
    severity: ALWAYS_WARNING,
    summary:
      "You should not change the partition counts of Kafka's internal topics in `kafka.config`, because those topics keep the partitions that they were created with.",
    check: (previous, next) =>
      INTERNAL_PARTITION_CONFIGS.filter((key) => previous.kafka.config[key] !== next.kafka.config[key]).map((key) => {
        const [path, old] = [formatSettingPath(["kafka", "config", key]), previous.kafka.config[key]];
        return {
          message: `Changing ${key} to ${next.kafka.config[key] ?? "its default"} restarts the brokers for nothing, because the internal topic keeps its partitions.`,
          path,
          found: formatNewAndAppliedValue(next.kafka.config[key] ?? "nothing", old ?? "nothing"),
          expected: "the value that the cluster was created with",
          remedy: old === undefined ? `remove ${path}` : keepAppliedValueRemedy(path, old),
        };
      }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "kafka-downgraded",
    severity: ALWAYS_ERROR,
    summary: "If you downgrade Kafka, the older release must be able to read the cluster's finalized metadata version.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (releaseLineIndex(version) >= releaseLineIndex(old)) return [];
      const finalised = finalizedMetadataVersion(previous);
      const maxReadable = findKafkaVersionInfo(version)?.metadataVersion;
      if (finalised === undefined || maxReadable === undefined || !isBelow(maxReadable, finalised)) return [];
      return [
        {
          message: `Kafka ${version} cannot read the cluster's metadata version ${finalised}, because it supports at most ${maxReadable}.`,
          path: VERSION,
          found: formatNewAndAppliedValue(version, old),
          expected: `a release that reads metadata version ${finalised}`,
          remedy: keepAppliedValueRemedy(VERSION, old),
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "formatted-by-newer",
    severity: ALWAYS_WARNING,
    summary: "A cluster that was formatted by Kafka 4.4 must start once on 4.4 before you downgrade it.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      const [since, isReadable] = [
        releaseLineIndex(NEW_FORMAT_RELEASE),
        !isBelow(next.kafka.metadataVersion, finalizedMetadataVersion(previous) ?? ""),
      ];
      if (releaseLineIndex(old) < since || releaseLineIndex(version) >= since || !isReadable) return [];
      return [
        {
          message: `If a node was formatted by Kafka ${old} but never started, Kafka ${version} cannot find its initial users and features.`,
          path: VERSION,
          found: formatNewAndAppliedValue(version, old),
          expected: `nodes that have all been Ready with ${old}`,
          remedy: `${keepAppliedValueRemedy(VERSION, old)} until all nodes have been Ready, or delete the volumes that never had a record`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "upgrade-in-one-step",
    severity: ALWAYS_ERROR,
    summary:
      "You must not upgrade Kafka in the same deployment that changes the metadata version or advances the migration to KRaft, because you could not roll the upgrade back.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (releaseLineIndex(old) === releaseLineIndex(version)) return [];
      const found = formatNewAndAppliedValue(version, old);
      const [phase, after] = [previous.coordination, next.coordination];
      if (phase.mode !== after.mode || phase.phase !== after.phase) {
        const expected = `${old} while the migration to KRaft takes a step`;
        return [
          {
            path: VERSION,
            found,
            expected,
            remedy: `${keepAppliedValueRemedy(VERSION, old)}, and upgrade in a separate deployment`,
          },
        ];
      }
      const [finalised, wanted] = [finalizedMetadataVersion(previous), finalizedMetadataVersion(next)];
      if (finalised === undefined || wanted === finalised || releaseLineIndex(version) < releaseLineIndex(old))
        return [];
      return [
        {
          message: `The upgrade to Kafka ${version} would also change the metadata version, after which you could not go back to ${old}.`,
          path: METADATA,
          found: formatNewAndAppliedValue(wanted, finalised),
          expected: `${finalised} until every node runs ${version}`,
          remedy: `set ${METADATA}=${finalised} now, and remove it in the next deployment`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-value-before-upgrade",
    severity: ALWAYS_ERROR,
    summary:
      "If the new Kafka release rejects a topic config, you must change that config before you upgrade. Otherwise no broker would start.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (releaseLineIndex(version) <= releaseLineIndex(old)) return [];
      return previous.topics.items.flatMap(({ name, state, config }) =>
        Object.entries(config).flatMap(([key, value]) => {
          const expected = state === "present" ? validateConfigValue(version, key, value) : undefined;
          if (expected === undefined) return [];
          const path = formatSettingPath(["topics", "items", name, "config", key]);
          const found = `${version} while ${path} is ${value}`;
          return [
            {
              message: `Kafka ${version} rejects ${key}=${value} of topic ${name}, so no broker would start.`,
              path: VERSION,
              found,
              expected: `${old} until that config is ${expected}`,
              remedy: `${keepAppliedValueRemedy(VERSION, old)} while you correct the config, and upgrade in the next deployment`,
            },
          ];
        }),
      );
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "metadata-downgraded",
    severity: ALWAYS_ERROR,
    summary: "The metadata version must not be lowered, because Kafka rejects a downgrade that could lose metadata.",
    check: (previous, next) => {
      const [finalised, wanted] = [finalizedMetadataVersion(previous), finalizedMetadataVersion(next)];
      if (finalised === undefined || wanted === undefined || !isBelow(wanted, finalised)) return [];
      // Skip a downgrade of Kafka itself, which lowers the metadata version as a side effect. The rule
      // `kafka-downgraded` reports that case.
      if (releaseLineIndex(next.kafka.version) < releaseLineIndex(previous.kafka.version)) return [];
      return [
        {
          path: METADATA,
          found: formatNewAndAppliedValue(wanted, finalised),
          expected: `${finalised} or newer`,
          remedy: keepAppliedValueRemedy(METADATA, finalised),
        },
      ];
    },
  },
];
