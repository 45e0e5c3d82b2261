/** What differs between a backup and the cluster, as people read it: a line a topic, principal, user, limit or group. */

import { shownText } from "../../../kafka/values/plainSecrets.ts";
import { count } from "../../../kafka/values/words.ts";
import { sameValue } from "../../topics/job/plan.ts";
import type { Kind, QuotaEntry, Snapshot } from "./format.ts";

/** One thing that a backup knows, with what is known of it. */
type Facts = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** How many changes of one thing a line shows. */
const SHOWN = 8;

/** `user "orders", any client-id`; the default of a kind has no name. */
export const entityText = (entity: QuotaEntry["entity"]): string =>
  Object.entries(entity)
    .map(([kind, name]) => (name === null ? `any other ${kind}` : `${kind} ${name}`))
    .join(", ");

function facts({ topics, rights, limits, users, groups, schemas = [] }: Snapshot): Facts {
  const of = (values: object) => new Map(Object.entries(values).map(([key, value]) => [key, String(value)]));
  return new Map([
    ...topics.map(
      ({ name, partitions, replicationFactor, config }) =>
        [`topic ${name}`, of({ partitions, "replication.factor": replicationFactor, ...config })] as const,
    ),
    ...rights.map(({ principal, acls }) => [`ACLs of ${principal}`, new Map(acls.map((acl) => [acl, ""]))] as const),
    ...limits.map(({ entity, quotas }) => [`quotas of ${entityText(entity)}`, of(quotas)] as const),
    ...users.map(({ name, mechanisms }) => [`SCRAM user ${name}`, of({ by: mechanisms.join(" and ") })] as const),
    ...groups.flatMap(({ name, offsets }) =>
      Object.entries(offsets).map(([topic, partitions]) => {
        const groupOffsets = Object.entries(partitions).map(
          ([partition, { offset }]) => [partition, String(offset)] as const,
        );
        return [`group ${name} in ${topic}`, new Map(groupOffsets)] as const;
      }),
    ),
    ...schemas.map(({ subject, compatibility, versions }) => {
      const ids = versions.map(({ version, id }) => [`version ${version}`, `id ${id}`] as const);
      const level = compatibility === undefined ? {} : { compatibility };
      return [`schemas of ${subject}`, of({ ...level, ...Object.fromEntries(ids) })] as const;
    }),
  ]);
}

/** Lines that begin with `-` for what only the backup has, `+` for what came since, and `~` for what differs. */
export function differences(backup: Snapshot, now: Snapshot): string[] {
  const [then, today] = [facts(backup), facts(now)];
  const names = [...new Set([...then.keys(), ...today.keys()])];
  return names.flatMap((name) => {
    const [before, after] = [then.get(name), today.get(name)];
    if (!after) return [`- ${name}  is gone`];
    if (!before) return [`+ ${name}  came since`];
    const keys = [...new Set([...before.keys(), ...after.keys()])];
    const changes = keys.flatMap((key) => {
      const [from, to] = [before.get(key), after.get(key)];
      if (from !== undefined && to !== undefined)
        return sameValue(from, to) ? [] : [`${key} ${shownText(key, from)} → ${shownText(key, to)}`];
      const sign = to === undefined ? "-" : "+";
      return [[sign, key, shownText(key, to ?? from ?? "")].join(" ").trimEnd()];
    });
    const rest = changes.length - SHOWN;
    const shown = `${changes.slice(0, SHOWN).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
    return changes.length === 0 ? [] : [`~ ${name}  ${shown}`];
  });
}

/** One entry of each kind, in Kafka's words. */
const ENTRY: Readonly<Record<Kind, string>> = {
  topics: "topic",
  rights: "principal",
  limits: "quota",
  users: "SCRAM user",
  groups: "group",
  schemas: "schema",
};

/** `12 topics, 1 principal with ACLs, 3 groups`, for the summary of a backup. */
export const contents = (counts: Readonly<Partial<Record<Kind, number>>>): string =>
  Object.entries(counts)
    .map(([kind, found]) => `${count(found, ENTRY[kind as Kind])}${kind === "rights" ? " with ACLs" : ""}`)
    .join(", ");
