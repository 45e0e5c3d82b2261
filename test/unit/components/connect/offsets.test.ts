/** Tests the agent's `connector-offsets` command against a fake Connect worker on loopback, and the plan for a file. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { planGivenOffsets } from "../../../../cli/commands/connectors/offsets.ts";
import { type ConnectorOffsets, runConnectorOffsets } from "../../../../components/connect/job/offsets.ts";

/** JavaScript would round this number. */
const OFFSETS = '{"offsets":[{"partition":{"db":"shop","shard":1},"offset":{"nanos":1799098198573000001}}]}';

describe("the offsets of a connector", () => {
  let server: Server;
  let state: string;
  let stored: string;
  let writes: string[];

  const run = (change?: { digest: string; offsets: ConnectorOffsets["offsets"] | null }) => {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return runConnectorOffsets(
      { url, connector: "shop", ...(change && { change }) },
      { deadline: Date.now() + 20_000, say: () => undefined },
    );
  };
  /** The report reaches the command as ordinary JSON. */
  const read = async () => JSON.parse(JSON.stringify(await run())) as ConnectorOffsets;

  beforeEach(async () => {
    [state, stored, writes] = ["STOPPED", OFFSETS, []];
    server = createServer((request, response) => {
      void text(request).then((body) => {
        if (request.method !== "GET") writes.push(`${request.method} ${body}`);
        if (body.includes("nonsense")) return response.writeHead(500).end('{"message":"The offset has no position"}');
        const shop = { info: { config: {}, type: "source" }, status: { connector: { state }, tasks: [] } };
        return response.end(request.url?.endsWith("/offsets") ? stored : JSON.stringify({ shop }));
      });
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterEach(() => {
    server.close().closeAllConnections();
  });

  it("are written back without rounding", async () => {
    assert.equal((await run(await read())).outcome, "changed");
    assert.deepEqual(writes, [`PATCH ${OFFSETS}`]);
  });

  it("are left alone if the connector runs, or if they have changed since the plan", async () => {
    const { digest } = await read();
    state = "PAUSED";
    assert.match(JSON.stringify(await run({ digest, offsets: null })), /refused.*state: stopped/);
    [state, stored] = ["STOPPED", OFFSETS.replace("0001}", "0002}")];
    assert.match(JSON.stringify(await run({ digest, offsets: null })), /refused.*have changed/);
    assert.deepEqual(writes, []);
  });

  it("are sent only once if the plugin rejects them", async () => {
    const offsets = [{ partition: { db: "shop" }, offset: { nonsense: 1 } }];
    await assert.rejects(run({ ...(await read()), offsets }), /The offset has no position/);
    assert.equal(writes.length, 1);
  });

  it("are refused for a topic that a sink does not read", async () => {
    const sink = { ...(await read()), group: "lake", subscription: { topics: ["orders"] } };
    const entry = (topic: string) => ({
      partition: { kafka_topic: topic, kafka_partition: 0 },
      offset: { kafka_offset: 1 },
    });
    assert.equal(planGivenOffsets(sink, [entry("orders")]).changes.length, 1);
    assert.throws(() => planGivenOffsets(sink, [entry("orders"), entry("refunds")]), /Found the topic "refunds"/);
  });

  it("are matched with a file whatever the order of the keys, and an unknown partition is pointed out", async () => {
    const found = await read();
    const offset = found.offsets[0]?.offset ?? null;
    assert.deepEqual(planGivenOffsets(found, [{ partition: { shard: 1, db: "shop" }, offset }]).changes, []);
    const plan = planGivenOffsets(found, [{ partition: { db: "shpo", shard: 1 }, offset }]).text;
    assert.match(plan, /\{"nanos":1799098198573000001\}[^]*If a partition is misspelt/);
  });
});
