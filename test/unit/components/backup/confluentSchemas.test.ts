import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { SubjectBackupEntry } from "../../../../components/backup/job/metadata/format.ts";
import { createConfluentTransfer } from "../../../../components/backup/job/schemas/confluent.ts";
import {
  openRegistryContents,
  type SchemaRegistryContents,
} from "../../../../components/backup/job/schemas/contents.ts";
import { importSchemasWithIds } from "../../../../components/backup/job/schemas/restore.ts";

interface Stored {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
  readonly metadata?: object;
  deleted: boolean;
}
interface Body {
  readonly mode: string;
  readonly compatibility: string;
  readonly schema: string;
  readonly metadata?: object;
  readonly version: number;
  readonly id: number;
  readonly references: readonly { readonly subject: string; readonly version: number }[];
}

/** The page size of the server below, which imitates how Confluent's registry imports and lists schemas. */
const PAGE = 2;
const stored: Stored[] = [];
const levels = new Map<string, string>();
let mode = "READWRITE";
const server = createServer((request, response) => {
  const end = (status: number, body: unknown) => response.writeHead(status).end(JSON.stringify(body));
  const { pathname, searchParams } = new URL(request.url ?? "", "http://registry");
  const [, kind = "", subject = "", , version = ""] = pathname.split("/").map(decodeURIComponent);
  const answer = (body: Partial<Body>): unknown => {
    if (request.method === "GET" && kind === "mode") return end(200, { mode });
    if (request.method === "GET" && kind === "config") {
      const compatibilityLevel = levels.get(subject);
      return compatibilityLevel ? end(200, { compatibilityLevel }) : end(404, { error_code: 40408 });
    }
    if (request.method === "GET") {
      const all = stored.filter(({ deleted }) => !deleted || searchParams.get("deleted") === "true");
      const from = Number(searchParams.get("offset"));
      return end(200, all.slice(from, from + PAGE));
    }
    if (kind === "mode") mode = body.mode ?? "";
    else if (kind === "config") levels.set(subject, body.compatibility ?? "");
    else if (request.method === "DELETE")
      for (const one of stored) one.deleted ||= one.subject === subject && one.version === Number(version);
    else {
      const { id = 0, version: number = 0, schema = "", references = [], metadata } = body;
      const isThere = (of: { subject: string; version: number }) =>
        stored.some((one) => one.subject === of.subject && one.version === of.version);
      if (mode !== "IMPORT" || !references.every(isThere)) return end(422, { error_code: 42205 });
      const at = stored.findIndex((one) => one.subject === subject && one.version === number);
      stored.splice(at < 0 ? stored.length : at, at < 0 ? 0 : 1, {
        subject,
        version: number,
        id,
        schema,
        ...(metadata ? { metadata } : {}),
        deleted: false,
      });
    }
    return end(200, {});
  };
  void (
    ["POST", "PUT"].includes(request.method ?? "") ? (json(request) as Promise<Partial<Body>>) : Promise.resolve({})
  ).then(answer);
});

describe("schemas of Confluent's registry", () => {
  const version = (number: number, id: number) => ({ version: number, id, type: "AVRO", schema: `"${id}"` });
  const metadata = { properties: { "application.major.version": "2" } };
  const entries: SubjectBackupEntry[] = [
    { subject: "a/b", versions: [{ ...version(1, 7), references: [{ name: "z", subject: "z", version: 1 }] }] },
    {
      subject: "z",
      compatibility: "FULL",
      versions: [
        { ...version(1, 2), deleted: true },
        { ...version(3, 5), metadata },
      ],
    },
  ];
  let registry: SchemaRegistryContents;

  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    registry = openRegistryContents("confluent", `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  });
  after(() => {
    server.close().closeAllConnections();
  });

  it("are imported with their ids and metadata, referenced schemas first, and are read page by page", async () => {
    const retry = { deadline: Date.now() + 5_000, say: () => undefined };
    for (const round of ["new", "again"]) {
      await importSchemasWithIds(registry, entries.map(withoutReferences), retry);
      assert.deepEqual(await registry.read(), entries.map(withoutReferences), round);
      assert.equal(mode, "READWRITE");
    }
    stored.length = 0;
    await registry.begin();
    await registry.bringIn(entries);
    assert.equal(await registry.isBegun(), true);
    assert.deepEqual(
      stored.map(({ id }) => id),
      [2, 5, 7],
    );
  });

  it("are imported after their references, even if a reference has a higher id", async () => {
    stored.length = 0;
    await registry.begin();
    await registry.bringIn([
      { subject: "a", versions: [{ ...version(1, 1), references: [{ name: "b", subject: "b", version: 1 }] }] },
      { subject: "b", versions: [version(1, 9)] },
    ]);
    assert.deepEqual(
      stored.map(({ id }) => id),
      [9, 1],
    );
  });

  it("are not read from a registry whose listing has no ids", async () => {
    const other = createConfluentTransfer(() => Promise.resolve(Buffer.from('[{"schema":"\\"int\\""}]')));
    await assert.rejects(other.read(), /without ids, so this is not Confluent's/);
  });
});

const withoutReferences = (entry: SubjectBackupEntry): SubjectBackupEntry => ({
  ...entry,
  versions: entry.versions.map(({ version, id, type, schema, metadata, deleted }) => ({
    version,
    id,
    type,
    schema,
    ...(metadata ? { metadata } : {}),
    ...(deleted ? { deleted } : {}),
  })),
});
