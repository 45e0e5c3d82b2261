/**
 * Reads and restores the contents of an Apicurio Registry through its own export and import. Its Confluent-compatible
 * API is not enough, because that API accepts no ids and hides deleted versions.
 */
import { createHash } from "node:crypto";
import type { RegistryRequester } from "../../../shared/runtime/registryRequest.ts";
import type { SchemaReference, SchemaVersion, SubjectBackupEntry } from "../metadata/format.ts";
import type { SchemaTransfer } from "./transfer.ts";
import { createZipBuffer, extractZipBuffer } from "./zip.ts";

const ADMIN_PATH = "/apis/registry/v3/admin";
/** The content type of each artifact type that records are serialized with. Other artifact types are not schemas. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  AVRO: "application/json",
  JSON: "application/json",
  PROTOBUF: "application/x-protobuf",
};
/** An import is slow, because the registry waits for the brokers after each entry. */
const IMPORT_TIMEOUT_MS = 600_000;

interface ArtifactCoordinates {
  readonly groupId: string | null;
  readonly artifactId: string;
}
interface Artifact extends ArtifactCoordinates {
  readonly artifactType: string;
}
interface Version extends ArtifactCoordinates {
  readonly globalId: number;
  readonly version: string;
  readonly versionOrder: number;
  readonly state: string;
  readonly contentId: number;
}
interface Rule extends ArtifactCoordinates {
  readonly type: string;
  readonly configuration: string;
}
interface Content {
  readonly contentId: number;
  readonly canonicalHash: string;
  readonly serializedReferences: string | null;
}
interface Reference extends ArtifactCoordinates {
  readonly version: string;
  readonly name: string;
}

const artifactKey = ({ groupId, artifactId }: ArtifactCoordinates): string =>
  JSON.stringify([groupId ?? "default", artifactId]);

export const createApicurioTransfer = (request: RegistryRequester): SchemaTransfer => ({
  read: async () => {
    const archive = await request(`${ADMIN_PATH}/export`, { headers: { accept: "application/zip" } });
    if (archive === undefined) throw new Error("the schema registry did not export its schemas");
    return parseApicurioExport(extractZipBuffer(archive));
  },
  bringIn: async (entries) => {
    // Allow a registry that is not empty, because an interrupted attempt may have imported some schemas.
    await request(`${ADMIN_PATH}/import?requireEmptyRegistry=false`, {
      method: "POST",
      body: createZipBuffer(buildExportFiles(entries)),
      headers: {
        "content-type": "application/zip",
        "x-registry-preserve-globalid": "true",
        "x-registry-preserve-contentid": "true",
      },
      timeout: IMPORT_TIMEOUT_MS,
    });
  },
});

/**
 * Converts an export to backup entries. An export has one file per entity, and the file name shows the entity's kind.
 */
