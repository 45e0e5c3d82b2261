/** Tests the agent's `connectors` command against a fake Connect worker on loopback. */
import assert from "node:assert/strict";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import {
  type ConnectorSpec,
  MANAGED_CONNECTOR_MARKER_KEY,
  parseConnector,
  renderConnector,
  SWITCHED_OVER_CONNECTOR_KEY,
  SYNC_CONFIGS_KEY,
} from "../../../../components/connect/config/connector.ts";
import { reconcileConnectors } from "../../../../components/connect/job/connectors.ts";
import { ConnectRestClient } from "../../../../components/connect/job/rest.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";

interface Running {
  config: Record<string, string>;
  state: string;
}

const CHECKPOINTS = "org.apache.kafka.connect.mirror.MirrorCheckpointConnector";
const CLASSES = ["org.example.MirrorConnector", CHECKPOINTS];

const SECRET = "opensesame";

/** Stores connectors as Connect does, resolves references before validation, and rejects an empty `topics`. */
class SmallConnect {
  readonly connectors = new Map<string, Running>();
  readonly writes: string[] = [];
  /** The number of times that a task is reported as failed before tasks run. */
  failures = 0;
  /** The number of requests that still get a 404 response, as from a worker that is starting. */
  starting = 0;
  /** The number of health checks that still fail. Until they pass, the worker lists no connectors. */
  reading = 0;
  /** Whether the plugin throws an exception in every validation. */
  broken = false;
  exception = "Cannot invoke String.trim()";
  /** The status with which the worker rejects the creation and the update of a connector, with `exception` as the message. */
  rejectsWith: number | undefined;
  checks = 0;
  #server: Server | undefined;

