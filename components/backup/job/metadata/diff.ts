/**
 * Formats the differences between a backup and the cluster, with one line per topic, principal, user, quota or group.
 */

import { pluralize } from "../../../../kafka/values/messageText.ts";
import { redactPropertyValue } from "../../../../kafka/values/redaction.ts";
import { isSameConfigValue } from "../../../topics/job/plan.ts";
import type { MetadataKind, MetadataSnapshot, QuotaBackupEntry, SchemaVersion } from "./format.ts";

/** Maps the name of each item in a backup to the item's properties. */
type FactsByName = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** How many changes of one item a line shows. */
const MAX_CHANGES_PER_LINE = 8;

/** Formats a quota entity as in `user orders, any other client-id`. The default entity of a type has no name. */
export const formatQuotaEntity = (entity: QuotaBackupEntry["entity"]): string =>
  Object.entries(entity)
    .map(([kind, name]) => (name === null ? `any other ${kind}` : `${kind} ${name}`))
    .join(", ");

function collectFacts({ topics, rights, limits, users, groups, schemas = [] }: MetadataSnapshot): FactsByName {
  const toMap = (values: object) => new Map(Object.entries(values).map(([key, value]) => [key, String(value)]));
  return new Map([
    ...topics.map(
      ({ name, partitions, replicationFactor, config }) =>
        [`topic ${name}`, toMap({ partitions, "replication.factor": replicationFactor, ...config })] as const,
    ),
    ...rights.map(({ principal, acls }) => [`ACLs of ${principal}`, new Map(acls.map((acl) => [acl, ""]))] as const),
    ...limits.map(({ entity, quotas }) => [`quotas of ${formatQuotaEntity(entity)}`, toMap(quotas)] as const),
    ...users.map(({ name, mechanisms }) => [`SCRAM user ${name}`, toMap({ by: mechanisms.join(" and ") })] as const),
    ...groups.flatMap(({ name, offsets }) =>
      Object.entries(offsets).map(([topic, partitions]) => {
        const groupOffsets = Object.entries(partitions).map(
          ([partition, { offset }]) => [partition, String(offset)] as const,
        );
        return [`group ${name} in ${topic}`, new Map(groupOffsets)] as const;
      }),
    ),
    ...schemas.map(({ subject, compatibility, versions }) => {
      const ids = versions.map((schema) => [`version ${schema.version}`, describeSchemaVersion(schema)] as const);
      const level = compatibility === undefined ? {} : { compatibility };
      return [`schemas of ${subject}`, toMap({ ...level, ...Object.fromEntries(ids) })] as const;
    }),
  ]);
}

/**
 * Returns one line per difference. A line starts with `-` if only the backup has the item, `+` if it was added since,
 * and `~` if it differs.
 */
export function diffSnapshots(backup: MetadataSnapshot, now: MetadataSnapshot): string[] {
  const [backupFacts, clusterFacts] = [collectFacts(backup), collectFacts(now)];
  const names = [...new Set([...backupFacts.keys(), ...clusterFacts.keys()])];
  return names.flatMap((name) => {
    const [before, after] = [backupFacts.get(name), clusterFacts.get(name)];
    if (!after) return [`- ${name}  is gone`];
    if (!before) return [`+ ${name}  was added`];
    const keys = [...new Set([...before.keys(), ...after.keys()])];
    const changes = keys.flatMap((key) => {
      const [from, to] = [before.get(key), after.get(key)];
      if (from !== undefined && to !== undefined)
        return isSameConfigValue(from, to)
          ? []
          : [`${key} ${redactPropertyValue(key, from)} → ${redactPropertyValue(key, to)}`];
      const sign = to === undefined ? "-" : "+";
      return [[sign, key, redactPropertyValue(key, to ?? from ?? "")].join(" ").trimEnd()];
    });
    const rest = changes.length - MAX_CHANGES_PER_LINE;
    const shown = `${changes.slice(0, MAX_CHANGES_PER_LINE).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
    return changes.length === 0 ? [] : [`~ ${name}  ${shown}`];
  });
}

/** Kafka's term for one entry of each kind. */
const ENTRY_NOUNS: Readonly<Record<MetadataKind, string>> = {
  topics: "topic",
  rights: "principal",
  limits: "quota",
  users: "SCRAM user",
  groups: "group",
  schemas: "schema",
};

/** Formats the counts for a backup's summary, as in `12 topics, 1 principal with ACLs, 3 groups`. */
export const formatEntryCounts = (counts: Readonly<Partial<Record<MetadataKind, number>>>): string =>
  Object.entries(counts)
    .map(
      ([kind, entryCount]) =>
        `${pluralize(entryCount, ENTRY_NOUNS[kind as MetadataKind])}${kind === "rights" ? " with ACLs" : ""}`,
    )
    .join(", ");

/** Formats a version as `id 4`, or as `id 4 (PROTOBUF, refers to money version 1)` unless it is self-contained Avro. */
function describeSchemaVersion({ id, type, references = [] }: SchemaVersion): string {
  const details = [
    ...(type === "AVRO" ? [] : [type]),
    ...references.map(({ subject, version }) => `refers to ${subject} version ${version}`),
  ];
  return details.length === 0 ? `id ${id}` : `id ${id} (${details.join(", ")})`;
}
