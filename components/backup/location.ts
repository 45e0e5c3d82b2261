/** Works out where a stack's backups go, and which required settings are still missing. */

import { ACL_CLUSTER_RESOURCE_NAME, type Acl, uniqueSortedAcls } from "../../kafka/access/acl.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import type { BackupSettings } from "./settings.ts";

export type { BackupSettings };

export interface MissingBackupSetting {
  readonly key: "region" | "bucket" | "secret" | "oidcProvider";
  readonly expected: string;
}

/**
 * Returns the first required setting that the user has not provided yet. Backups are not deployed until none is
 * missing.
 */
export function findMissingBackupSetting({
  bucket,
  region,
  endpoint,
  secret,
  oidcProvider,
  podIdentity,
}: BackupSettings): MissingBackupSetting | undefined {
  if (endpoint === null) {
    if (region === null)
      return { key: "region", expected: "the AWS region of the bucket, or backup.endpoint for another S3 server" };
    if (secret === null && oidcProvider === null && !podIdentity)
      return {
        key: "oidcProvider",
        expected: "the IAM OIDC provider of the EKS cluster, backup.podIdentity=true, or backup.secret",
      };
    return undefined;
  }
  if (bucket === null) return { key: "bucket", expected: "the name of a bucket at backup.endpoint" };
  return secret === null ? { key: "secret", expected: "a Secret with the access keys for backup.endpoint" } : undefined;
}

/** Returns whether the stack creates an IAM role for the backup pods (IRSA). */
export const createsBackupRole = ({ secret, oidcProvider }: Pick<BackupSettings, "secret" | "oidcProvider">): boolean =>
  secret === null && oidcProvider !== null;

/** Returns whether the backup pods depend on EKS Pod Identity. A Secret and IRSA both take precedence. */
export const usesPodIdentity = ({ secret, oidcProvider, podIdentity = false }: BackupSettings): boolean =>
  podIdentity && secret === null && oidcProvider === null;

/** Returns the prefix of all of the stack's keys in the bucket. */
export const backupKeyPrefix = (
  { prefix }: Pick<BackupSettings, "prefix">,
  { environment, namespace }: { readonly environment: string; readonly namespace: { readonly name: string } },
): string => `${(prefix ?? `${environment}/${namespace.name}`).replace(/^\/+|\/+$/g, "")}/`.replace(/^\/$/, "");

/** Returns the topics to archive. A topic that the stack deletes is excluded, even if a preset lists it. */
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

/** Returns the archived topics that the scheduled restore drill tests. */
export const restoreDrillTopics = (
  stack: Parameters<typeof archivedTopics>[0] & { readonly backup: BackupSettings },
): string[] => {
  const { enabled, drill } = stack.backup;
  return enabled && drill.enabled && findMissingBackupSetting(stack.backup) === undefined ? archivedTopics(stack) : [];
};

/** Returns the ACLs that allow reading the records of the topics, and nothing else. */
export const archiveAcls = (topics: readonly string[]): readonly Acl[] =>
  topics.map((name) => ({
    permission: "allow",
    operation: "Read",
    resource: "topic",
    pattern: "literal",
    name,
    host: "*",
  }));

/** The name prefix of the temporary topics that a drill restores into. */
export const DRILL_TOPIC_PREFIX = "_kafka-platform-drill-";

/** Returns the ACLs that a drill needs to restore the topics' records into a temporary topic and to compare the two. */
export const restoreDrillAcls = (topics: readonly string[]): readonly Acl[] => [
  // A restore reads the timestamp type of the source, and the size limits of its target.
  ...archiveAcls(topics).flatMap((read): Acl[] => [read, { ...read, operation: "DescribeConfigs" }]),
  ...(["Create", "Delete", "DescribeConfigs", "Read", "Write"] as const).map(
    (operation): Acl => ({
      permission: "allow",
      operation,
      resource: "topic",
      pattern: "prefixed",
      name: DRILL_TOPIC_PREFIX,
      host: "*",
    }),
  ),
];

/** The ACLs that allow reading a cluster's metadata without changing it. */
export const BACKUP_ACLS: readonly Acl[] = uniqueSortedAcls(
  (
    [
      ["cluster", ACL_CLUSTER_RESOURCE_NAME, ["Describe", "DescribeConfigs"]],
      ["topic", "*", ["Describe", "DescribeConfigs"]],
      ["group", "*", ["Describe"]],
    ] as const
  ).flatMap(([resource, name, operations]) =>
    operations.map(
      (operation): Acl => ({ permission: "allow", operation, resource, pattern: "literal", name, host: "*" }),
    ),
  ),
);

/**
 * Returns the names of the backup component's Kubernetes objects, derived from the name of the brokers' StatefulSet.
 */
export const backupObjectNames = (brokers: string) => ({
  backup: `${brokers}-backup`,
  restore: `${brokers}-restore`,
  archive: `${brokers}-archive`,
  /** The name of the drill CronJob, and also of the ConfigMap that records the last proven restores. */
  drill: `${brokers}-drill`,
});
