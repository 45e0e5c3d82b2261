/** Change rules for volumes. The only change that a volume supports in place is growth. */

import { sizeInBytes } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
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
}

/** Returns the old and new storage settings of each node set that exists both before and after the change. */
function storageChanges(previous: AppliedSettings, next: Settings): StorageChange[] {
  const both = (has: typeof hasDedicatedControllers) => has(previous) && has(next);
  const changeFor = (set: "kafka" | "controllers" | "zookeeper"): StorageChange => ({
    path: `${set}.storage`,
    before: previous[set].storage,
    after: next[set].storage,
  });
  return [
    changeFor("kafka"),
    ...(both(hasDedicatedControllers) ? [changeFor("controllers")] : []),
    ...(both(hasZooKeeperEnsemble) ? [changeFor("zookeeper")] : []),
  ];
}

const moveDataHint = (path: string): string =>
  path === "kafka.storage"
    ? `run \`${commandLine("migrate <stack> volumes")}\`, which moves the brokers to new volumes one at a time`
    : "copy the data to new volumes, one node at a time (docs/runbooks/volumes.md)";

export const STORAGE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "volume-shrunk",
    severity: ALWAYS_ERROR,
    summary: "A volume must not shrink, because Kubernetes can only expand volumes.",
    check: (previous, next) =>
      storageChanges(previous, next).flatMap(({ path, before, after }) =>
        (["data", "logs"] as const).flatMap((volume) => {
          const [old, size] = [before[volume], after[volume]];
          if (!old || !size || sizeInBytes(size) >= sizeInBytes(old)) return [];
          const volumePath = `${path}.${volume}`;
          return [
            {
              message: `A volume cannot shrink from ${old} to ${size}, because Kubernetes can only expand volumes.`,
              path: volumePath,
              found: formatNewAndAppliedValue(size, old),
              expected: `at least ${old}`,
              remedy: `${keepAppliedValueRemedy(volumePath, old)}; for less disk, ${moveDataHint(path)}`,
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
      storageChanges(previous, next)
        .filter(({ before, after }) => before.class !== after.class)
        .map(({ path, before, after }) => ({
          path: `${path}.class`,
          found: formatNewAndAppliedValue(after.class, before.class),
          expected: formatSettingValue(before.class),
          remedy: `${keepAppliedValueRemedy(`${path}.class`, before.class)}; for another class, ${moveDataHint(path)}`,
        })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "volume-added-or-removed",
    severity: ALWAYS_ERROR,
    summary: "Nodes must keep their number of volumes, because a StatefulSet's volumeClaimTemplates are immutable.",
    check: (previous, next) =>
      storageChanges(previous, next)
        .filter(({ before, after }) => Boolean(before.logs) !== Boolean(after.logs))
        .map(({ path, before, after }) => ({
          path: `${path}.logs`,
          found: formatNewAndAppliedValue(after.logs ?? null, before.logs ?? null),
          expected: before.logs ? "a volume" : "no volume",
          remedy: `${keepAppliedValueRemedy(`${path}.logs`, before.logs ?? null)}; docs/runbooks/volumes.md shows how to recreate a StatefulSet without stopping its pods`,
        })),
  },
];
