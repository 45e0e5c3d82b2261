/** Volumes: they grow, and that is all that can happen to them in place. */

import { bytes } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, isDedicated, isZookeeper, keep, written } from "./rule.ts";

interface Storage {
  readonly class: string | null;
  readonly data: string;
  readonly logs?: string | null;
}

interface Volumes {
  /** Path of the settings. */
  readonly path: string;
  readonly before: Storage;
  readonly after: Storage;
}

/** The storage of every set of nodes that was there and stays. */
function volumes(previous: AppliedSettings, next: Settings): Volumes[] {
  const both = (has: typeof isDedicated) => has(previous) && has(next);
  const of = (set: "kafka" | "controllers" | "zookeeper"): Volumes => ({
    path: `${set}.storage`,
    before: previous[set].storage,
    after: next[set].storage,
  });
  return [
    of("kafka"),
    ...(both(isDedicated) ? [of("controllers")] : []),
    ...(both(isZookeeper) ? [of("zookeeper")] : []),
  ];
}

const copy = (path: string): string =>
  path === "kafka.storage"
    ? "`npm run deploy -- next <stack> volumes` moves the brokers to other volumes, one at a time"
    : "docs/runbooks/volumes.md shows how data is copied over to other volumes, a node at a time";

export const STORAGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "volume-shrunk",
    severity: ERROR,
    summary: "A volume does not shrink: no file system below Kafka does that in place.",
    check: (previous, next) =>
      volumes(previous, next).flatMap(({ path, before, after }) =>
        (["data", "logs"] as const).flatMap((volume) => {
          const [old, size] = [before[volume], after[volume]];
          if (!old || !size || bytes(size) >= bytes(old)) return [];
          const at = `${path}.${volume}`;
          return [
            {
              path: at,
              found: insteadOf(size, old),
              expected: `at least ${old}`,
              remedy: `${keep(at, old)}; for less disk, ${copy(path)}`,
            },
          ];
        }),
      ),
  },
  {
    ...CHANGE,
    id: "storage-class-changed",
    severity: ERROR,
    summary: "Volumes keep their StorageClass: Kubernetes can't change that of an existing PersistentVolumeClaim.",
    check: (previous, next) =>
      volumes(previous, next)
        .filter(({ before, after }) => before.class !== after.class)
        .map(({ path, before, after }) => ({
          path: `${path}.class`,
          found: insteadOf(after.class, before.class),
          expected: `${written(before.class)}: the class of an existing PersistentVolumeClaim can't change`,
          remedy: `${keep(`${path}.class`, before.class)}; for another class, ${copy(path)}`,
        })),
  },
  {
    ...CHANGE,
    id: "volume-added-or-removed",
    severity: ERROR,
    summary: "Nodes keep their volumes: a StatefulSet's volumeClaimTemplates are immutable.",
    check: (previous, next) =>
      volumes(previous, next)
        .filter(({ before, after }) => Boolean(before.logs) !== Boolean(after.logs))
        .map(({ path, before, after }) => ({
          path: `${path}.logs`,
          found: insteadOf(after.logs ?? null, before.logs ?? null),
          expected: `${before.logs ? "a volume" : "none"}: a StatefulSet's volumeClaimTemplates are immutable`,
          remedy: `${keep(`${path}.logs`, before.logs ?? null)}; docs/runbooks/volumes.md shows how to recreate a StatefulSet without stopping its pods`,
        })),
  },
];
