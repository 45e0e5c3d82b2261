/** Where backups of a stack go, and what is missing for them. */

import { type Acl, CLUSTER_NAME, distinct } from "../../kafka/access/acl.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import type { BackupSettings } from "./settings.ts";

export type { BackupSettings };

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
export const archiveAcls = (topics: readonly string[]): readonly Acl[] =>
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
export const drillAcls = (topics: readonly string[]): readonly Acl[] => [
  // A restore reads the timestamp type of the source, and the size limits of its target.
  ...archiveAcls(topics).flatMap((read): Acl[] => [read, { ...read, operation: "DescribeConfigs" }]),
  ...(["Create", "Delete", "DescribeConfigs", "Read", "Write"] as const).map(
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
export const BACKUP_ACLS: readonly Acl[] = distinct(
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

/** Names of its objects, by that of the brokers' StatefulSet. */
export const backupNames = (brokers: string) => ({
  backup: `${brokers}-backup`,
  restore: `${brokers}-restore`,
  archive: `${brokers}-archive`,
  /** Also of the ConfigMap that says when restores were last proven. */
  drill: `${brokers}-drill`,
});
