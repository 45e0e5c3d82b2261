/** The rules that check the backup and archive settings. */

import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import { formatDuration, MINUTE_MS, parseDurationMs } from "../../kafka/values/units.ts";
import { createGlobExpander } from "../../kafka/values/wildcards.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import { findEndpointProblems, findUnknownRegion } from "../shared/s3/bucketRules.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findPresentTopic } from "../shared/settings/topicLookup.ts";
import { findMissingBackupSetting } from "./location.ts";
import type { BackupSettingsView } from "./settings.ts";

/** Records must be retained for this many archive runs, because a run may fail or start late. */
const MIN_RETAINED_RUNS = 2;
/** Kafka's default for how long tombstones are kept. */
const DEFAULT_DELETE_RETENTION_MS = 24 * 3_600_000;

/**
 * Returns findings if a topic's records may be deleted before they are archived. Tombstones have their own retention,
 * so it is checked too.
 */
function shortRetentionFindings(
  { topics: { items }, backup }: BackupSettingsView,
  name: string,
  path: string,
): RuleFinding[] {
  const config = findPresentTopic(items, name)?.config ?? {};
  const needed = MIN_RETAINED_RUNS * (parseDurationMs(backup.archiveEvery) ?? 0);
  const isCompacted = config["cleanup.policy"]?.includes("compact") ?? false;
  const ages = { "retention.ms": -1, ...(isCompacted ? { "delete.retention.ms": DEFAULT_DELETE_RETENTION_MS } : {}) };
  return Object.entries(ages).flatMap(([key, defaultAge]) => {
    const age = Number(config[key] ?? defaultAge);
    if (age < 0 || age >= needed) return [];
    return [
      {
        path,
        found: `${name}, whose ${key} is ${formatDuration(age)}`,
        expected: `at least ${formatDuration(needed)}, which is ${MIN_RETAINED_RUNS} archive runs at an interval of ${backup.archiveEvery}`,
        remedy: `${age >= MIN_RETAINED_RUNS * 5 * MINUTE_MS ? "set backup.archiveEvery=5m, or " : ""}raise the topic's retention`,
      },
    ];
  });
}

export const BACKUP_RULES: readonly ComponentRule<BackupSettingsView>[] = [
  {
    id: "backup-waits",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Backups should have a bucket and credentials. Until they do, the stack is deployed without backups.",
    check: ({ backup: settings }) => {
      const missing = settings.enabled ? findMissingBackupSetting(settings) : undefined;
      if (!missing) return [];
      const path = `backup.${missing.key}`;
      const remedy = `set ${path}, as docs/backup.md shows, or backup.enabled=false`;
      return [{ path, found: "null", expected: missing.expected, remedy }];
    },
  },
  {
    id: "backup-region-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "`backup.region` must be an AWS region unless `backup.endpoint` is set.",
    check: ({ backup }) => findUnknownRegion("backup", backup),
  },
  {
    id: "backup-bucket-unreachable",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "`backup.endpoint` should be the address of the S3 API that serves the bucket. Otherwise every backup fails.",
    check: ({ backup }) => (backup.enabled ? findEndpointProblems("backup", backup) : []),
  },
  {
    id: "archive-of-unknown-topic",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "Archived topics must be declared, because a misspelt topic would never be archived.",
    check: ({ backup: settings, topics: { items } }) => {
      const names = items.map(({ name }) => name);
      const known = createNameIndex(names);
      const expandGlob = createGlobExpander(names);
      return settings.topics.flatMap((name, index) => {
        if (!settings.enabled || known.has(name)) return [];
        const suggestion = known.findClosest(name);
        const starred = name.includes("*") ? (expandGlob(name) ?? "the name of each topic") : undefined;
        const declare =
          suggestion === undefined
            ? `declare topics.items.${name}, or remove the topic from the list`
            : `did you mean ${suggestion}?`;
        const remedy = starred === undefined ? declare : `write ${starred}`;
        return [
          {
            path: `backup.topics[${index}]`,
            found: name,
            expected: "a topic that is declared in topics.items",
            remedy,
          },
        ];
      });
    },
  },
  {
    id: "archive-behind-retention",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Archived topics should retain records for at least two archive runs, so that no record expires before it is archived.",
    check: (stack) =>
      stack.backup.enabled
        ? stack.backup.topics.flatMap((name, index) => shortRetentionFindings(stack, name, `backup.topics[${index}]`))
        : [],
  },
];
