/** Which connectors the restart pod restarts and what it logs, with fake workers and a fake clock. */
import assert from "node:assert/strict";
import {
  type ConnectorSpec,
  parseConnector,
  renderConnector,
  SWITCHED_OVER_CONNECTOR_KEY,
} from "../../../../components/connect/config/connector.ts";
import { type ConnectorInfo, ConnectWorkerException } from "../../../../components/connect/job/rest.ts";
import { ConnectorRestarter } from "../../../../components/connect/job/restarter.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { MINUTE_MS } from "../../../../kafka/values/units.ts";

const TRACE =
  "org.example.TaskException: cannot start\n\tat here\nCaused by: java.net.ConnectException: refused\n\tat there";

const connector = (state: string, tasks: readonly string[], config = {}, trace = TRACE): ConnectorInfo => ({
  state,
  config,
  trace,
  tasks: tasks.map((taskState, id) => ({ id, state: taskState, trace })),
});
const FAILING = connector("RUNNING", ["RUNNING", "FAILED"]);

/** Runs a restarter against workers whose connectors are all declared as running, unless `declared` overrides that. */
class Scenario {
  /** Each request for a restart, as `<name> at <minute>`. */
  readonly restarts: string[] = [];
  readonly log: string[] = [];
  readonly restarter: ConnectorRestarter;
  found: Record<string, ConnectorInfo>;
  listError: Error | undefined;
  folderError: Error | undefined;
  restartErrors: Record<string, Error> = {};
  #now = 0;

  constructor(found: Record<string, ConnectorInfo>, declared: Record<string, Partial<ConnectorSpec> | null> = {}) {
    this.found = found;
    const files = Object.keys(found).flatMap((name) =>
      declared[name] === null ? [] : [renderConnector({ name, state: "running", config: {}, ...declared[name] })],
    );
    this.restarter = new ConnectorRestarter({
      api: {
        connectors: () =>
          this.listError ? Promise.reject(this.listError) : Promise.resolve(new Map(Object.entries(this.found))),
        restart: (name) => {
          this.restarts.push(`${name} at ${this.#now / MINUTE_MS}`);
          const error = this.restartErrors[name];
          return error ? Promise.reject(error) : Promise.resolve();
        },
      },
      readDeclared: () => {
        if (this.folderError) throw this.folderError;
        return files.map((text) => parseConnector("connector.json", text));
      },
      log: (line) => this.log.push(line),
      now: () => this.#now,
    });
  }

