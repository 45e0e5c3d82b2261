/** Change rules for volumes. The only change that a volume supports in place is growth. */

import { sizeInBytes } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { hasPools } from "../../../kafka/brokers/ids.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { pairPools, poolSpecifies } from "./poolPairs.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  formatSettingValue,
  hasDedicatedControllers,
  hasZooKeeperEnsemble,
  keepAppliedValueRemedy,
} from "./rule.ts";

interface Storage {
  readonly class: string | null;
  readonly data: string;
  readonly logs?: string | null;
}

interface StorageChange {
  /** The path of the storage settings. */
  readonly path: string;
  readonly before: Storage;
  readonly after: Storage;
  /** How to get volumes that the existing volumes cannot become. */
  readonly moveHint: string;
}

/**
 * Returns the old and new storage settings of each node set that exists both before and after the change. An empty pool
 * counts too, because its StatefulSet keeps its claim templates.
 * @param key the setting that the caller compares
 */
function storageChanges(previous: AppliedSettings, next: Settings, key: keyof Storage): StorageChange[] {
  const both = (has: typeof hasDedicatedControllers) => has(previous) && has(next);
  const changeFor = (set: "controllers" | "zookeeper"): StorageChange => ({
    path: `${set}.storage`,
    before: previous[set].storage,
    after: next[set].storage,
    moveHint: "copy the data to new volumes, one node at a time (docs/runbooks/volumes.md)",
  });
  return [
    ...brokerStorageChanges(previous, next, key),
    ...(both(hasDedicatedControllers) ? [changeFor("controllers")] : []),
    ...(both(hasZooKeeperEnsemble) ? [changeFor("zookeeper")] : []),
  ];
}

/** Omits the pools that only inherit the change of the default pool, because one remedy fixes them all. */
function brokerStorageChanges(previous: AppliedSettings, next: Settings, key: keyof Storage): StorageChange[] {
  const moveHint = hasPools(next)
    ? "add a pool with such volumes and move the brokers' data there (docs/broker-pools.md)"
    : `run \`${commandLine("migrate <stack> volumes")}\`, which moves the brokers to new volumes one at a time`;
  const pairs = pairPools(previous, next);
  const inherited = pairs[0]?.before.storage[key];
  return pairs
    .filter(
      ({ before, after }) =>
        after.name === undefined || poolSpecifies(next, after, "storage", key) || before.storage[key] !== inherited,
    )
    .map(({ before, after }) => ({
      path: `${after.path}.storage`,
      before: before.storage,
      after: after.storage,
      moveHint,
    }));
}

export const STORAGE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "volume-shrunk",
    severity: ALWAYS_ERROR,
    summary: "A volume must not shrink, because Kubernetes can only expand volumes.",
    check: (previous, next) =>
      (["data", "logs"] as const).flatMap((volume) =>
        storageChanges(previous, next, volume).flatMap(({ path, before, after, moveHint }) => {
          const [old, size] = [before[volume], after[volume]];
          if (!old || !size || sizeInBytes(size) >= sizeInBytes(old)) return [];
          const volumePath = `${path}.${volume}`;
          return [
            {
              message: `A volume cannot shrink from ${old} to ${size}, because Kubernetes can only expand volumes.`,
              path: volumePath,
              found: formatNewAndAppliedValue(size, old),
              expected: `at least ${old}`,
              remedy: `${keepAppliedValueRemedy(volumePath, old)}; for less disk, ${moveHint}`,
            },
          ];
        }),
      ),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "storage-class-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Volumes must keep their StorageClass, because Kubernetes cannot change the class of an existing PersistentVolumeClaim.",
    check: (previous, next) =>
      storageChanges(previous, next, "class")
        .filter(({ before, after }) => before.class !== after.class)
        .map(({ path, before, after, moveHint }) => ({
          path: `${path}.class`,
          found: formatNewAndAppliedValue(after.class, before.class),
          expected: formatSettingValue(before.class),
          remedy: `${keepAppliedValueRemedy(`${path}.class`, before.class)}; for another class, ${moveHint}`,
        })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "volume-added-or-removed",
    severity: ALWAYS_ERROR,
    summary:
      "You must not add a volume to existing pods or remove one, because the volumeClaimTemplates of a StatefulSet are immutable.",
    check: (previous, next) =>
      storageChanges(previous, next, "logs")
        .filter(({ before, after }) => Boolean(before.logs) !== Boolean(after.logs))
        .map(({ path, before, after }) => ({
          path: `${path}.logs`,
          found: formatNewAndAppliedValue(after.logs ?? null, before.logs ?? null),
          expected: before.logs ? "a volume" : "no volume",
          remedy: `${keepAppliedValueRemedy(`${path}.logs`, before.logs ?? null)}; docs/runbooks/volumes.md shows how to recreate a StatefulSet without stopping its pods`,
        })),
  },
];
