import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { SWITCHED_OVER_CONNECTOR_KEY } from "../../../../components/connect/config/connector.ts";
import {
  type ConnectorRestartInput,
  runConnectorRestart,
} from "../../../../components/connect/job/requestedRestart.ts";

describe("a requested restart of a connector", () => {
  let server: Server;
  let url: string;
  let config: Record<string, string>;
  /** The states of the connector and its tasks. After the restart, each read of the status moves on to the next entry. */
  let states: string[];
  let restarts: string[];

  beforeEach(async () => {
    [config, restarts] = [{}, []];
    server = createServer(({ method, url: path = "" }, response) => {
      if (method === "POST") restarts.push(path);
      const [state, ...tasks] = (states[0] ?? "").split(" ");
      if (path.endsWith("=status") && restarts.length > 0 && states.length > 1) states.shift();
      const trace = "java.net.ConnectException: password hunter2";
      const status = { connector: { state }, tasks: tasks.map((each, id) => ({ id, state: each, trace })) };
      response.writeHead(path.startsWith("/down") ? 503 : 200);
      response.end(JSON.stringify(path.startsWith("/empty") ? {} : { orders: { info: { config }, status } }));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterEach(() => {
    server.closeAllConnections();
    server.close();
  });

  async function run(change: Partial<ConnectorRestartInput>, timeout = 20_000): Promise<Record<string, unknown>> {
    const input = {
      action: "restart",
      workers: [{ name: "connect", url }],
      connector: "orders",
      onlyFailed: true,
    } as const;
    const options = { deadline: Date.now() + timeout, say: () => undefined, steadyMs: 1_000 };
    return { ...(await runConnectorRestart({ ...input, ...change }, options)) };
  }

  it("plans only the failed task, and changes nothing", async () => {
    states = ["RUNNING RUNNING FAILED"];
    assert.deepEqual((await run({ action: "plan" }))["instances"], [
      { task: null, state: "RUNNING", restarts: false },
      { task: 0, state: "RUNNING", restarts: false },
      { task: 1, state: "FAILED", restarts: true },
    ]);
    assert.deepEqual(restarts, []);
  });

  it("does not mistake the status from before the restart for its result", async () => {
    states = ["RUNNING FAILED", "RUNNING RESTARTING", "RUNNING RUNNING"];
    assert.equal((await run({}))["outcome"], "restarted");
    assert.deepEqual(restarts, ["/connectors/orders/restart?includeTasks=true&onlyFailed=true"]);
  });

  it("reports a task that fails right after it has started, without the secret in its message", async () => {
    config = { password: ["$", "{file:/secret:password}"].join("") };
    states = ["RUNNING RUNNING", "RUNNING FAILED"];
    const { outcome, problem } = await run({ onlyFailed: false });
    assert.equal(outcome, "unhealthy");
    assert.match(String(problem), /^java\.net\.ConnectException \(the message may contain a secret/);
    assert.deepEqual(restarts, ["/connectors/orders/restart?includeTasks=true&onlyFailed=false"]);
  });

  it("gives up at the deadline if a task is never assigned", async () => {
    states = ["RUNNING UNASSIGNED"];
    assert.match(String((await run({ onlyFailed: false }, 200))["problem"]), /time limit.*RUNNING, UNASSIGNED/);
  });

  it("leaves a healthy, a stopped and a switched-over connector alone", async () => {
    states = ["RUNNING RUNNING"];
    assert.equal((await run({}))["outcome"], "unchanged");
    states = ["STOPPED"];
    assert.match(String((await run({ onlyFailed: false }))["reason"]), /is stopped/);
    [states, config] = [["RUNNING FAILED"], { [SWITCHED_OVER_CONNECTOR_KEY]: "true" }];
    assert.match(String((await run({}))["reason"]), /dr failback/);
    assert.deepEqual(restarts, []);
  });

  it("asks the next worker group, and calls a connector unknown only if all groups have answered", async () => {
    states = ["RUNNING FAILED"];
    const workers = ["empty", "down", ""].map((name) => ({ name, url: `${url}/${name}` }));
    assert.deepEqual((await run({ action: "plan", workers }, 0))["workers"], workers[2]);
    assert.deepEqual(await run({ connector: "order" }), { outcome: "unknown", known: ["orders"] });
    await assert.rejects(run({ connector: "order", workers }, 0), /the workers down do not answer/);
  });
});
