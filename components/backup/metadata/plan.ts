/**
 * What a restore changes: a pure function of what it aims at and of the cluster. It adds and puts back; it deletes nothing, takes no
 * right away that came since, and lowers no retention. What it leaves undone is said, a line each.
 */

import { type Acl, aclText, parseAcl } from "../../../kafka/access/acl.ts";
import type { CommittedOffset, GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { formatAction } from "../../topics/job/format.ts";
import { type ActualTopic, type Plan, planTopics, type TopicAction } from "../../topics/job/plan.ts";
import { takesRecords } from "../../topics/job/recordsTaken.ts";
import { USER } from "../../users/job/observe.ts";
import { changedIds, changedText } from "../schemas/compare.ts";
import { entityText } from "./diff.ts";
import type { Kind, QuotaEntry, SchemaEntry, Snapshot, TopicEntry } from "./format.ts";
import type { Observation } from "./observe.ts";

export interface RightsAction {
  readonly login: string;
  readonly add: readonly Acl[];
}

export interface RestorePlan {
  readonly topics: Plan<TopicAction>;
  readonly rights: readonly RightsAction[];
  readonly limits: readonly QuotaEntry[];
  /** Offsets to set. */
  readonly groups: readonly GroupEntry[];
  /** Into a registry that has none. */
  readonly schemas: readonly SchemaEntry[];
  /** Why schemas can't come back with their ids; none where they can, or are there. */
  readonly refused: readonly string[];
  /** What is not restored, and why. */
  readonly left: readonly string[];
}

export interface Found {
  readonly snapshot: Observation;
  /** By name, with the configs of those that the restore aims at. */
  readonly topics: ReadonlyMap<string, ActualTopic>;
  /** Topic → partition → where it ends. */
  readonly ends: ReadonlyMap<string, ReadonlyMap<string, number>>;
}

/** @param only the kinds to restore */
export function planRestore(backup: Snapshot, target: Snapshot, found: Found, only: ReadonlySet<Kind>): RestorePlan {
  const left: string[] = [];
  const pick = <K extends Kind>(kind: K): Snapshot[K] | [] => (only.has(kind) ? target[kind] : []);
  const topics = ofTopics(pick("topics"), found.topics, left);
  const rights = pick("rights").flatMap(({ principal, acls }) => {
    const known = new Set(found.snapshot.rights.find((one) => one.principal === principal)?.acls);
    const add = acls.filter((line) => !known.has(line)).flatMap((line) => parseAcl(line) ?? []);
    if (add.length === 0) return [];
    if (principal.startsWith(USER)) return [{ login: principal.slice(USER.length), add }];
    left.push(`ACLs of ${principal}: only principals that begin with ${USER} are restored`);
    return [];
  });
  const limits = pick("limits").flatMap(({ entity, quotas }) => {
    const key = JSON.stringify(entity);
    const now = found.snapshot.limits.find((one) => JSON.stringify(one.entity) === key)?.quotas ?? {};
    const changed = Object.entries(quotas).filter(([name, value]) => now[name] !== value);
    return changed.length === 0 ? [] : [{ entity, quotas: Object.fromEntries(changed) }];
  });
  const logins = new Set(found.snapshot.users.map(({ name }) => name));
  for (const { name } of pick("users")) {
    if (!logins.has(name))
      left.push(
        `SCRAM user ${name}: backups hold no passwords; declare it in users.items, or give it a new one by hand`,
      );
  }
  const made = new Map(
    topics.actions.flatMap((one) => (one.kind === "create" ? [[one.topic, one.spec.partitions]] : [])),
  );
  const groups = pick("groups").flatMap((group) => ofGroup(group, backup.topics, found, made, left));
  return { topics, rights, limits, groups, ...ofSchemas(pick("schemas"), found.snapshot.schemas, left), left };
}

/** How many ids that mean something else are named. */
const SHOWN = 5;

function ofSchemas(
  backup: readonly SchemaEntry[] = [],
  now: readonly SchemaEntry[] | undefined,
  left: string[],
): Pick<RestorePlan, "schemas" | "refused"> {
  if (backup.length === 0) return { schemas: [], refused: [] };
  if (now === undefined) {
    left.push("schemas: the stack has no schema registry; switch it on, by schemaRegistry.enabled=true");
    return { schemas: [], refused: [] };
  }
  if (now.length === 0) return { schemas: backup, refused: [] };
  const changed = changedIds(backup, now);
  const rest = changed.length - SHOWN;
  const refused = [...changed.slice(0, SHOWN).map(changedText), ...(rest > 0 ? [`and ${rest} more ids`] : [])];
  return { schemas: [], refused };
}

function ofTopics(
  wanted: readonly TopicEntry[],
  actual: ReadonlyMap<string, ActualTopic>,
  left: string[],
): Plan<TopicAction> {
  const specs = wanted.map(({ name, partitions, replicationFactor, config }) => {
    const now = actual.get(name);
    return {
      name,
      // Neither partitions nor replicas are taken away, nor are replicas added here.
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
      left.push(`topic ${action.topic}: ${action.field} stays ${action.found}: ${action.reason}`);
      return [];
    }
    if (action.kind !== "alter") return [action];
    const losing = action.changes.filter(takesRecords);
    for (const { key, from, to } of losing)
      left.push(`topic ${action.topic}: ${key} stays ${from ?? "default"}, as ${to ?? "default"} could delete records`);
    const changes = action.changes.filter((change) => !losing.includes(change));
    return changes.length === 0 ? [] : [{ ...action, changes }];
  });
  return { ...plan, actions };
}

/** @param made topics that the restore makes, with their partitions */
function ofGroup(
  { name, offsets }: GroupEntry,
  then: readonly TopicEntry[],
  { snapshot, topics, ends }: Found,
  made: ReadonlyMap<string, number>,
  left: string[],
): GroupEntry[] {
  const now = snapshot.groups.find((one) => one.name === name)?.offsets ?? {};
  const set: Record<string, Record<string, CommittedOffset>> = {};
  for (const [topic, partitions] of Object.entries(offsets)) {
    const beyond: string[] = [];
    for (const [partition, committed] of Object.entries(partitions)) {
      if (now[topic]?.[partition]?.offset === committed.offset) continue;
      const end = Number(partition) < (made.get(topic) ?? 0) ? 0 : ends.get(topic)?.get(partition);
      if (end !== undefined && committed.offset <= end) (set[topic] ??= {})[partition] = committed;
      else beyond.push(`${partition} at ${committed.offset}, which ends at ${end ?? "no known offset"}`);
    }
    const where = `group ${name} in ${topic}`;
    if (beyond.length > 0) {
      const [first = ""] = beyond;
      const others = beyond.length > 1 ? `, and ${beyond.length - 1} more` : "";
      left.push(`${where}: not set past the end of a partition: ${first}${others}`);
    }
    const [before, after] = [then.find((one) => one.name === topic)?.id, topics.get(topic)?.topicId];
    if (set[topic] && before && after && before !== after)
      left.push(
        `${where}: the topic was created anew since; committed offsets fit only if its records have the same offsets again`,
      );
  }
  if (Object.keys(set).length === 0) return [];
  if (!snapshot.busy.has(name)) return [{ name, offsets: set }];
  left.push(`group ${name}: somebody consumes in it; stop its consumers, and restore again`);
  return [];
}

export const sizeOf = ({ topics, rights, limits, groups, schemas }: RestorePlan): number =>
  topics.actions.length + rights.length + limits.length + groups.length + schemas.length;

/** The plan as people read it: a line a change, then what is left. */
export function formatRestore({ topics, rights, limits, groups, schemas }: RestorePlan): string[] {
  return [
    ...schemas.map(({ subject, versions }) => {
      const ids = versions.map(({ version, id }) => `version ${version} as id ${id}`);
      return `+ schemas of ${subject}  ${ids.join(", ")}`;
    }),
    ...topics.actions.map(formatAction),
    ...rights.map(({ login, add }) => `+ ACLs of ${USER}${login}  ${add.map(aclText).join(", ")}`),
    ...limits.map(({ entity, quotas }) => {
      const values = Object.entries(quotas).map(([key, value]) => `${key} ${value}`);
      return `~ quotas of ${entityText(entity)}  ${values.join(", ")}`;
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
