/** Reads from the live cluster the metadata that a backup holds. */

import { ScramMechanisms } from "@platformatic/kafka";
import { formatAcl } from "../../../../kafka/access/acl.ts";
import { withoutGuardQuotas } from "../../../../kafka/admin/guardQuotas.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { readConsumerGroups } from "../../../../kafka/client/groupOffsets.ts";
import { describeErrorCode } from "../../../../kafka/client/retry.ts";
import { KAFKA_INTERNAL_TOPICS } from "../../../../kafka/internalTopics.ts";
import { readActualTopics } from "../../../topics/job/observe.ts";
import { DISABLED_SCRAM_ITERATIONS } from "../../../users/job/disabledCredential.ts";
import { readAclsByPrincipal } from "../../../users/job/observe.ts";
import type {
  AclBackupEntry,
  MetadataSnapshot,
  QuotaBackupEntry,
  TopicBackupEntry,
  UserBackupEntry,
} from "./format.ts";

export interface LiveClusterMetadata extends MetadataSnapshot {
  /** The groups that have active consumers. */
  readonly busy: ReadonlySet<string>;
}

/**
 * Reads the cluster's groups, topics, ACLs, quotas and users.
 * @throws Error with the broker's message if the broker rejects a request
 */
export async function readClusterMetadata(cluster: KafkaClusterClient): Promise<LiveClusterMetadata> {
  // Read the groups first, so that no committed offset points past the topics, which are read later.
  const { entries: groups, busy } = await readConsumerGroups(cluster);
  return {
    groups,
    busy,
    topics: await readTopics(cluster),
    rights: await readAcls(cluster),
    limits: await readQuotas(cluster),
    users: await readUsers(cluster),
  };
}

async function readTopics(cluster: KafkaClusterClient): Promise<TopicBackupEntry[]> {
  const { topics: known } = await cluster.call("any", "Metadata", null, false, false);
  const names = known
    .flatMap(({ name }) => (name == null || KAFKA_INTERNAL_TOPICS.includes(name) ? [] : [name]))
    .sort();
  const { topics } = await readActualTopics(cluster, new Set(names));
  return names.flatMap((name) => {
    const topic = topics.get(name);
    if (!topic) return [];
    const { topicId = null, partitions, replicationFactor, config } = topic;
    return [{ name, id: topicId, partitions, replicationFactor, config: toSortedRecord(Object.entries(config)) }];
  });
}

async function readAcls(cluster: KafkaClusterClient): Promise<AclBackupEntry[]> {
  const entries = [...(await readAclsByPrincipal(cluster))];
  return sortByKey(
    entries.map(([principal, acls]) => ({ principal, acls: acls.map(formatAcl).sort() })),
    ({ principal }) => principal,
  );
}

async function readQuotas(cluster: KafkaClusterClient): Promise<QuotaBackupEntry[]> {
  const response = await cluster.call("any", "DescribeClientQuotas", [], false);
  if (response.errorCode !== 0)
    throw new Error(`quotas: ${describeErrorCode(response.errorCode, response.errorMessage)}`);
  const limits = withoutGuardQuotas(response.entries ?? []).map(({ entity, values }) => ({
    entity: toSortedRecord(entity.map(({ entityType, entityName }) => [entityType, entityName ?? null])),
    quotas: toSortedRecord(values.map(({ key, value }) => [key, value])),
  }));
  return sortByKey(limits, ({ entity }) => JSON.stringify(entity));
}

async function readUsers(cluster: KafkaClusterClient): Promise<UserBackupEntry[]> {
  const response = await cluster.call("any", "DescribeUserScramCredentials", null);
  if (response.errorCode !== 0)
    throw new Error(`users: ${describeErrorCode(response.errorCode, response.errorMessage)}`);
  const users = response.results.map(({ user: name, credentialInfos }) => {
    const enabled = credentialInfos.filter(({ iterations }) => iterations !== DISABLED_SCRAM_ITERATIONS);
    return { name, mechanisms: enabled.map(({ mechanism }) => MECHANISMS[mechanism]).sort() };
  });
  return sortByKey(
    users.filter(({ mechanisms }) => mechanisms.length > 0),
    ({ name }) => name,
  );
}

const MECHANISMS = {
  [ScramMechanisms.UNKNOWN]: "unknown",
  [ScramMechanisms.SCRAM_SHA_256]: "SCRAM-SHA-256",
  [ScramMechanisms.SCRAM_SHA_512]: "SCRAM-SHA-512",
} as const;

const sortByKey = <T>(items: readonly T[], key: (item: T) => string): T[] =>
  items.toSorted((a, b) => (key(a) < key(b) ? -1 : 1));

/** Returns an object with sorted keys, so that equal objects serialize to the same text. */
const toSortedRecord = <V>(entries: readonly (readonly [string, V])[]): Record<string, V> =>
  Object.fromEntries(sortByKey(entries, ([key]) => key));
