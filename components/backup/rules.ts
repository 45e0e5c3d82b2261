/** Rules of backups and archives. */

import { nearest } from "../../kafka/values/nearest.ts";
import { durationMs, humanDuration } from "../../kafka/values/units.ts";
import { starredNames } from "../../kafka/values/wildcards.ts";
import type { PartRule } from "../shared/part.ts";
import { ERROR, WARNING } from "../shared/rule.ts";
import type { Finding } from "../shared/settings/problem.ts";
import { AWS_REGION } from "./awsRegions.ts";
import { missingKey } from "./location.ts";
import type { BackupStack } from "./settings.ts";

/** Records must be there for so many runs: one may fail, or begin late. */
const RUNS = 2;
/** Kafka's default for the age at which tombstones go. */
const TOMBSTONES_MS = 24 * 3_600_000;

/** Why a topic's records may be gone before they are archived; a tombstone goes by an age of its own. */
function fleeting({ topics: { items }, backup }: BackupStack, name: string, path: string): Finding[] {
  const config = items.find((topic) => topic.name === name && topic.state === "present")?.config ?? {};
  const needed = RUNS * (durationMs(backup.archiveEvery) ?? 0);
  const isCompacted = config["cleanup.policy"]?.includes("compact") ?? false;
  const ages = { "retention.ms": -1, ...(isCompacted ? { "delete.retention.ms": TOMBSTONES_MS } : {}) };
  return Object.entries(ages).flatMap(([key, unset]) => {
    const age = Number(config[key] ?? unset);
    if (age < 0 || age >= needed) return [];
    return [
      {
        path,
        found: `${name}, whose ${key} is ${humanDuration(age)}`,
        expected: `at least ${humanDuration(needed)}: ${RUNS} runs of the archive, which come every ${backup.archiveEvery}`,
        remedy: "set backup.archiveEvery=5m, or keep its records longer",
      },
    ];
  });
}

export const RULES: readonly PartRule<BackupStack>[] = [
  {
    id: "backup-waits",
    severity: WARNING,
    overridable: true,
    summary: "Backups have a bucket and credentials for it: without them the stack is deployed without backups.",
    check: ({ backup: own }) => {
      const missing = own.enabled ? missingKey(own) : undefined;
      if (!missing) return [];
      const path = `backup.${missing.key}`;
      const remedy = `set ${path}, as docs/backup.md shows, or backup.enabled=false`;
      return [{ path, found: "null", expected: `${missing.expected}; there are no backups before`, remedy }];
    },
  },
  {
    id: "backup-region-unknown",
    severity: ERROR,
    overridable: false,
    summary: "Without `backup.endpoint`, `backup.region` is an AWS region.",
    check: ({ backup: { region, endpoint } }) =>
      endpoint !== null || region === null || AWS_REGION.test(region)
        ? []
        : [
            {
              path: "backup.region",
              found: region,
              expected: 'an AWS region such as "eu-central-1", or that of another S3 server beside its backup.endpoint',
              remedy: "set backup.endpoint=<URL of its S3 API>, or name the AWS region",
            },
          ],
  },
  {
    id: "archive-of-unknown-topic",
    severity: ERROR,
    overridable: true,
    summary: "Archived topics are declared: a misspelt one would never be archived.",
    check: ({ backup: own, topics: { items } }) => {
      const names = items.map(({ name }) => name);
      return own.topics.flatMap((name, index) => {
        if (!own.enabled || names.includes(name)) return [];
        const [meant] = nearest(name, names);
        const starred = name.includes("*") ? (starredNames(name, names) ?? "the name of each topic") : undefined;
        const declare = meant === undefined ? `declare topics.items.${name}, or take it out` : `did you mean ${meant}?`;
        const remedy = starred === undefined ? declare : `write ${starred}`;
        return [{ path: `backup.topics[${index}]`, found: name, expected: "a topic of topics.items", remedy }];
      });
    },
  },
  {
    id: "archive-behind-retention",
    severity: WARNING,
    overridable: true,
    summary: "Archived topics retain records for at least two runs of the archive.",
    check: (stack) =>
      stack.backup.enabled
        ? stack.backup.topics.flatMap((name, index) => fleeting(stack, name, `backup.topics[${index}]`))
        : [],
  },
];
