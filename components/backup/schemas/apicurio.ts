/** All that an Apicurio Registry holds, by its own export and import: Confluent's API of it takes no ids and hides what was deleted. */
import { createHash } from "node:crypto";
import type { Ask } from "../../shared/runtime/registryRequest.ts";
import type { SchemaEntry, SchemaReference, SchemaVersion } from "../metadata/format.ts";
import type { Transfer } from "./transfer.ts";
import { unzip, zip } from "./zip.ts";

const ADMIN = "/apis/registry/v3/admin";
/** Types that records are written by, and how their text is declared. Other artifacts are no schemas. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  AVRO: "application/json",
  JSON: "application/json",
  PROTOBUF: "application/x-protobuf",
};
/** It waits for the brokers after each entry. */
const IMPORT_MS = 600_000;

interface Place {
  readonly groupId: string | null;
  readonly artifactId: string;
}
interface Artifact extends Place {
  readonly artifactType: string;
}
interface Version extends Place {
  readonly globalId: number;
  readonly version: string;
  readonly versionOrder: number;
  readonly state: string;
  readonly contentId: number;
}
interface Rule extends Place {
  readonly type: string;
  readonly configuration: string;
}
interface Content {
  readonly contentId: number;
  readonly canonicalHash: string;
  readonly serializedReferences: string | null;
}
interface Reference extends Place {
  readonly version: string;
  readonly name: string;
}

const placeOf = ({ groupId, artifactId }: Place): string => JSON.stringify([groupId ?? "default", artifactId]);

export const apicurio = (ask: Ask): Transfer => ({
  read: async () => {
    const archive = await ask(`${ADMIN}/export`, { headers: { accept: "application/zip" } });
    if (archive === undefined) throw new Error("the schema registry exports nothing");
    return entriesOf(unzip(archive));
  },
  bringIn: async (entries) => {
    // Of a try that was cut short some may be there.
    await ask(`${ADMIN}/import?requireEmptyRegistry=false`, {
      method: "POST",
      body: zip(filesOf(entries)),
      headers: {
        "content-type": "application/zip",
        "x-registry-preserve-globalid": "true",
        "x-registry-preserve-contentid": "true",
      },
      timeout: IMPORT_MS,
    });
  },
});

/** An export has a file each entity, named by its kind. */
export function entriesOf(files: ReadonlyMap<string, Buffer>): SchemaEntry[] {
  const all = <T>(kind: string): [name: string, entity: T][] =>
    [...files]
      .filter(([name]) => name.endsWith(`.${kind}.json`))
      .map(([name, data]) => [name, JSON.parse(data.toString()) as T]);
  const contents = new Map(
    all<Content>("Content").map(([name, content]) => {
      const text = files.get(name.replace(/json$/, "data"))?.toString() ?? "";
      return [content.contentId, { ...content, text }];
    }),
  );
  const versions = all<Version>("ArtifactVersion").map(([, version]) => version);
  const orders = new Map(versions.map((one) => [`${placeOf(one)} ${one.version}`, one.versionOrder]));
  const levels = new Map(
    all<Rule>("ArtifactRule").flatMap(([, rule]) =>
      rule.type === "COMPATIBILITY" ? [[placeOf(rule), rule.configuration] as const] : [],
    ),
  );
  const referencesOf = (text: string | null): SchemaReference[] =>
    ((JSON.parse(text ?? "[]") as Reference[] | null) ?? []).map((one) => ({
      name: one.name,
      subject: one.artifactId,
      version: orders.get(`${placeOf(one)} ${one.version}`) ?? Number(one.version),
      ...groupOf(one),
    }));
  return all<Artifact>("Artifact")
    .filter(([, { artifactType }]) => artifactType in CONTENT_TYPES)
    .map(([, artifact]): SchemaEntry => {
      const place = placeOf(artifact);
      const compatibility = levels.get(place);
      const own = versions.filter((one) => placeOf(one) === place && one.state !== "DRAFT");
      return {
        subject: artifact.artifactId,
        ...groupOf(artifact),
        ...(compatibility === undefined ? {} : { compatibility }),
        versions: own
          .sort((a, b) => a.versionOrder - b.versionOrder)
          .map(({ contentId, globalId, version, versionOrder, state }): SchemaVersion => {
            const content = contents.get(contentId);
            if (content === undefined) throw new Error(`the export lacks the schema ${contentId}`);
            const references = referencesOf(content.serializedReferences);
            return {
              version: versionOrder,
              id: contentId,
              type: artifact.artifactType,
              schema: content.text,
              ...(references.length === 0 ? {} : { references }),
              ...(state === "DISABLED" ? { deleted: true } : {}),
              globalId,
              ...(version === String(versionOrder) ? {} : { name: version }),
              canonicalHash: content.canonicalHash,
            };
          }),
      };
    })
    .filter((entry) => entry.versions.length > 0)
    .sort((a, b) => (`${a.subject} ${a.group ?? ""}` < `${b.subject} ${b.group ?? ""}` ? -1 : 1));
}

