/** All that Confluent's registry holds, by its API, which takes ids in the mode IMPORT. */

import type { Ask } from "../../shared/runtime/registryRequest.ts";
import type { SchemaEntry, SchemaReference, SchemaVersion } from "../metadata/format.ts";
import type { Transfer } from "./transfer.ts";

interface Listed {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  /** Default Avro. */
  readonly schemaType?: string;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
  readonly metadata?: Readonly<Record<string, unknown>> | null;
}

const hasId = (one: Partial<Listed>): one is Listed => one.id !== undefined && one.subject !== undefined;

/** It gives no more at a time, whatever it is asked for. */
const PAGE = 1000;
const subjectPath = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;

export function confluent(ask: Ask): Transfer {
  const json = async <T>(path: string): Promise<T | undefined> => {
    const answer = await ask(path);
    return answer === undefined ? undefined : (JSON.parse(answer.toString()) as T);
  };
  const list = async (deleted: boolean): Promise<Listed[]> => {
    const all: Listed[] = [];
    for (;;) {
      const page = await json<Partial<Listed>[]>(`/schemas?deleted=${deleted}&offset=${all.length}&limit=${PAGE}`);
      if (page === undefined) throw new Error("the schema registry does not list its schemas");
      // Apicurio's answers there too, as before an `up` that exchanges it, and tells no ids.
      const known = page.filter(hasId);
      if (known.length < page.length)
        throw new Error("found schemas without ids, expected Confluent's registry; another one answers");
      all.push(...known);
      if (page.length === 0) return all;
    }
  };
  return {
    read: async () => {
      const there = new Set((await list(false)).map(({ subject, version }) => `${version} ${subject}`));
      const subjects = new Map<string, SchemaVersion[]>();
      for (const { subject, version, id, schemaType = "AVRO", schema, references = [], metadata } of await list(true)) {
        const own = subjects.get(subject) ?? [];
        subjects.set(subject, own);
        own.push({
          version,
          id,
          type: schemaType,
          schema,
          ...(references.length === 0 ? {} : { references }),
          ...(metadata ? { metadata } : {}),
          ...(there.has(`${version} ${subject}`) ? {} : { deleted: true }),
        });
      }
      const entries: SchemaEntry[] = [];
      for (const [subject, versions] of [...subjects].sort(([a], [b]) => (a < b ? -1 : 1))) {
        const level = await json<{ compatibilityLevel: string }>(`/config/${encodeURIComponent(subject)}`);
        const own = level === undefined ? {} : { compatibility: level.compatibilityLevel };
        entries.push({ subject, ...own, versions: versions.sort((a, b) => a.version - b.version) });
      }
      return entries;
    },
    bringIn: async (entries) => {
      const all = entries.flatMap(({ subject, versions }) => versions.map((one) => ({ subject, ...one })));
      // One that others refer to came before them.
      for (const { subject, version, id, type, schema, references = [], metadata } of all.sort((a, b) => a.id - b.id)) {
        const body = { schema, schemaType: type, references, version, id, ...(metadata ? { metadata } : {}) };
        await ask(`${subjectPath(subject)}/versions`, { method: "POST", body });
      }
      // One that others refer to can only be deleted after them.
      for (const { subject, version } of all.filter(({ deleted }) => deleted).reverse())
        await ask(`${subjectPath(subject)}/versions/${version}`, { method: "DELETE" });
      for (const { subject, compatibility } of entries)
        if (compatibility !== undefined)
          await ask(`/config/${encodeURIComponent(subject)}`, { method: "PUT", body: { compatibility } });
    },
  };
}
