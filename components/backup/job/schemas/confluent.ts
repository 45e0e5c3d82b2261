/** Reads and restores the contents of Confluent's registry through its API, which accepts ids in IMPORT mode. */

import type { RegistryRequester } from "../../../shared/runtime/registryRequest.ts";
import type { SchemaReference, SchemaVersion, SubjectBackupEntry } from "../metadata/format.ts";
import { sortByDependencies } from "./dependencyOrder.ts";
import type { SchemaTransfer } from "./transfer.ts";

interface ListedSchema {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  /** The default is Avro. */
  readonly schemaType?: string;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
  readonly metadata?: Readonly<Record<string, unknown>> | null;
}

const hasId = (schema: Partial<ListedSchema>): schema is ListedSchema =>
  schema.id !== undefined && schema.subject !== undefined;

/** The registry returns at most this many schemas per request, whatever limit is requested. */
const PAGE_SIZE = 1000;
const subjectPath = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;

export function createConfluentTransfer(request: RegistryRequester): SchemaTransfer {
  const getJson = async <T>(path: string): Promise<T | undefined> => {
    const response = await request(path);
    return response === undefined ? undefined : (JSON.parse(response.toString()) as T);
  };
  const list = async (deleted: boolean): Promise<ListedSchema[]> => {
    const all: ListedSchema[] = [];
    for (;;) {
      const page = await getJson<Partial<ListedSchema>[]>(
        `/schemas?deleted=${deleted}&offset=${all.length}&limit=${PAGE_SIZE}`,
      );
      if (page === undefined) throw new Error("the schema registry did not list its schemas");
      // Apicurio also serves this path, but without ids. That happens before the deployment that replaces it.
      const known = page.filter(hasId);
      if (known.length < page.length)
        throw new Error(
          "found schemas without ids, so this is not Confluent's registry; check schemaRegistry.distribution",
        );
      all.push(...known);
      if (page.length === 0) return all;
    }
  };
  return {
    read: async () => {
      const activeVersions = new Set((await list(false)).map(versionKey));
      const subjects = new Map<string, SchemaVersion[]>();
      for (const { subject, version, id, schemaType = "AVRO", schema, references = [], metadata } of await list(true)) {
        const subjectVersions = subjects.get(subject) ?? [];
        subjects.set(subject, subjectVersions);
        subjectVersions.push({
          version,
          id,
          type: schemaType,
          schema,
          ...(references.length === 0 ? {} : { references }),
          ...(metadata ? { metadata } : {}),
          ...(activeVersions.has(versionKey({ subject, version })) ? {} : { deleted: true }),
        });
      }
      const entries: SubjectBackupEntry[] = [];
      for (const [subject, versions] of [...subjects].sort(([a], [b]) => (a < b ? -1 : 1))) {
        const level = await getJson<{ compatibilityLevel: string }>(`/config/${encodeURIComponent(subject)}`);
        const compatibilityField = level === undefined ? {} : { compatibility: level.compatibilityLevel };
        entries.push({ subject, ...compatibilityField, versions: versions.sort((a, b) => a.version - b.version) });
      }
      return entries;
    },
    bringIn: async (entries) => {
      const all = inImportOrder(entries);
      for (const { subject, version, id, type, schema, references = [], metadata } of all) {
        const body = { schema, schemaType: type, references, version, id, ...(metadata ? { metadata } : {}) };
        await request(`${subjectPath(subject)}/versions`, { method: "POST", body });
      }
      // Delete in reverse order, because a referenced schema can only be deleted after the schemas that refer to it.
      for (const { subject, version } of all.filter(({ deleted }) => deleted).reverse())
        await request(`${subjectPath(subject)}/versions/${version}`, { method: "DELETE" });
      for (const { subject, compatibility } of entries)
        if (compatibility !== undefined)
          await request(`/config/${encodeURIComponent(subject)}`, { method: "PUT", body: { compatibility } });
    },
  };
}

/**
 * Puts each version after the versions that it refers to. Their ids do not show that order if a referenced version was
 * registered again, or if the ids were assigned elsewhere.
 */
function inImportOrder(entries: readonly SubjectBackupEntry[]): (SchemaVersion & { readonly subject: string })[] {
  const all = entries
    .flatMap(({ subject, versions }) => versions.map((version) => ({ subject, ...version })))
    .sort((a, b) => a.id - b.id);
  const byKey = new Map(all.map((schema) => [versionKey(schema), schema]));
  const { sorted, blocked } = sortByDependencies(all, ({ references = [] }) =>
    references.flatMap((reference) => byKey.get(versionKey(reference)) ?? []),
  );
  // A cycle is still sent, so that the registry reports it.
  return [...sorted, ...blocked];
}

const versionKey = ({ subject, version }: Pick<SchemaReference, "subject" | "version">): string =>
  `${version} ${subject}`;
