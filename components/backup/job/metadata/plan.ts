/**
 * Plans a restore as a pure function of the target state and the cluster. A restore adds items and resets values, but
 * it never deletes anything, revokes a newer ACL or lowers retention. Everything that it skips is reported, one line
 * each.
 */

import { type Acl, formatAcl, parseAcl } from "../../../../kafka/access/acl.ts";
import { isCertificatePrincipal } from "../../../../kafka/access/certificatePrincipals.ts";
import { ANONYMOUS_USER } from "../../../../kafka/access/platformUsers.ts";
import type { CommittedOffset, ConsumerGroupOffsets } from "../../../../kafka/client/groupOffsets.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { redactPropertyValue } from "../../../../kafka/values/redaction.ts";
import type { ConfigChange } from "../../../topics/job/configChange.ts";
import { mayDeleteRecords } from "../../../topics/job/dataLoss.ts";
import { formatReconcileAction } from "../../../topics/job/format.ts";
import { type ActualTopic, planTopics, type ReconcilePlan, type TopicAction } from "../../../topics/job/plan.ts";
import { findTopicConfigLosses, retentionDefaults } from "../../../topics/losses.ts";
import { USER_PRINCIPAL_PREFIX } from "../../../users/job/observe.ts";
import { findChangedSchemaIds, formatChangedSchemaId } from "../schemas/compare.ts";
import { formatQuotaEntity } from "./diff.ts";
import type {
  MetadataKind,
  MetadataSnapshot,
  QuotaBackupEntry,
  SubjectBackupEntry,
  TopicBackupEntry,
} from "./format.ts";
import type { LiveClusterMetadata } from "./observe.ts";
import type { RestoreTarget } from "./target.ts";

export interface AclRestoreAction {
  readonly login: string;
  readonly add: readonly Acl[];
}

export interface MetadataRestorePlan {
  readonly topics: ReconcilePlan<TopicAction>;
  readonly rights: readonly AclRestoreAction[];
  readonly limits: readonly QuotaBackupEntry[];
  /** The consumer group offsets to commit. */
  readonly groups: readonly ConsumerGroupOffsets[];
  /** The schemas to import, which is only done if the registry is empty. */
  readonly schemas: readonly SubjectBackupEntry[];
  /**
   * The reasons why schemas cannot be restored with their ids. It is empty if they can be restored or already exist.
   */
  readonly refused: readonly string[];
  /** One line for each item that is not restored, with the reason. */
  readonly left: readonly string[];
}

export interface RestoreClusterState {
  readonly snapshot: LiveClusterMetadata;
  /** The topics by name. Configs are only included for the topics that the restore targets. */
  readonly topics: ReadonlyMap<string, ActualTopic>;
  /** The end offsets, by topic and partition. */
  readonly ends: ReadonlyMap<string, ReadonlyMap<string, number>>;
}

/**
 * Returns the changes that bring the cluster to the target state.
 * @param only the kinds of metadata to restore
 */
export function planMetadataRestore(
  backup: MetadataSnapshot,
  target: RestoreTarget,
  state: RestoreClusterState,
  only: ReadonlySet<MetadataKind>,
): MetadataRestorePlan {
  const left: string[] = [];
  const pick = <K extends MetadataKind>(kind: K): MetadataSnapshot[K] | [] => (only.has(kind) ? target[kind] : []);
  const topics = planTopicRestore(pick("topics"), state.topics, left);
  const rights = pick("rights").flatMap(({ principal, acls }) => {
    const known = new Set(state.snapshot.rights.find((entry) => entry.principal === principal)?.acls);
    const add = acls.filter((line) => !known.has(line)).flatMap((line) => parseAcl(line) ?? []);
    if (add.length === 0) return [];
    if (principal.startsWith(USER_PRINCIPAL_PREFIX))
      return [{ login: principal.slice(USER_PRINCIPAL_PREFIX.length), add }];
    left.push(`ACLs of ${principal}: only principals that begin with ${USER_PRINCIPAL_PREFIX} are restored`);
    return [];
  });
  const limits = pick("limits").flatMap(({ entity, quotas }) => {
    const key = JSON.stringify(entity);
    const now = state.snapshot.limits.find((entry) => JSON.stringify(entry.entity) === key)?.quotas ?? {};
    const changed = Object.entries(quotas).filter(([name, value]) => now[name] !== value);
    return changed.length === 0 ? [] : [{ entity, quotas: Object.fromEntries(changed) }];
  });
  for (const login of only.has("rights") || only.has("limits") ? (target.revoked ?? []) : []) {
    left.push(`ACLs and quotas of ${USER_PRINCIPAL_PREFIX}${login}: ${revocationReason(login)}`);
  }
  const logins = new Set(state.snapshot.users.map(({ name }) => name));
  for (const { name } of pick("users")) {
    if (!logins.has(name))
      left.push(
        `SCRAM user ${name}: backups contain no passwords. Declare the user in users.items, or set a new password manually`,
      );
  }
  const createdTopics = new Map(
    topics.actions.flatMap((action) => (action.kind === "create" ? [[action.topic, action.spec.partitions]] : [])),
  );
  const groups = pick("groups").flatMap((group) => planGroupOffsets(group, backup.topics, state, createdTopics, left));
  return { topics, rights, limits, groups, ...planSchemas(pick("schemas"), state.snapshot.schemas, left), left };
}

