/** Upgrades: binaries first, metadata after them, and back only where the old binaries can read what is there. */

import { formatPath } from "../../../components/shared/settings/path.ts";
import { wrongValue } from "../../../kafka/catalogue/wrongValue.ts";
import { metadataLevel } from "../../../kafka/features.ts";
import { VERSION_LINES, versionFacts } from "../../../kafka/versions.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, isZookeeper, keep, STRICT, WARNING } from "./rule.ts";

const VERSION = "kafka.version";
const METADATA = "kafka.metadataVersion";

/** The level of the metadata; on ZooKeeper nothing is finalised. */
const finalisedBy = ({ kafka, coordination }: AppliedSettings): string | undefined =>
  coordination.mode === "zookeeper" ? undefined : kafka.metadataVersion;

/** Place of a release's line among the lines that are known; a newer one has a higher place. */
function place(version: string): number {
  const [line] = /^\d+\.\d+/.exec(version) ?? [];
  return VERSION_LINES.findIndex((known) => known === line);
}

const isBelow = (level: string, other: string): boolean => (metadataLevel(level) ?? 0) < (metadataLevel(other) ?? 0);

/** From it on the first users and features of a new volume lie where older releases don't look for them. */
const FORMATS_OTHERWISE = "4.4";

/** How many partitions Kafka's own topics are made with. */
const OWN_PARTITIONS = ["offsets.topic.num.partitions", "transaction.state.log.num.partitions"];

/** Whether a release is older than another one, number by number. */
const isOlder = (release: string, other: string): boolean => release.localeCompare(other, "en", { numeric: true }) < 0;

export const VERSION_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "zookeeper-downgraded",
    severity: STRICT,
    summary: "ZooKeeper isn't downgraded: an older release may not read what the newer one has written.",
    check: (previous, next) => {
      if (!isZookeeper(previous) || !isZookeeper(next)) return [];
      const [old, version] = [previous.zookeeper.version, next.zookeeper.version];
      if (!isOlder(version, old)) return [];
      const path = "zookeeper.version";
      return [{ path, found: insteadOf(version, old), expected: `${old} or newer`, remedy: keep(path, old) }];
    },
  },
  {
    ...CHANGE,
    id: "distribution-changed",
    severity: WARNING,
    summary:
      "Another distribution goes on with the data, and has its tools, its log lines and some keys of kafka.config elsewhere.",
    check: (previous, next) => {
      const [old, distribution] = [previous.kafka.distribution, next.kafka.distribution];
      if (old === distribution) return [];
      return [
        {
          path: "kafka.distribution",
          found: insteadOf(distribution, old),
          expected: `${old}, or scripts and alerts that know the other one`,
          remedy: "roll a copy of the stack first, such as staging; what runs in pods by hand has other paths",
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "own-topics-partitions",
    severity: WARNING,
    summary:
      "Kafka's internal topics keep the partitions that they were created with, whatever kafka.config says later.",
    check: (previous, next) =>
      OWN_PARTITIONS.filter((key) => previous.kafka.config[key] !== next.kafka.config[key]).map((key) => {
        const [path, old] = [formatPath(["kafka", "config", key]), previous.kafka.config[key]];
        return {
          path,
          found: insteadOf(next.kafka.config[key] ?? "nothing", old ?? "nothing"),
          expected: "what was there when the cluster began: brokers would restart for nothing",
          remedy: old === undefined ? "take it out" : keep(path, old),
        };
      }),
  },
  {
    ...CHANGE,
    id: "kafka-downgraded",
    severity: ERROR,
    summary: "Kafka is only downgraded to a release that can read the finalized metadata version.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (place(version) >= place(old)) return [];
      const finalised = finalisedBy(previous);
      const reads = versionFacts(version)?.metadataVersion;
      if (finalised === undefined || reads === undefined || !isBelow(reads, finalised)) return [];
      return [
        {
          path: VERSION,
          found: insteadOf(version, old),
          expected: `a release that reads metadata version ${finalised}; ${version} ends at ${reads}`,
          remedy: keep(VERSION, old),
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "formatted-by-newer",
    severity: WARNING,
    summary: "A cluster that Kafka 4.4 has formatted starts there once before it goes back to an older release.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      const [since, isRead] = [
        place(FORMATS_OTHERWISE),
        !isBelow(next.kafka.metadataVersion, finalisedBy(previous) ?? ""),
      ];
      if (place(old) < since || place(version) >= since || !isRead) return [];
      return [
        {
          path: VERSION,
          found: insteadOf(version, old),
          expected: `nodes that have all been Ready with ${old}: ${version} doesn't find the first users and features of others`,
          remedy: `${keep(VERSION, old)} until they are, or delete volumes that never had a record`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "upgrade-in-one-step",
    severity: ERROR,
    summary:
      "A new release, its metadata version and the migration from ZooKeeper are separate steps, so that each can be rolled back.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (place(old) === place(version)) return [];
      const found = insteadOf(version, old);
      const [phase, after] = [previous.coordination, next.coordination];
      if (phase.mode !== after.mode || phase.phase !== after.phase) {
        const expected = `${old} while coordination moves`;
        return [{ path: VERSION, found, expected, remedy: `${keep(VERSION, old)}, and upgrade in an up of its own` }];
      }
      const [finalised, wanted] = [finalisedBy(previous), finalisedBy(next)];
      if (finalised === undefined || wanted === finalised || place(version) < place(old)) return [];
      return [
        {
          path: METADATA,
          found: insteadOf(wanted, finalised),
          expected: `${finalised} until every node runs ${version}: there is no way back from a newer one`,
          remedy: `set ${METADATA}=${finalised} now, and take it out in the next up`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "topic-value-before-upgrade",
    severity: ERROR,
    summary: "A topic config that the new release rejects is changed before the upgrade: no broker would start.",
    check: (previous, next) => {
      const [old, version] = [previous.kafka.version, next.kafka.version];
      if (place(version) <= place(old)) return [];
      return previous.topics.items.flatMap(({ name, state, config }) =>
        Object.entries(config).flatMap(([key, value]) => {
          const expected = state === "present" ? wrongValue(version, key, value) : undefined;
          if (expected === undefined) return [];
          const path = formatPath(["topics", "items", name, "config", key]);
          const found = `${version} while ${path} is ${value}`;
          return [
            {
              path: VERSION,
              found,
              expected: `${old} until that is ${expected}`,
              remedy: `${keep(VERSION, old)}, and upgrade in the next up`,
            },
          ];
        }),
      );
    },
  },
  {
    ...CHANGE,
    id: "metadata-downgraded",
    severity: ERROR,
    summary: "The metadata version is never lowered: brokers refuse a lossy downgrade.",
    check: (previous, next) => {
      const [finalised, wanted] = [finalisedBy(previous), finalisedBy(next)];
      if (finalised === undefined || wanted === undefined || !isBelow(wanted, finalised)) return [];
      // An older release is the other rule's matter: its own level follows from it.
      if (place(next.kafka.version) < place(previous.kafka.version)) return [];
      return [
        {
          path: METADATA,
          found: insteadOf(wanted, finalised),
          expected: `${finalised} or newer`,
          remedy: keep(METADATA, finalised),
        },
      ];
    },
  },
];
