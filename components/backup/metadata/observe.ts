/** What a backup holds, as the cluster has it now. */

import { ScramMechanisms } from "@platformatic/kafka";
import { aclText } from "../../../kafka/access/acl.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { readGroups } from "../../../kafka/client/groupOffsets.ts";
import { explainCode } from "../../../kafka/client/retry.ts";
import { OWN_TOPICS } from "../../../kafka/ownTopics.ts";
import { withoutGuardQuotas } from "../../balance/guard/quotas.ts";
import { observe } from "../../topics/job/observe.ts";
import { DISABLED_ITERATIONS } from "../../users/job/disabledCredential.ts";
import { aclsByPrincipal } from "../../users/job/observe.ts";
import type { QuotaEntry, RightsEntry, Snapshot, TopicEntry, UserEntry } from "./format.ts";

export interface Observation extends Snapshot {
  /** Groups in which somebody consumes. */
  readonly busy: ReadonlySet<string>;
}

/** @throws Error with the broker's message where it will not tell */
export async function readCluster(cluster: Cluster): Promise<Observation> {
  // First, so that no position points past what the topics, read later, may hold.
  const { entries: groups, busy } = await readGroups(cluster);
  return {
    groups,
    busy,
    topics: await readTopics(cluster),
    rights: await readRights(cluster),
    limits: await readLimits(cluster),
    users: await readUsers(cluster),
  };
}

async function readTopics(cluster: Cluster): Promise<TopicEntry[]> {
  const { topics: known } = await cluster.call("any", "Metadata", null, false, false);
  const names = known.flatMap(({ name }) => (name == null || OWN_TOPICS.includes(name) ? [] : [name])).sort();
  const { topics } = await observe(cluster, new Set(names));
  return names.flatMap((name) => {
    const topic = topics.get(name);
    if (!topic) return [];
    const { topicId = null, partitions, replicationFactor, config } = topic;
    return [{ name, id: topicId, partitions, replicationFactor, config: sorted(Object.entries(config)) }];
  });
}

async function readRights(cluster: Cluster): Promise<RightsEntry[]> {
  const entries = [...(await aclsByPrincipal(cluster))];
  return inOrder(
    entries.map(([principal, acls]) => ({ principal, acls: acls.map(aclText).sort() })),
    ({ principal }) => principal,
  );
}

async function readLimits(cluster: Cluster): Promise<QuotaEntry[]> {
  const answer = await cluster.call("any", "DescribeClientQuotas", [], false);
  if (answer.errorCode !== 0) throw new Error(`quotas: ${explainCode(answer.errorCode, answer.errorMessage)}`);
  const limits = withoutGuardQuotas(answer.entries ?? []).map(({ entity, values }) => ({
    entity: sorted(entity.map(({ entityType, entityName }) => [entityType, entityName ?? null])),
    quotas: sorted(values.map(({ key, value }) => [key, value])),
  }));
  return inOrder(limits, ({ entity }) => JSON.stringify(entity));
}

async function readUsers(cluster: Cluster): Promise<UserEntry[]> {
  const answer = await cluster.call("any", "DescribeUserScramCredentials", null);
  if (answer.errorCode !== 0) throw new Error(`users: ${explainCode(answer.errorCode, answer.errorMessage)}`);
  const users = answer.results.map(({ user: name, credentialInfos }) => {
    const open = credentialInfos.filter(({ iterations }) => iterations !== DISABLED_ITERATIONS);
    return { name, mechanisms: open.map(({ mechanism }) => MECHANISMS[mechanism]).sort() };
  });
  return inOrder(
    users.filter(({ mechanisms }) => mechanisms.length > 0),
    ({ name }) => name,
  );
}

const MECHANISMS = {
  [ScramMechanisms.UNKNOWN]: "unknown",
  [ScramMechanisms.SCRAM_SHA_256]: "SCRAM-SHA-256",
  [ScramMechanisms.SCRAM_SHA_512]: "SCRAM-SHA-512",
} as const;

const inOrder = <T>(items: readonly T[], key: (item: T) => string): T[] =>
  items.toSorted((a, b) => (key(a) < key(b) ? -1 : 1));

/** An object whose keys are in order, so that equal ones give equal text. */
const sorted = <V>(entries: readonly (readonly [string, V])[]): Record<string, V> =>
  Object.fromEntries(inOrder(entries, ([key]) => key));
