import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { LIST_FORMAT, LIST_KEY } from "../../../../components/repair/job/objectList.ts";
import { restoreObjects } from "../../../../components/repair/job/restore.ts";
import type { ApiObjectRef, ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";

const HOUR = 3_600_000;
const marker = (revision: string, age = 0) => ({
  metadata: { managedFields: [{ time: new Date(Date.now() - age).toISOString() }] },
  data: { revision },
});

/** Runs the repair for a list of two missing Services. `onWrite` may change the ConfigMaps. */
async function run(configMaps: Record<string, object>, onWrite = () => undefined as unknown) {
  const objects = ["a", "b"].map((name) => ({
    ...{ api: "api/v1", plural: "services", kind: "Service", namespace: "kafka", name },
    ...{ ifMissing: "create", ifEdited: "restore", manifest: { metadata: { name } } },
  }));
  const list = gzipSync(JSON.stringify({ format: LIST_FORMAT, objects })).toString("base64");
  const secret = { metadata: {}, data: { revision: btoa("1"), parts: btoa("1"), [LIST_KEY]: list } };
  const written: (string | undefined)[] = [];
  const send = (method: string, { plural, name }: ApiObjectRef, body: unknown) => {
    if (method === "PATCH" && plural === "services") {
      written.push(name);
      onWrite();
    }
    const answer = method === "GET" ? (plural === "secrets" ? secret : configMaps[name ?? ""]) : body;
    return Promise.resolve({ code: answer ? 200 : 404, body: answer ?? {} });
  };
  const silent = { write: () => undefined };
  const api = { namespace: "kafka", send } as ApiServerClient;
  await restoreObjects(api, { deadline: 0, say: () => undefined }, createReporter(false, { out: silent, err: silent }));
  return written;
}

describe("a run of the repair", () => {
  it("writes only while the stack is not paused and the marker has the list's revision", async () => {
    assert.deepEqual(await run({ "kafka-deployment": marker("1") }), ["a", "b"]);
    assert.deepEqual(await run({ "kafka-deployment": marker("2") }), []);
    assert.deepEqual(await run({ "kafka-deployment": marker("1"), "kafka-paused": {} }), []);
  });

  it("stops before its next write if a deployment begins", async () => {
    const configMaps = { "kafka-deployment": marker("1") };
    assert.deepEqual(await run(configMaps, () => (configMaps["kafka-deployment"] = marker("2"))), ["a"]);
  });

  it("fails once a deployment has been unfinished for six hours", async () => {
    await run({ "kafka-deployment": marker("2", 5 * HOUR) });
    await assert.rejects(
      run({ "kafka-deployment": marker("2", 7 * HOUR) }),
      /Nothing has been repaired for more than 6 hours/,
    );
  });
});
