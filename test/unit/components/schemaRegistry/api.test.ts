import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { SchemaRegistryClient, type SchemaRequest } from "../../../../components/schemaRegistry/job/api.ts";
import { withDescriptorComment } from "../../../../components/schemaRegistry/job/descriptorComment.ts";
import { createRegistryProxy } from "../../../../components/schemaRegistry/job/proxy.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";

const references = [{ name: "b", subject: "b", version: 2 }];
const PROTOBUF: SchemaRequest = { schema: "message A {}", schemaType: "PROTOBUF", references };
const JSON_SCHEMA: SchemaRequest = { schema: "{}", schemaType: "JSON", references };

describe("requests for Protobuf and JSON schemas", () => {
  let requests: string[] = [];
  let respond: (path: string) => readonly [status: number, body: object];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      requests.push(`${request.method ?? ""} ${request.url ?? ""} ${body}`.trim());
      const [status, content] = respond(request.url ?? "");
      response.writeHead(status).end(JSON.stringify(content));
    });
  });
  const urlOf = (listening: typeof server) => `http://127.0.0.1:${(listening.address() as AddressInfo).port}`;
  const client = (kind: "apicurio" | "confluent") => new SchemaRegistryClient(urlOf(server), undefined, kind);

  before(() => once(server.listen(0, "127.0.0.1"), "listening"));
  beforeEach(() => {
    requests = [];
  });
  after(() => {
    server.close().closeAllConnections();
  });

  it("send the format and the references to Confluent's check, and return its reasons", async () => {
    respond = (path) => [
      200,
      {
        is_compatible: false,
        ...(path.includes("verbose") ? { messages: ["field 1 changed", "{oldSchema: …}"] } : {}),
      },
    ];
    assert.deepEqual(await client("confluent").findObjection("a", PROTOBUF), {
      isIncompatible: true,
      reason: "field 1 changed",
    });
    const body = JSON.stringify({ schema: PROTOBUF.schema, references, schemaType: "PROTOBUF" });
    assert.equal(requests[1], `POST /compatibility/subjects/a/versions/latest ${body}`);
  });

  it("use Apicurio's own check, which cannot load the references of a JSON Schema", async () => {
    respond = () => [
      400,
      { message: "Incompatible artifact: a/b [PROTOBUF], list of diff types: [Field type changed]" },
    ];
    const api = client("apicurio");
    assert.deepEqual(await api.findObjection("a/b", PROTOBUF), { isIncompatible: true, reason: "Field type changed" });
    assert.deepEqual(requests, ["PUT /apis/registry/v2/groups/default/artifacts/a%2Fb/test message A {}"]);
    assert.deepEqual([api.canCheck(PROTOBUF), api.canCheck(JSON_SCHEMA)], [true, false]);
  });

  it("are retried if a replica lacks a reference, but not if Apicurio cannot load the schema", async () => {
    const register = () => client("apicurio").register("a", JSON_SCHEMA);
    respond = () => [422, { message: "Unresolved reference" }];
    await assert.rejects(register(), TransientError);
    respond = () => [500, { message: "Unresolved JSON Schema reference: b" }];
    await assert.rejects(register(), (error) => !(error instanceof TransientError));
  });

  it("get the stored descriptor from Apicurio's proxy if they ask for the serialized format", async () => {
    const proxy = createRegistryProxy({ upstream: new URL(urlOf(server)), prefix: "/api", key: undefined });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const served = async (stored: string, query: string) => {
      respond = (path) => [200, { schemaType: "PROTOBUF", schema: path.includes("format") ? "damaged" : stored }];
      const response = await fetch(`${urlOf(proxy)}/schemas/ids/1?subject=a${query}`);
      return ((await response.json()) as { schema: string }).schema;
    };
    try {
      const declared = withDescriptorComment(PROTOBUF.schema, "IgMKAUE=");
      assert.equal(await served(declared, "&format=serialized"), "IgMKAUE=");
      assert.equal(await served(declared, ""), declared);
      // An application may register the descriptor itself.
      assert.equal(await served("IgMKAUI=", "&format=serialized"), "IgMKAUI=");
    } finally {
      proxy.close().closeAllConnections();
    }
  });
});
