import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { openS3Bucket } from "../../../../components/backup/job/metadata/bucket.ts";
import type { MetadataSnapshot, SubjectBackupEntry } from "../../../../components/backup/job/metadata/format.ts";
import { type BackupStore, writeBackup } from "../../../../components/backup/job/metadata/store.ts";
import { createApicurioTransfer, parseApicurioExport } from "../../../../components/backup/job/schemas/apicurio.ts";
import { findChangedSchemaIds, formatChangedSchemaId } from "../../../../components/backup/job/schemas/compare.ts";
import type { SchemaRegistryContents } from "../../../../components/backup/job/schemas/contents.ts";
import { schemaIdsInRecord } from "../../../../components/backup/job/schemas/records.ts";
import { schemasToBackUp } from "../../../../components/backup/job/schemas/toBackUp.ts";
import { extractZipBuffer } from "../../../../components/backup/job/schemas/zip.ts";
import { SchemaRegistryClient } from "../../../../components/schemaRegistry/job/api.ts";
import { seedRegistryFromBackup } from "../../../../components/schemaRegistry/job/seedFromBackup.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { type FakeS3, startFakeS3 } from "../../../support/fakes/fakeS3.ts";

const version = (number: number, id: number, schema: string) => ({ version: number, id, type: "AVRO", schema });
const ORDERS: SubjectBackupEntry = {
  subject: "orders-value",
  compatibility: "FULL",
  versions: [{ ...version(1, 2, '"string"'), deleted: true }, version(2, 4, '"bytes"')],
};
const EVENTS: SubjectBackupEntry = { subject: "events-value", versions: [version(1, 1, '"long"')] };

describe("schemas of a registry", () => {
  it("are imported into Apicurio in its export format", async () => {
    let sent = Buffer.alloc(0);
    const registry = createApicurioTransfer((_, { body } = {}) => {
      sent = body as typeof sent;
      return Promise.resolve(Buffer.alloc(0));
    });
    const users: SubjectBackupEntry = {
      subject: "é/users",
      group: "crm",
      versions: [
        {
          ...version(1, 7, '{"type":"acme.Order"}'),
          references: [{ name: "acme.Order", subject: ORDERS.subject, version: 2 }],
          globalId: 9,
          name: "1.0.0",
          canonicalHash: "c0ffee",
        },
      ],
    };
    await registry.bringIn([ORDERS, users]);
    const back = parseApicurioExport(extractZipBuffer(sent));
    const [orders, crm] = back;
    assert.deepEqual(crm, users);
    assert.deepEqual(
      orders?.versions.map(({ id, version: number, deleted, schema }) => [id, number, deleted, schema]),
      [
        [2, 1, true, '"string"'],
        [4, 2, undefined, '"bytes"'],
      ],
    );
    assert.equal(orders.compatibility, "FULL");
  });

  it("are reported as changed if their id now refers to a different schema or is unknown", () => {
    const anew = { ...ORDERS, versions: [version(1, 2, ' "bytes"')] };
    assert.deepEqual(findChangedSchemaIds([ORDERS, EVENTS], [anew, EVENTS]).map(formatChangedSchemaId), [
      "id 2 was orders-value version 1, and is orders-value version 1 now",
      "id 4 was orders-value version 2, and is unknown now",
    ]);
    assert.deepEqual(findChangedSchemaIds([ORDERS], [EVENTS, ORDERS]), []);
  });

  it("are unchanged if the registry reformats Protobuf or JSON, but changed if a field or a reference differs", () => {
    const entry = (type: string, schema: string, referenced = 1): SubjectBackupEntry[] => [
      {
        subject: "a",
        versions: [{ ...version(1, 1, schema), type, references: [{ name: "b", subject: "b", version: referenced }] }],
      },
    ];
    const written = "package p; // x = 1;\nmessage A { message B {} map<string,B> b=2 [(c)={d:[1]}]; int32 a=0x1; }";
    const formatted =
      'syntax = "proto2";\npackage p;\nmessage A {\n  int32 a = 1;\n  map<string, .p.A.B> b = 2;\n  message B {}\n}';
    const changes = (schema: string, referenced?: number) =>
      findChangedSchemaIds(entry("PROTOBUF", written), entry("PROTOBUF", schema, referenced)).length;
    assert.deepEqual(
      [
        changes(formatted),
        changes(formatted.replace("int32", "int64")),
        changes(formatted.replace("= 2", "= 3")),
        changes(formatted, 2),
      ],
      [0, 1, 1, 1],
    );
    assert.deepEqual(findChangedSchemaIds(entry("PROTOBUF", "IgMKAUE="), entry("PROTOBUF", formatted)), []);
    assert.deepEqual(findChangedSchemaIds(entry("JSON", '{"a":1,"b":2}'), entry("JSON", '{ "b": 2, "a": 1 }')), []);
  });

  it("are unchanged if the registry only normalizes them, but changed if an enum loses a symbol", () => {
    const of = (schema: object) => ({ ...ORDERS, versions: [version(1, 2, JSON.stringify(schema))] });
    const fields = [{ name: "by", type: { name: "Buyer", type: "enum", symbols: ["A", "B"] } }];
    const ours = { namespace: "shop", type: "record", name: "Order", doc: "placed", fields };
    const theirs = {
      type: "record",
      name: "shop.Order",
      fields: [{ name: "by", type: { type: "enum", name: "shop.Buyer", symbols: ["A", "B"] } }],
    };
    assert.deepEqual(findChangedSchemaIds([of(ours)], [of(theirs)]), []);
    const less = { ...ours, fields: [{ name: "by", type: { name: "Buyer", type: "enum", symbols: ["A"] } }] };
    assert.equal(findChangedSchemaIds([of(ours)], [of(less)]).length, 1);
  });
});