  /** Checks twice a minute. */
  async pass(minutes: number): Promise<this> {
    for (const end = this.#now + minutes * MINUTE_MS; this.#now < end; this.#now += MINUTE_MS / 2)
      await this.restarter.check();
    return this;
  }
}

describe("the connector restarter", () => {
  it("restarts a failed connector and a failed task, each with its own back-off", async () => {
    const scenario = await new Scenario({ a: FAILING, b: connector("RUNNING", ["RUNNING"]) }).pass(4);
    scenario.found["b"] = connector("FAILED", []);
    await scenario.pass(2);
    assert.deepEqual(scenario.restarts, ["a at 1", "a at 3", "b at 5"]);
  });

  it("skips connectors that are paused, stopped, unassigned or switched over", async () => {
    const { restarts } = await new Scenario({
      paused: connector("PAUSED", ["FAILED"]),
      pausedAfterFailure: connector("FAILED", ["PAUSED"]),
      stopped: connector("STOPPED", ["FAILED"]),
      unassigned: connector("UNASSIGNED", ["FAILED"]),
      switched: connector("FAILED", ["FAILED"], { [SWITCHED_OVER_CONNECTOR_KEY]: "true" }),
      failing: FAILING,
    }).pass(2);
    assert.deepEqual(restarts, ["failing at 1"]);
  });

  it("skips connectors that are undeclared, opted out or not declared as running", async () => {
    const { restarts } = await new Scenario(
      { undeclared: FAILING, optedOut: FAILING, paused: FAILING, absent: FAILING, failing: FAILING },
      { undeclared: null, optedOut: { autoRestart: false }, paused: { state: "paused" }, absent: { state: "absent" } },
    ).pass(2);
    assert.deepEqual(restarts, ["failing at 1"]);
  });

  it("rejects a connector's file with an invalid opt-out", () => {
    const text = JSON.stringify({ name: "a", state: "running", config: {}, autoRestart: "no" });
    assert.throws(() => parseConnector("a.json", text), /a\.json: autoRestart: found "no", expected true or false/);
  });

  it("resets the back-off after a pause or a config change, but not after a rebalance", async () => {
    const scenario = await new Scenario({ paused: FAILING, changed: FAILING, moved: FAILING }).pass(8);
    scenario.restarts.length = 0;
    scenario.found = { paused: connector("PAUSED", []), changed: FAILING, moved: connector("RUNNING", ["UNASSIGNED"]) };
    await scenario.pass(1);
    scenario.found = { paused: FAILING, changed: { ...FAILING, config: { url: "new" } }, moved: FAILING };
    await scenario.pass(2);
    assert.deepEqual(scenario.restarts, ["paused at 10", "changed at 10"]);
  });

  it("logs each failure, restart and recovery once", async () => {
    const scenario = await new Scenario({ a: FAILING }).pass(2);
    scenario.found["a"] = connector("RUNNING", ["RESTARTING"]);
    await scenario.pass(1);
    assert.equal(scenario.log.length, 4, "a task that is still starting has not recovered");
    scenario.found["a"] = connector("RUNNING", ["RUNNING"]);
    await scenario.pass(5);
    assert.deepEqual(scenario.log, [
      "watching the connectors: a",
      "a has failed, next restart in about 1 min: java.net.ConnectException: refused",
      "restarted a (attempt 1)",
      "a has failed, next restart in about 2 min: java.net.ConnectException: refused",
      "a is running again",
    ]);
  });

  it("logs only the exception's class if the config refers to a secret", async () => {
    const config = { "sasl.jaas.config": "${secret:/logins/dr:sasl.jaas.config}" };
    const { log } = await new Scenario({
      a: connector("FAILED", [], config, "java.lang.IllegalArgumentException: no value for 'sesame'"),
      b: connector("FAILED", [], config, "org.example.Failure: open\nCaused by: sesame"),
    }).pass(0.5);
    const hint = "(the message may contain a secret; see the connector's status)";
    assert.deepEqual(log.slice(1), [
      `a has failed, next restart in about 1 min: java.lang.IllegalArgumentException ${hint}`,
      `b has failed, next restart in about 1 min: an error ${hint}`,
    ]);
  });

  it("repeats a restart at the next check if the workers are rebalancing, without counting it", async () => {
    const scenario = new Scenario({ a: FAILING });
    scenario.restartErrors = { a: new TransientError("409 rebalancing") };
    await scenario.pass(2);
    scenario.restartErrors = {};
    await scenario.pass(0.5);
    assert.deepEqual(scenario.restarts, ["a at 1", "a at 1.5", "a at 2"]);
    assert.deepEqual(scenario.log.slice(2), ["postponed the restart of a: 409 rebalancing", "restarted a (attempt 1)"]);
  });

  it("counts a rejected restart as an attempt, and still restarts the other connectors", async () => {
    const scenario = new Scenario({ a: FAILING, b: FAILING, c: FAILING });
    scenario.restartErrors = { a: new Error("404 unknown"), b: new ConnectWorkerException("500 broken") };
    await scenario.pass(3);
    assert.deepEqual(scenario.restarts, ["a at 1", "b at 1", "c at 1"]);
    assert.ok(scenario.log.includes("could not restart b (attempt 1): 500 broken"));
  });

  for (const source of ["listError", "folderError"] as const) {
    it(`logs a lasting ${source === "listError" ? "outage of the workers" : "error in its files"} once, and is not ready after five minutes`, async () => {
      const scenario = new Scenario({ a: connector("RUNNING", []) });
      assert.equal(scenario.restarter.isWatching(), false);
      await scenario.pass(0.5);
      scenario[source] = new Error("unavailable");
      assert.equal((await scenario.pass(4)).restarter.isWatching(), true);
      assert.equal((await scenario.pass(1)).restarter.isWatching(), false);
      scenario[source] = undefined;
      assert.equal((await scenario.pass(1)).restarter.isWatching(), true);
      assert.deepEqual(scenario.log.slice(1), [
        "cannot check the connectors: unavailable",
        "watching the connectors: a",
      ]);
    });
  }

  it("does not count an outage of the workers as time without a failure", async () => {
    const scenario = await new Scenario({ a: FAILING }).pass(1.5);
    scenario.found["a"] = connector("RUNNING", ["RUNNING"]);
    await scenario.pass(1);
    scenario.listError = new Error("unavailable");
    await scenario.pass(60);
    scenario.listError = undefined;
    await scenario.pass(1);
    scenario.found["a"] = FAILING;
    await scenario.pass(1.5);
    assert.equal(scenario.log.at(-1), "restarted a (attempt 2)");
  });

  it("stops without waiting for an unanswered request", async function () {
    this.timeout(5_000);
    const never = () => new Promise<never>(() => undefined);
    const api = { connectors: never, restart: never };
    const stop = new AbortController();
    const running = new ConnectorRestarter({ api, readDeclared: () => [], log: () => undefined }).run(stop.signal);
    stop.abort();
    await running;
  });
});
