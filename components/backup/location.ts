/** Where backups of a stack go, and what is missing for them. */
import { type Acl, CLUSTER_NAME, distinct } from "../../kafka/access/acl.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";

export interface BackupSettings {
  readonly enabled: boolean;
  readonly bucket: string | null;
  readonly region: string | null;
  readonly endpoint: string | null;
  readonly secret: string | null;
  readonly oidcProvider: string | null;
  readonly kmsKey: string | null;
  readonly prefix: string | null;
  readonly schedule: string;
  /** Milliseconds. */
  readonly keep: number;
  /** Topics whose records are archived too. */
  readonly topics: readonly string[];
  readonly archiveEvery: ArchiveInterval;
  /** Restores a sample of each archived topic, to see that it can be done. */
  readonly drill: { readonly enabled: boolean; readonly schedule: string; readonly sample: string };
}

/** Times between two runs of the archive, and when CronJobs run it: spans that fit into an hour or a day, off the full hour. */
export const ARCHIVE_SCHEDULES = {
  "5m": "*/5 * * * *",
  "10m": "*/10 * * * *",
  "15m": "*/15 * * * *",
  "30m": "*/30 * * * *",
  "1h": "7 * * * *",
  "2h": "7 */2 * * *",
  "4h": "7 */4 * * *",
  "6h": "7 */6 * * *",
  "12h": "7 */12 * * *",
  "1d": "7 1 * * *",
} as const;
export type ArchiveInterval = keyof typeof ARCHIVE_SCHEDULES;

/** Partition, account and issuer of `arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC`. */
export const OIDC_PROVIDER = /^arn:(aws[a-z-]*):iam::(\d{12}):oidc-provider\/(.+)$/;

/** Of a key, not of an alias: policies name keys alone. */
export const KMS_KEY = /^arn:aws[a-z-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]+$/;

export interface Missing {
  readonly key: "region" | "bucket" | "secret" | "oidcProvider";
  readonly expected: string;
}

/** What only a person can name, in the order in which to name it; the part waits for the first. */
export function missingKey({ bucket, region, endpoint, secret, oidcProvider }: BackupSettings): Missing | undefined {
  if (endpoint === null) {
    if (region === null)
      return { key: "region", expected: "the AWS region of the bucket, or backup.endpoint for another S3 server" };
    if (secret === null && oidcProvider === null)
      return { key: "oidcProvider", expected: "the IAM OIDC provider of the EKS cluster, or backup.secret" };
    return undefined;
  }
  if (bucket === null) return { key: "bucket", expected: "a bucket of backup.endpoint" };
  return secret === null ? { key: "secret", expected: "a Secret with keys to backup.endpoint" } : undefined;
}

/** What all keys in the bucket begin with. */
export const prefixOf = (
  { prefix }: Pick<BackupSettings, "prefix">,
  { environment, namespace }: { readonly environment: string; readonly namespace: { readonly name: string } },
): string => `${(prefix ?? `${environment}/${namespace.name}`).replace(/^\/+|\/+$/g, "")}/`.replace(/^\/$/, "");

/** Topics that are archived: one that the stack deletes is not, though a preset names it. */
export const archivedTopics = ({
  backup,
  topics,
}: {
  readonly backup: Pick<BackupSettings, "topics">;
  readonly topics: { readonly items: readonly TopicSpec[] };
}): string[] => {
  const deleted = new Set(topics.items.filter(({ state }) => state === "absent").map(({ name }) => name));
  return backup.topics.filter((name) => !deleted.has(name));
};

/** Those of them whose restore is tried by schedule. */
export const drilledTopics = (
  stack: Parameters<typeof archivedTopics>[0] & { readonly backup: BackupSettings },
): string[] => {
  const { enabled, drill } = stack.backup;
  return enabled && drill.enabled && missingKey(stack.backup) === undefined ? archivedTopics(stack) : [];
};

/** What reads the records of topics, and nothing else. */
export const archiveRights = (topics: readonly string[]): readonly Acl[] =>
  topics.map((name) => ({
    permission: "allow",
    operation: "Read",
    resource: "topic",
    pattern: "literal",
    name,
    host: "*",
  }));

/** What names of topics begin with that a drill restores into. */
export const SCRATCH_TOPIC = "_kafka-platform-drill-";

/** What restores records of topics into a topic of its own, and compares both. */
export const drillRights = (topics: readonly string[]): readonly Acl[] => [
  ...archiveRights(topics),
  ...(["Create", "Delete", "Read", "Write"] as const).map(
    (operation): Acl => ({
      permission: "allow",
      operation,
      resource: "topic",
      pattern: "prefixed",
      name: SCRATCH_TOPIC,
      host: "*",
    }),
  ),
];

/** What reads a cluster's metadata, and changes none of it. */
export const BACKUP_RIGHTS: readonly Acl[] = distinct(
  (
    [
      ["cluster", CLUSTER_NAME, ["Describe", "DescribeConfigs"]],
      ["topic", "*", ["Describe", "DescribeConfigs"]],
      ["group", "*", ["Describe"]],
    ] as const
  ).flatMap(([resource, name, operations]) =>
    operations.map(
      (operation): Acl => ({ permission: "allow", operation, resource, pattern: "literal", name, host: "*" }),
    ),
  ),
);
