import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { withDescriptorComment } from "../../../../components/schemaRegistry/job/descriptorComment.ts";
import { createRegistryProxy } from "../../../../components/schemaRegistry/job/proxy.ts";

const KEY = "k".repeat(32);
const JSON_TYPE = "application/vnd.schemaregistry.v1+json";

async function listen(server: Server): Promise<URL> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

describe("the schema registry proxy", () => {
  const asked: string[] = [];
  /** A registry that contains the schema `"string"` with id 7, under the subject `a`. */
  const registry = createServer((request, response) => {
    void buffer(request).then((body) => {
      asked.push(`${request.method ?? ""} ${request.url ?? ""} ${request.headers.authorization ?? "-"}`);
      const isKnown = request.url?.startsWith("/apis/ccompat/v7/subjects/a?") === true && body.includes('"string');
      const found = isKnown ? { subject: "a", id: 7 } : { error_code: 40403 };
      const status = request.method === "POST" && !isKnown && !request.url?.endsWith("/versions") ? 404 : 200;
      response.writeHead(status, { "content-type": JSON_TYPE }).end(JSON.stringify(found));
    });
  });
  const opened: Server[] = [registry];
  let upstream: URL;
  const proxy = async (key: string | undefined) => {
    const server = createRegistryProxy({
      upstream,
      prefix: "/apis/ccompat/v7",
      key: key === undefined ? undefined : () => key,
    });
    opened.push(server);
    return listen(server);
  };
  const ask = async (of: URL, method: string, path: string, schema?: string, key?: string) => {
    asked.length = 0;
    const answer = await fetch(new URL(path, of), {
      method,
      headers: { "content-type": JSON_TYPE, ...(key === undefined ? {} : { authorization: `Bearer ${key}` }) },
      ...(schema === undefined ? {} : { body: JSON.stringify({ schema }) }),
    });
    return {
      status: answer.status,
      body: (await answer.json()) as { id?: number; message?: string },
      asked: [...asked],
    };
  };

  before(async () => {
    upstream = await listen(registry);
  });
  after(() => {
    for (const server of opened) server.close().closeAllConnections();
  });

  it("R-SR-08 serves Confluent's API at the root path", async () => {
    const at = await proxy(KEY);
    assert.deepEqual((await ask(at, "GET", "/subjects?deleted=true")).asked, [
      "GET /apis/ccompat/v7/subjects?deleted=true -",
    ]);
    assert.deepEqual((await ask(at, "GET", "/apis/registry/v3/system/info")).asked, [
      "GET /apis/registry/v3/system/info -",
    ]);
  });

  it("requires the key for changes, and does not forward the key to the registry", async () => {
    const at = await proxy(KEY);
    for (const [method, path] of [
      ["POST", "/subjects/b/versions"],
      ["DELETE", "/subjects/a"],
      ["PUT", "/config/a"],
      ["POST", "/apis/registry/v3/groups"],
    ] as const) {
      const schema = method === "DELETE" ? undefined : '"long"';
      const refused = await ask(at, method, path, schema);
      assert.equal(refused.status, 403, path);
      assert.match(refused.body.message ?? "", /schemaRegistry\.schemas/);
      assert.ok(!refused.asked.some((line) => line.startsWith(`${method} /apis/ccompat/v7${path} `)), path);
      assert.equal((await ask(at, method, path, schema, "wrong")).status, 403);
      const taken = await ask(at, method, path, schema, KEY);
      assert.equal(taken.asked.length, 1);
      assert.match(taken.asked[0] ?? "", / -$/);
    }
  });

  it("allows lookups without the key, including those of Apicurio's own clients", async () => {
    const at = await proxy(KEY);
    for (const path of [
      "/compatibility/subjects/a/versions/latest",
      "/apis/registry/v3/search/versions?canonical=true",
    ])
      assert.equal((await ask(at, "POST", path, '"string"')).asked.length, 1, path);
    assert.equal((await ask(at, "POST", "/apis/registry/v3/search/../groups", '"string"')).status, 403);
  });

  it("returns the id without the key if a client registers a schema that already exists", async () => {
    const at = await proxy(KEY);
    const { status, body } = await ask(at, "POST", "/subjects/a/versions?normalize=true", '"string"');
    assert.deepEqual([status, body], [200, { id: 7 }]);
  });

  it("allows anyone to register schemas if no key is configured", async () => {
    const at = await proxy(undefined);
    const { asked: sent } = await ask(at, "POST", "/subjects/b/versions", '"long"');
    assert.deepEqual(sent, ["POST /apis/ccompat/v7/subjects/b/versions -"]);
  });

  describe("if a client asks Apicurio for a Protobuf descriptor", () => {
    const declared = withDescriptorComment("message A {}", "IgMKAUE=");
    let stored: string;
    let url: URL;
    const read = async (headers = {}) => ((await (await fetch(url, { headers })).json()) as { schema: string }).schema;
    before(async () => {
      const apicurio = createServer(({ url: path = "", headers }, response) => {
        const text = headers["x-registry-groupid"] === undefined ? stored : "message Other {}";
        response.end(JSON.stringify({ schemaType: "PROTOBUF", schema: path.includes("format=") ? "its own" : text }));
      });
      const server = createRegistryProxy({ upstream: await listen(apicurio), prefix: "/v7", key: undefined });
      opened.push(apicurio, server);
      url = new URL("/subjects/a/versions/1?format=serialized", await listen(server));
    });

    it("serves the descriptor from the comment", async () => {
      stored = declared;
      assert.equal(await read(), "IgMKAUE=");
    });

    it("ignores a comment that was copied to an edited schema", async () => {
      stored = declared.replace("{}", "{ int32 a = 1; }");
      assert.equal(await read(), "its own");
    });

    it("does not serve the descriptor of the same subject in another group", async () => {
      stored = declared;
      assert.equal(await read({ "x-registry-groupid": "other" }), "its own");
    });
  });

  it("responds with 502 if the registry is unreachable", async () => {
    const gone = createRegistryProxy({ upstream: new URL("http://127.0.0.1:1"), prefix: "", key: undefined });
    opened.push(gone);
    assert.equal((await ask(await listen(gone), "GET", "/subjects")).status, 502);
  });
});