function revocationReason(login: string): string {
  if (login === ANONYMOUS_USER) return "the stack has no listener without authentication, so they stay revoked";
  return isCertificatePrincipal(login)
    ? "no user in users.items has this certificate, so it stays revoked"
    : "no user in users.items has this account, so it gets access only if a team requests it";
}

/** How many schema ids with a changed meaning are listed. */
const MAX_CHANGED_IDS_SHOWN = 5;

function planSchemas(
  backup: readonly SubjectBackupEntry[] = [],
  now: readonly SubjectBackupEntry[] | undefined,
  skipped: string[],
): Pick<MetadataRestorePlan, "schemas" | "refused"> {
  if (backup.length === 0) return { schemas: [], refused: [] };
  if (now === undefined) {
    skipped.push("schemas: the stack has no schema registry; set schemaRegistry.enabled=true and deploy first");
    return { schemas: [], refused: [] };
  }
  if (now.length === 0) return { schemas: backup, refused: [] };
  const changed = findChangedSchemaIds(backup, now);
  const rest = changed.length - MAX_CHANGED_IDS_SHOWN;
  const refused = [
    ...changed.slice(0, MAX_CHANGED_IDS_SHOWN).map(formatChangedSchemaId),
    ...(rest > 0 ? [`and ${rest} more ids`] : []),
  ];
  return { schemas: [], refused };
}

/** In addition to a lower retention, this finds the limits of compacted topics and the end of tiered storage. */
function losesRecords(change: ConfigChange, topic: ActualTopic | undefined): boolean {
  const defaults = { ...retentionDefaults(new Map()), ...topic?.defaults };
  const before = { ...defaults, ...topic?.config };
  const after = { ...before, [change.key]: change.to ?? defaults[change.key] ?? "" };
  return mayDeleteRecords(change) || findTopicConfigLosses(before, after).length > 0;
}

function planTopicRestore(
  wanted: readonly TopicBackupEntry[],
  actual: ReadonlyMap<string, ActualTopic>,
  skipped: string[],
): ReconcilePlan<TopicAction> {
  const specs = wanted.map(({ name, partitions, replicationFactor, config }) => {
    const now = actual.get(name);
    return {
      name,
      // A restore never removes partitions and never changes the number of replicas.
      partitions: Math.max(partitions, now?.partitions ?? 0),
      replicationFactor: now?.replicationFactor ?? replicationFactor,
      config,
      state: "present" as const,
      recreate: false,
    };
  });
  const plan = planTopics(specs, actual, { lessRetention: true });
  const actions = plan.actions.flatMap((action): TopicAction[] => {
    if (action.kind === "refuse") {
      skipped.push(`topic ${action.topic}: ${action.field} stays ${action.found}: ${action.reason}`);
      return [];
    }
    if (action.kind !== "alter") return [action];
    const lossyChanges = action.changes.filter((change) => losesRecords(change, actual.get(action.topic)));
    for (const { key, from, to } of lossyChanges)
      skipped.push(
        `topic ${action.topic}: ${key} stays ${from ?? "default"}, because ${to ?? "default"} could delete records`,
      );
    const changes = action.changes.filter((change) => !lossyChanges.includes(change));
    return changes.length === 0 ? [] : [{ ...action, changes }];
  });
  return { ...plan, actions };
}

/**
 * Returns the offsets to commit for one group.
 * @param createdTopics the partition count of each topic that the restore creates
 */