describe("a new schema registry", () => {
  let s3: FakeS3;
  let store: BackupStore;
  let held: SubjectBackupEntry[];
  let mode: boolean;
  let opened: number;
  /** Runs at the start of each import. A test can throw here to simulate a broken connection. */
  let breaks: () => void;
  const registry: SchemaRegistryContents = {
    read: () => Promise.resolve(held),
    bringIn: (entries) => {
      breaks();
      held = [...entries];
      return Promise.resolve();
    },
    isBegun: () => Promise.resolve(mode),
    begin: () => Promise.resolve(void (mode = true)),
    end: () => Promise.resolve(void (mode = false)),
  };
  const open = () => {
    opened += 1;
    return Promise.resolve(store);
  };
  const begin = async (from = open) => {
    let text = "";
    const out = createReporter(false, { out: { write: (line) => (text += line) }, err: { write: () => "" } });
    await seedRegistryFromBackup(registry, from, { deadline: Date.now() + 300, say: () => undefined }, out);
    return text;
  };
  const write = (id: string, schemas: MetadataSnapshot["schemas"]) =>
    writeBackup(
      store,
      { topics: [], rights: [], limits: [], users: [], groups: [], schemas },
      { id, taken: "2027-01-01T00:00:00Z", reason: "schedule", cluster: "c" },
    );

  before(async () => {
    s3 = await startFakeS3("b");
    const keys = { accessKeyId: "key", secretAccessKey: "secret" };
    const retry = () => ({ deadline: 0, say: () => undefined });
    const options = { bucket: "b", region: "us-east-1", endpoint: s3.endpoint };
    store = { prefix: "p/", bucket: openS3Bucket(options, keys, retry) };
    await write("2027-01-01T00-00-00Z-0001", [EVENTS]);
    await write("2027-01-02T00-00-00Z-0002", [ORDERS, EVENTS]);
    await write("2027-01-03T00-00-00Z-0003", undefined);
    await write("2027-01-04T00-00-00Z-0004", []);
  });
  after(() => {
    s3.close();
  });
  beforeEach(() => {
    [held, mode, opened, breaks] = [[], false, 0, () => undefined];
    s3.refuse = () => undefined;
  });

  it("is seeded from the newest backup that contains schemas", async () => {
    assert.match(await begin(), /restored 2 subjects from backup 2027-01-02T00-00-00Z-0002/);
    assert.deepEqual(held, [ORDERS, EVENTS]);
    assert.equal(mode, false);
    await begin();
    assert.equal(opened, 1, "one that has schemas asks for no backup");
  });

  it("stays in import mode after an interrupted import, and completes the import in the next run", async () => {
    breaks = () => {
      held = [EVENTS];
      throw new Error("gone");
    };
    await assert.rejects(begin(), /could not restore its schemas from a backup.*gone/);
    assert.ok(mode);
    breaks = () => undefined;
    await begin();
    assert.deepEqual([held, mode], [[ORDERS, EVENTS], false]);
  });

  it("is left out of backups if it has reassigned the ids of backed-up schemas", async () => {
    const toBackUp = () => schemasToBackUp(registry, store, { deadline: Date.now() + 300, say: () => undefined });
    held = [{ ...ORDERS, versions: [version(1, 2, '"bytes"')] }];
    const { schemas, problem } = await toBackUp();
    assert.equal(schemas, undefined);
    assert.match(String(problem), /id 2 was orders-value version 1, and is orders-value version 1 now/);
    held = [{ ...ORDERS, versions: [version(2, 4, '"bytes"'), version(3, 5, '"int"')] }];
    assert.deepEqual((await toBackUp()).schemas, held);
  });

  it("starts with new ids and a warning if credentials are missing, but fails if the bucket returns an error", async () => {
    assert.match(await begin(() => Promise.reject(new Error("no Secret"))), /new ids.*no Secret/);
    mode = true;
    await assert.rejects(
      begin(() => Promise.reject(new Error("no Secret"))),
      /no Secret/,
    );
    mode = false;
    s3.refuse = () => 403;
    await assert.rejects(begin(), /403.*backup\.enabled=false/);
    assert.deepEqual(held, []);
  });
});