export function parseApicurioExport(files: ReadonlyMap<string, Buffer>): SubjectBackupEntry[] {
  const entitiesOfKind = <T>(kind: string): [name: string, entity: T][] =>
    [...files]
      .filter(([name]) => name.endsWith(`.${kind}.json`))
      .map(([name, data]) => [name, JSON.parse(data.toString()) as T]);
  const contents = new Map(
    entitiesOfKind<Content>("Content").map(([name, content]) => {
      const text = files.get(name.replace(/json$/, "data"))?.toString() ?? "";
      return [content.contentId, { ...content, text }];
    }),
  );
  const versions = entitiesOfKind<Version>("ArtifactVersion").map(([, version]) => version);
  const orders = new Map(versions.map((entity) => [`${artifactKey(entity)} ${entity.version}`, entity.versionOrder]));
  const levels = new Map(
    entitiesOfKind<Rule>("ArtifactRule").flatMap(([, rule]) =>
      rule.type === "COMPATIBILITY" ? [[artifactKey(rule), rule.configuration] as const] : [],
    ),
  );
  const parseReferences = (text: string | null): SchemaReference[] =>
    ((JSON.parse(text ?? "[]") as Reference[] | null) ?? []).map((reference) => ({
      name: reference.name,
      subject: reference.artifactId,
      version: orders.get(`${artifactKey(reference)} ${reference.version}`) ?? Number(reference.version),
      ...groupField(reference),
    }));
  return entitiesOfKind<Artifact>("Artifact")
    .filter(([, { artifactType }]) => artifactType in CONTENT_TYPES)
    .map(([, artifact]): SubjectBackupEntry => {
      const key = artifactKey(artifact);
      const compatibility = levels.get(key);
      const artifactVersions = versions.filter((entity) => artifactKey(entity) === key && entity.state !== "DRAFT");
      return {
        subject: artifact.artifactId,
        ...groupField(artifact),
        ...(compatibility === undefined ? {} : { compatibility }),
        versions: artifactVersions
          .sort((a, b) => a.versionOrder - b.versionOrder)
          .map(({ contentId, globalId, version, versionOrder, state }): SchemaVersion => {
            const content = contents.get(contentId);
            if (content === undefined) throw new Error(`the export lacks the schema ${contentId}`);
            const references = parseReferences(content.serializedReferences);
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

const groupField = ({ groupId }: ArtifactCoordinates): { group?: string } =>
  groupId === null || groupId === "default" ? {} : { group: groupId };

/** Returns the files that an export of these schemas would contain. */
function buildExportFiles(entries: readonly SubjectBackupEntry[]): Map<string, string> {
  const files = new Map<string, string>();
  const add = (kind: string, entity: object, name: number | string = files.size) =>
    files.set(`${name}.${kind}.json`, JSON.stringify(entity));
  const time = Date.now();
  const auditFields = { owner: "", createdOn: time, modifiedBy: "", modifiedOn: time };
  const names = new Map(
    entries.flatMap(({ subject, group, versions }) =>
      versions.map(({ version, name }) => [JSON.stringify([group, subject, version]), name ?? String(version)]),
    ),
  );
  // Backups from another kind of registry have no global ids, so new ids are assigned after the highest one.
  let lastGlobalId = Math.max(0, ...entries.flatMap(({ versions }) => versions.map(({ globalId = 0 }) => globalId)));
  add("Manifest", { systemVersion: "3.0", exportVersion: "3.0", exportedOn: time });
  for (const groupId of new Set(entries.flatMap(({ group }) => group ?? []))) add("Group", { ...auditFields, groupId });
  for (const { subject: artifactId, group: groupId = null, compatibility, versions } of entries) {
    const coordinates = { groupId, artifactId };
    add("Artifact", { ...auditFields, ...coordinates, artifactType: versions[0]?.type });
    for (const { version, name = String(version), id, type, schema, references = [], deleted, ...others } of versions) {
      const serializedReferences =
        references.length === 0
          ? null
          : JSON.stringify(
              references.map((reference) => ({
                groupId: reference.group ?? null,
                artifactId: reference.subject,
                version:
                  names.get(JSON.stringify([reference.group, reference.subject, reference.version])) ??
                  String(reference.version),
                name: reference.name,
              })),
            );
      const contentHash = createHash("sha256")
        .update(schema + (serializedReferences ?? ""))
        .digest("hex");
      const { canonicalHash = serializedReferences === null ? null : contentHash } = others;
      const content = { contentId: id, canonicalHash, contentHash, artifactType: type, serializedReferences };
      add("Content", { ...content, contentType: CONTENT_TYPES[type] ?? "application/json" }, `schema-${id}`);
      files.set(`schema-${id}.Content.data`, schema);
      const globalId = others.globalId ?? (lastGlobalId += 1);
      const state = deleted ? "DISABLED" : "ENABLED";
      add("ArtifactVersion", {
        ...auditFields,
        ...coordinates,
        globalId,
        version: name,
        versionOrder: version,
        state,
        contentId: id,
      });
    }
    const order = versions.map(({ version, name }) => name ?? String(version));
    add("Branch", { ...auditFields, ...coordinates, branchId: "latest", systemDefined: true, versions: order });
    if (compatibility !== undefined)
      add("ArtifactRule", { ...coordinates, type: "COMPATIBILITY", configuration: compatibility });
  }
  return files;
}