const groupOf = ({ groupId }: Place): { group?: string } =>
  groupId === null || groupId === "default" ? {} : { group: groupId };

/** What an export with these schemas would hold. */
function filesOf(entries: readonly SchemaEntry[]): Map<string, string> {
  const files = new Map<string, string>();
  const add = (kind: string, entity: object, name: number | string = files.size) =>
    files.set(`${name}.${kind}.json`, JSON.stringify(entity));
  const time = Date.now();
  const made = { owner: "", createdOn: time, modifiedBy: "", modifiedOn: time };
  const names = new Map(
    entries.flatMap(({ subject, group, versions }) =>
      versions.map(({ version, name }) => [JSON.stringify([group, subject, version]), name ?? String(version)]),
    ),
  );
  // Backups of another registry have no such numbers.
  let free = Math.max(0, ...entries.flatMap(({ versions }) => versions.map(({ globalId = 0 }) => globalId)));
  add("Manifest", { systemVersion: "3.0", exportVersion: "3.0", exportedOn: time });
  for (const groupId of new Set(entries.flatMap(({ group }) => group ?? []))) add("Group", { ...made, groupId });
  for (const { subject: artifactId, group: groupId = null, compatibility, versions } of entries) {
    const place = { groupId, artifactId };
    add("Artifact", { ...made, ...place, artifactType: versions[0]?.type });
    for (const { version, name = String(version), id, type, schema, references = [], deleted, ...others } of versions) {
      const serializedReferences =
        references.length === 0
          ? null
          : JSON.stringify(
              references.map((one) => ({
                groupId: one.group ?? null,
                artifactId: one.subject,
                version: names.get(JSON.stringify([one.group, one.subject, one.version])) ?? String(one.version),
                name: one.name,
              })),
            );
      const contentHash = createHash("sha256")
        .update(schema + (serializedReferences ?? ""))
        .digest("hex");
      const { canonicalHash = serializedReferences === null ? null : contentHash } = others;
      const content = { contentId: id, canonicalHash, contentHash, artifactType: type, serializedReferences };
      add("Content", { ...content, contentType: CONTENT_TYPES[type] ?? "application/json" }, `schema-${id}`);
      files.set(`schema-${id}.Content.data`, schema);
      const globalId = others.globalId ?? (free += 1);
      const state = deleted ? "DISABLED" : "ENABLED";
      add("ArtifactVersion", {
        ...made,
        ...place,
        globalId,
        version: name,
        versionOrder: version,
        state,
        contentId: id,
      });
    }
    const order = versions.map(({ version, name }) => name ?? String(version));
    add("Branch", { ...made, ...place, branchId: "latest", systemDefined: true, versions: order });
    if (compatibility !== undefined)
      add("ArtifactRule", { ...place, type: "COMPATIBILITY", configuration: compatibility });
  }
  return files;
}