describe("archived records", () => {
  /** Encodes a field as in a Kafka record, with its length followed by its bytes. */
  const field = (bytes?: Buffer) => Buffer.concat([Buffer.of(bytes ? bytes.length * 2 : 1), bytes ?? Buffer.of()]);
  const ids = (key?: Buffer, value?: Buffer) =>
    schemaIdsInRecord({
      record: { offset: 0, time: 0, content: Buffer.concat([field(key), field(value), Buffer.of(0)]) },
    });

  it("yield the schema ids in their keys and values", () => {
    assert.deepEqual(ids(Buffer.from("key"), Buffer.of(0, 0, 0, 1, 2, 9)), [258]);
    assert.deepEqual(ids(Buffer.of(0, 0, 0, 0, 1, 9), undefined), [1]);
    assert.deepEqual(ids(undefined, Buffer.from('{"a":1}')), []);
  });
});

describe("the client for Confluent's registry API", () => {
  const asked: string[] = [];
  let level = "BACKWARD";
  const server = createServer((request, response) => {
    const { method = "", url = "" } = request;
    asked.push(`${method} ${url}`);
    void buffer(request).then(() => {
      const found = url.startsWith("/config") ? { compatibilityLevel: level } : { is_compatible: true };
      const isKnown = !url.startsWith("/subjects");
      response.writeHead(isKnown ? 200 : 404).end(JSON.stringify(isKnown ? found : { error_code: 404 }));
    });
  });
  let api: SchemaRegistryClient;
  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    api = new SchemaRegistryClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  });
  after(() => {
    server.close().closeAllConnections();
  });

  it("R-SR-03 checks compatibility against all versions if the level is transitive", async () => {
    await api.fits("a", '"string"');
    level = "FULL_TRANSITIVE";
    await api.fits("a", '"string"');
    assert.deepEqual(
      asked.filter((line) => line.startsWith("POST")),
      ["POST /compatibility/subjects/a/versions/latest", "POST /compatibility/subjects/a/versions"],
    );
  });

  it("treats a 404 without the registry's own error code as an error, not as an empty result", async () => {
    await assert.rejects(api.subjects(), /GET \/subjects: 404/);
    await assert.rejects(api.newest("a"), /404/);
  });
});