  async start(): Promise<ConnectRestClient> {
    this.#server = createServer((request, answer) => {
      let body = "";
      request.on("data", (part: Buffer) => (body += part.toString()));
      request.on("end", () => {
        if (this.starting-- > 0) return void answer.writeHead(404).end("<html>Not Found</html>");
        const { pathname, searchParams } = new URL(request.url ?? "", "http://x");
        if (pathname === "/health") {
          const status = this.reading > 0 ? 503 : 200;
          this.reading -= 1;
          return void answer.writeHead(status).end('{"status":"","message":"Worker is still starting up."}');
        }
        if (request.method === "GET" && pathname === "/connectors") {
          const list = this.reading > 0 ? [] : [...this.connectors];
          const expand = searchParams.getAll("expand");
          const shown = list
            // Like Connect, omit a connector that has no status if the request asks for the status.
            .filter(([, { state }]) => state !== "" || !expand.includes("status"))
            .map(([key, one]) => [key, this.#show(one, expand)] as const);
          return void answer.writeHead(200).end(JSON.stringify(Object.fromEntries(shown)));
        }
        if (this.broken && pathname.endsWith("/validate")) {
          this.checks += 1;
          return void answer.writeHead(500).end(JSON.stringify({ error_code: 500, message: this.exception }));
        }
        if (this.rejectsWith !== undefined && /^\/connectors(?:\/\w+\/config)?$/.test(pathname))
          return void answer.writeHead(this.rejectsWith).end(JSON.stringify({ message: this.exception }));
        const found = this.#answer(request.method ?? "", pathname, body);
        answer.writeHead(found === undefined ? 204 : 200).end(found === undefined ? "" : JSON.stringify(found));
      });
    });
    await new Promise<void>((resolve) => this.#server?.listen(0, "127.0.0.1", resolve));
    return new ConnectRestClient(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`);
  }

  stop(): void {
    this.#server?.close();
  }

  #answer(method: string, path: string, body: string): unknown {
    const [, first, name = "", action] = path.split("/").map(decodeURIComponent);
    const config = (body === "" ? {} : JSON.parse(body)) as Record<string, string>;
    if (first === "connector-plugins" && method === "GET") return CLASSES.map((one) => ({ class: one }));
    if (first === "connector-plugins") return { configs: checked(config) };
    if (method === "POST" && name === "") {
      const made = JSON.parse(body) as { name: string; config: Record<string, string>; initial_state: string };
      this.writes.push(`POST ${made.name} ${made.initial_state}`);
      this.connectors.set(made.name, { config: made.config, state: made.initial_state });
      return made;
    }
    this.writes.push(`${method} ${name}${action === undefined ? "" : ` ${action}`}`);
    const there = this.connectors.get(name);
    if (method === "DELETE") this.connectors.delete(name);
    else if (action === "config") this.connectors.set(name, { config, state: there?.state ?? "RUNNING" });
    else if (there) there.state = action === "pause" ? "PAUSED" : action === "stop" ? "STOPPED" : "RUNNING";
    return undefined;
  }

  /** Replaces the stack trace of a failed task. */
  trace: string | undefined;

  #show({ config, state }: Running, expand: readonly string[]) {
    if (!expand.includes("status")) return { info: { config } };
    const failed = state === "RUNNING" && this.failures > 0;
    if (failed) this.failures -= 1;
    const url = resolved(config["url"] ?? "dr");
    const trace = this.trace ?? `java.lang.Exception: no\nCaused by: java.net.UnknownHostException: ${url}`;
    const task = failed ? { id: 0, state: "FAILED", trace } : { id: 0, state };
    return { info: { config }, status: { connector: { state }, tasks: state === "STOPPED" ? [] : [task] } };
  }
}

const resolved = (text: string): string => text.replace(/\$\{secret:[^}]*\}/g, SECRET);

/**
 * Validates a config as a plugin does. `url` must contain a database. `port` is always rejected as not a number, and
 * its value is not returned.
 */
function checked(config: Readonly<Record<string, string>>) {
  const silent = { definition: { name: "of no interest" }, value: null };
  const told = Object.entries(config).map(([name, declared]) => {
    const value = resolved(declared);
    const wrong = (why: string) => [`Invalid value ${value} for configuration ${name}: ${why}`];
    if (name.endsWith("password")) {
      const errors = name === "short.password" ? [`${value} is too short`] : [];
      return { value: { name, value: "[hidden]", errors } };
    }
    if (name === "host") return { value: { name, value: SECRET, errors: [`cannot log in with ${SECRET}`] } };
    if (name === "needs") {
      const errors = [`Missing required configuration "table" which has no default value.${value}`];
      return { value: { name: "table", value: null, errors } };
    }
    if (name === "unknown.to.plugin") return silent;
    if (name === "port") return { value: { name, value: null, errors: wrong("Not a number of type INT") } };
    if (name === "url" && !value.endsWith("/shop")) return { value: { name, value, errors: wrong("no database") } };
    return { value: { name, value, errors: name === "topics" && value === "" ? ["must not be empty"] : [] } };
  });
  return [silent, ...told];
}

const connector = (name: string, change: Partial<ConnectorSpec> = {}): ConnectorSpec => ({
  name,
  state: "running",
  config: { "connector.class": "Mirror", topics: "orders" },
  ...change,
});

describe("the agent's connectors command", () => {
  let connect: SmallConnect;
  let api: ConnectRestClient;
  let said: string;
  const run = (...declared: ConnectorSpec[]) => {
    said = "";
    const out = createReporter(false, { out: { write: (text) => (said += text) }, err: { write: () => undefined } });
    return reconcileConnectors(api, declared, Date.now() + 20_000, out);
  };

  beforeEach(async () => {
    connect = new SmallConnect();
    api = await connect.start();
  });
  afterEach(() => {
    connect.stop();
  });

  it("stops a connector before it changes its config, and lets a stopped connector be paused or resumed", async () => {
    await run(connector("a"), connector("b", { state: "stopped" }));
    const config = { "connector.class": "Mirror", topics: "refunds" };
    await run(connector("a", { state: "stopped", config }), connector("b", { state: "stopped" }));
    assert.match(said, /^stopped a\nupdated a\n0 connectors run/);
    await run(connector("a", { config }), connector("b", { state: "paused" }));
    assert.match(said, /^resumed a\npaused b\n/);
  });

  it("waits for a starting worker that still responds with 404", async () => {
    connect.starting = 2;
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.ok);
  });

  it("creates missing connectors, and changes nothing in a second run", async () => {
    assert.equal(await run(connector("a"), connector("b", { state: "paused" })), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["POST a RUNNING", "POST b PAUSED"]);
    connect.writes.length = 0;
    assert.equal(await run(connector("a"), connector("b", { state: "paused" })), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, []);
  });

  it("waits for the checkpoint connector to run before it creates the other connectors", async () => {
    const positions = { "connector.class": CHECKPOINTS };
    connect.failures = 2;
    assert.equal(await run(connector("a", { config: positions }), connector("b")), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["POST a RUNNING", "POST b RUNNING"]);
  });

  it("waits for the checkpoint connector to run before it resumes the other connectors", async () => {
    const both = (state: ConnectorSpec["state"]) => [
      connector("a", { config: { "connector.class": CHECKPOINTS }, state }),
      connector("b", { state }),
    ];
    await run(...both("paused"));
    connect.writes.length = 0;
    connect.failures = 2;
    assert.equal(await run(...both("running")), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["PUT a resume", "PUT b resume"]);
  });

  it("does not trust the empty connector list of a worker that is still starting", async () => {
    await run(connector("a"), connector("b"));
    connect.writes.length = 0;
    connect.reading = 3;
    assert.equal(await run(connector("b", { state: "absent" })), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["DELETE b", "PUT a stop"]);
  });

  it("deletes an absent connector that has no status yet", async () => {
    connect.connectors.set("a", { config: { [MANAGED_CONNECTOR_MARKER_KEY]: "true" }, state: "" });
    assert.equal(await run(connector("a", { state: "absent" })), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["DELETE a"]);
  });

  it("pauses a connector before a config change, and resumes it only after a config change", async () => {
    const changed = { config: { "connector.class": "Mirror", topics: "payments" } };
    await run(connector("a"));
    connect.writes.length = 0;
    assert.equal(await run(connector("a", { ...changed, state: "paused" })), AGENT_EXIT_CODES.ok);
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["PUT a pause", "PUT a config", "PUT a config", "PUT a resume"]);
  });

  const REFERENCE = "${secret:/logins/a.login:password}";
  const withSecretIn = (key: string, more: Readonly<Record<string, string>> = {}) =>
    connector("a", { config: { "connector.class": "Mirror", [key]: REFERENCE, ...more } });

  it("prints only the rejected keys if a plugin quotes a secret in an error about another setting", async () => {
    assert.equal(await run(withSecretIn("password", { host: "db", port: REFERENCE })), AGENT_EXIT_CODES.refused);
    assert.ok(!said.includes(SECRET), said);
    assert.match(
      said,
      /^refused: a: the plugin rejects host, port, but the message may contain a secret; to read the message, run:$/m,
    );
    assert.match(said, /data\["a\.json"\].*\/connector-plugins\/Mirror\/config\/validate/);
  });

  it("reports a missing key only if the message is exactly Kafka's", async () => {
    await run(withSecretIn("password", { needs: "" }));
    assert.match(said, /^refused: a: table: found nothing, expected a value[^\n]*\n$/);
    await run(withSecretIn("needs"));
    assert.match(said, /^refused: a: the plugin rejects table, but/);
  });

  for (const change of ["creation", "update"])
    it(`withholds the error of a connector's ${change} only if the config refers to a secret`, async () => {
      if (change === "update") await run(connector("a", { state: "paused", config: { "connector.class": "Mirror" } }));
      [connect.rejectsWith, connect.exception] = [400, `cannot log in with ${SECRET}`];
      await assert.rejects(run(withSecretIn("password")), ({ message }: Error) => {
        assert.match(message, /: 400 the message may contain a secret; .*config\/validate/s);
        return !message.includes(SECRET);
      });
      await assert.rejects(run(connector("a")), /400 cannot log in with/);
    });

  it("recognizes a connector with secrets that an earlier attempt has created", async () => {
    [connect.rejectsWith, connect.exception] = [409, "Connector a already exists"];
    await api.create("a", withSecretIn("password").config, "running");
  });

  it("withholds a trace that may stem from the previous config, which referred to a secret", async () => {
    await run(withSecretIn("password"));
    [connect.failures, connect.trace] = [2, `java.io.IOException: ${SECRET}`];
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.ok);
    assert.match(said, /restarting a: java\.io\.IOException \(the message may/);
  });

  for (const key of ["password", "unknown.to.plugin", "user"])
    it(`shows only the class of a task's exception if ${key} refers to a secret`, async () => {
      connect.failures = 100;
      connect.trace = `java.lang.IllegalArgumentException: no value for '${SECRET.slice(4)}'`;
      assert.equal(await run(withSecretIn(key)), AGENT_EXIT_CODES.failed);
      assert.ok(!said.includes(SECRET.slice(4)), said);
      assert.match(said, /failed: a: java\.lang\.IllegalArgumentException \(the message may contain a secret/);
      assert.match(said, /^ {2}curl -s localhost:\d+\/connectors\/a\/status\n {2}kill \$!$/m);
    });

  it("shows a task's whole reason if no password refers to a secret", async () => {
    connect.failures = 100;
    await run(connector("a", { config: { "connector.class": "Mirror", password: "" } }));
    assert.match(said, /failed: a: .*UnknownHostException: dr$/m);
  });

  it("withholds a plugin's reason for rejecting a password", async () => {
    assert.equal(await run(withSecretIn("short.password")), AGENT_EXIT_CODES.refused);
    assert.ok(!said.includes(SECRET), said);
    assert.match(said, /refused: a: the plugin rejects short\.password, but/);
  });

  it("withholds the exception of a validation if the config refers to a secret", async () => {
    connect.broken = true;
    connect.exception = `Cannot parse ${SECRET}`;
    assert.equal(await run(withSecretIn("password")), AGENT_EXIT_CODES.refused);
    assert.ok(!said.includes(SECRET), said);
  });

  it("limits its retries if a plugin throws during validation", async () => {
    connect.broken = true;
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.refused);
    assert.match(said, /refused: a: the plugin failed while it validated the config: .*Cannot invoke String\.trim/);
    assert.ok(connect.checks < 10, `asked ${connect.checks} times`);
  });

  it("changes no connector if the config of any connector is rejected", async () => {
    const wrong = connector("b", { config: { "connector.class": "Mirror", topics: "" } });
    assert.equal(await run(connector("a"), wrong), AGENT_EXIT_CODES.refused);
    assert.deepEqual(connect.writes, []);
    assert.match(said, /refused: b: topics: found .*must not be empty/);
  });

  it("R-CON-09 changes no connector if a class is not installed, and suggests a similar class", async () => {
    const unknown = connector("b", { config: { "connector.class": "org.example.MirorConnector", topics: "orders" } });
    assert.equal(await run(connector("a"), unknown), AGENT_EXIT_CODES.refused);
    assert.deepEqual(connect.writes, []);
    assert.match(
      said,
      /refused: b: connector.class: found org.example.MirorConnector, .* did you mean org.example.MirrorConnector\?/,
    );
  });

  it("stops connectors that are no longer declared, deletes absent connectors, and ignores unmanaged connectors", async () => {
    await run(connector("a"), connector("b"));
    connect.connectors.set("by-hand", { config: { "connector.class": "Other" }, state: "RUNNING" });
    connect.writes.length = 0;
    assert.equal(await run(connector("b", { state: "absent" })), AGENT_EXIT_CODES.ok);
    assert.deepEqual(connect.writes, ["DELETE b", "PUT a stop"]);
    assert.match(said, /no longer declared, stopped: a/);
    assert.match(said, /left alone: by-hand/);
    assert.equal(connect.connectors.get("a")?.config[MANAGED_CONNECTOR_MARKER_KEY], "true");
  });

  it("updates the config of a connector after a switchover, but leaves the connector stopped", async () => {
    await run(connector("a"));
    const config = { ...connect.connectors.get("a")?.config, [SWITCHED_OVER_CONNECTOR_KEY]: "true" };
    connect.connectors.set("a", { state: "STOPPED", config });
    assert.equal(
      await run(connector("a", { config: { "connector.class": "Mirror", topics: "stock" } })),
      AGENT_EXIT_CODES.ok,
    );
    assert.match(said, /left stopped after a switchover or failover: a/);
    const found = connect.connectors.get("a");
    assert.deepEqual(
      [found?.state, found?.config["topics"], found?.config[SWITCHED_OVER_CONNECTOR_KEY]],
      ["STOPPED", "stock", "true"],
    );
  });

  it("does not let a switched-over connector sync topic configs while it copies late records", async () => {
    await run(connector("a"));
    const marks = { [SWITCHED_OVER_CONNECTOR_KEY]: "true", [SYNC_CONFIGS_KEY]: "false" };
    connect.connectors.set("a", { state: "RUNNING", config: { ...connect.connectors.get("a")?.config, ...marks } });
    await run(connector("a", { config: { "connector.class": "Mirror", [SYNC_CONFIGS_KEY]: "true" } }));
    assert.partialDeepStrictEqual(connect.connectors.get("a")?.config, { "connector.class": "Mirror", ...marks });
  });

  it("restarts a failed task, and reports the cause if the task keeps failing", async () => {
    connect.failures = 1;
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.ok);
    assert.ok(connect.writes.includes("POST a restart"));
    connect.failures = 100;
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.failed);
    assert.match(said, /failed: a: java.net.UnknownHostException: dr/);
  });

  it("reports that no reason is given if a task fails without a stack trace", async () => {
    connect.failures = 100;
    connect.trace = "";
    assert.equal(await run(connector("a")), AGENT_EXIT_CODES.failed);
    assert.match(said, /failed: a: no reason is given/);
  });

  it("reads back a connector file unchanged, and rejects an invalid file", () => {
    const one = connector("a");
    assert.deepEqual(parseConnector("a.json", renderConnector(one)), one);
    assert.throws(
      () => parseConnector("a.json", '{"name":"a","state":"on","config":{}}'),
      /state: found "on", expected/,
    );
    assert.throws(() => parseConnector("a.json", "{"), /a.json: expected JSON/);
  });
});