function planGroupOffsets(
  { name, offsets }: ConsumerGroupOffsets,
  backupTopics: readonly TopicBackupEntry[],
  { snapshot, topics, ends }: RestoreClusterState,
  createdTopics: ReadonlyMap<string, number>,
  skipped: string[],
): ConsumerGroupOffsets[] {
  const now = snapshot.groups.find((entry) => entry.name === name)?.offsets ?? {};
  const toCommit: Record<string, Record<string, CommittedOffset>> = {};
  for (const [topic, partitions] of Object.entries(offsets)) {
    const beyond: string[] = [];
    for (const [partition, committed] of Object.entries(partitions)) {
      if (now[topic]?.[partition]?.offset === committed.offset) continue;
      const end = Number(partition) < (createdTopics.get(topic) ?? 0) ? 0 : ends.get(topic)?.get(partition);
      if (end !== undefined && committed.offset <= end) (toCommit[topic] ??= {})[partition] = committed;
      else beyond.push(`${committed.offset} in partition ${partition}, which ends at ${end ?? "an unknown offset"}`);
    }
    const where = `group ${name} in ${topic}`;
    if (beyond.length > 0) {
      const [first = ""] = beyond;
      const others = beyond.length > 1 ? `, and ${beyond.length - 1} more` : "";
      skipped.push(`${where}: offsets beyond the end of a partition are not restored: ${first}${others}`);
    }
    const [before, after] = [backupTopics.find((entry) => entry.name === topic)?.id, topics.get(topic)?.topicId];
    if (toCommit[topic] && before && after && before !== after)
      skipped.push(
        `${where}: the topic was recreated after the backup, so the committed offsets are right only if its records have the same offsets again`,
      );
  }
  if (Object.keys(toCommit).length === 0) return [];
  if (!snapshot.busy.has(name)) return [{ name, offsets: toCommit }];
  skipped.push(`group ${name}: the group has active members. Stop its consumers, and restore again`);
  return [];
}

export const countRestoreChanges = ({ topics, rights, limits, groups, schemas }: MetadataRestorePlan): number =>
  topics.actions.length + rights.length + limits.length + groups.length + schemas.length;

/**
 * Lists the effects that the user must have confirmed. An ACL counts because somebody may have just revoked it. Schemas
 * do not count, because they are only imported into an empty registry.
 */
export function listMetadataRestoreEffects({ topics, rights, limits, groups }: MetadataRestorePlan): string[] {
  return [
    ...topics.actions.flatMap(listTopicEffects),
    ...rights.flatMap(({ login, add }) =>
      add.map((acl) => `give ${USER_PRINCIPAL_PREFIX}${login} the ACL ${formatAcl(acl)}`),
    ),
    ...limits.flatMap(({ entity, quotas }) =>
      Object.entries(quotas).map(([key, value]) => `set the quota ${key} of ${formatQuotaEntity(entity)} to ${value}`),
    ),
    ...groups.flatMap(({ name, offsets }) =>
      Object.keys(offsets).map((topic) => `overwrite the offsets of group ${name} in ${topic}`),
    ),
  ];
}

/** If a producer auto-creates a topic that the plan was going to create, completing that topic has no new effect. */
function listTopicEffects(action: TopicAction): string[] {
  if (action.kind === "create" || action.kind === "grow") {
    const partitions = action.kind === "create" ? action.spec.partitions : action.to;
    return [`restore topic ${action.topic} with ${pluralize(partitions, "partition")}`];
  }
  return (action.kind === "alter" ? action.changes : []).flatMap(({ key, from }) =>
    from === null ? [] : [`overwrite ${key}=${redactPropertyValue(key, from)} of topic ${action.topic}`],
  );
}

/** Formats the plan with one line per change. */
export function formatMetadataRestorePlan({ topics, rights, limits, groups, schemas }: MetadataRestorePlan): string[] {
  return [
    ...schemas.map(({ subject, versions }) => {
      const ids = versions.map(({ version, id }) => `version ${version} as id ${id}`);
      return `+ schemas of ${subject}  ${ids.join(", ")}`;
    }),
    ...topics.actions.map(formatReconcileAction),
    ...rights.map(({ login, add }) => `+ ACLs of ${USER_PRINCIPAL_PREFIX}${login}  ${add.map(formatAcl).join(", ")}`),
    ...limits.map(({ entity, quotas }) => {
      const values = Object.entries(quotas).map(([key, value]) => `${key} ${value}`);
      return `~ quotas of ${formatQuotaEntity(entity)}  ${values.join(", ")}`;
    }),
    ...groups.flatMap(({ name, offsets }) =>
      Object.entries(offsets).map(([topic, partitions]) => {
        const groupOffsets = Object.entries(partitions).map(([partition, { offset }]) => `${partition} at ${offset}`);
        const rest = groupOffsets.length - 5;
        return `~ group ${name} in ${topic}  ${groupOffsets.slice(0, 5).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
      }),
    ),
  ];
}
