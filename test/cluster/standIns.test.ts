/**
 * The web UI and ksqlDB are not available on every machine. Instead, stand-ins get exactly the configuration of their
 * pods, and use it to connect with Kafka's own Java client to a real broker with authentication and authorisation.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import type { ComponentDefinition } from "../../components/definition.ts";
import { KSQLDB_PATHS, ksqldbProperties, ksqldbStartScript } from "../../components/ksqldb/config.ts";
import { ksqldb } from "../../components/ksqldb/index.ts";
import { buildUiProductConfig } from "../../components/ui/config.ts";
import { ui } from "../../components/ui/index.ts";
import { formatJaasConfig } from "../../kafka/access/jaas.ts";
import { componentUsername } from "../../kafka/access/platformLogins.ts";
import { formatPropertyLine, renderProperties } from "../../kafka/properties.ts";
import { SecuredBroker, testPassword, userWithRole } from "../support/processes/securedBroker.ts";
import { ACL_PROBES, authorizedTopicOperations, isProbeAllowed } from "../support/security/aclProbes.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const { settings } = loadTestSettings({
  security: { mode: "scram" },
  ui: { enabled: true },
  ksqldb: { enabled: true },
});
const NOTHING = { schemaRegistry: undefined, connect: undefined, ksqldb: undefined };

/** Returns a component's user with its ACLs, as the reconcile Job creates it. */
function userOf(part: ComponentDefinition) {
  const [[name, acls] = ["", []]] = Object.entries(part.users?.(settings) ?? {});
  return userWithRole(componentUsername(name), {}, { acls });
}
const loginOf = (username: string) => formatJaasConfig("SCRAM-SHA-512", { username, password: testPassword(username) });

describe("stand-ins for the web UI and ksqlDB on a real broker", function () {
  this.timeout(240_000);
  const [viewer, streams] = [userOf(ui), userOf(ksqldb)];
  const folder = mkdtempSync(join(tmpdir(), "stand-ins-"));
  let broker: SecuredBroker;
  const write = (file: string, content: string): string => {
    const path = join(folder, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return path;
  };
  const run = async (command: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env) => {
    const child = spawn(command, args, { env, stdio: ["ignore", "pipe", "pipe"] });
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    return { code: child.exitCode, output: `${stdout}${stderr}` };
  };

  before(async () => {
    broker = await SecuredBroker.start();
    const { code, lines } = await broker.reconcile([viewer, streams]);
    assert.equal(code, 0, lines);
    // The first coordinator lookup creates the internal topics for groups and transactions.
    for (const kind of [0, 1]) await broker.admin.call("any", "FindCoordinator", kind, ["any"]);
  });
  after(async () => {
    await broker.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("R-UI-03 a client with the UI's environment variables connects to the brokers and lists topics", async () => {
    const { variables } = buildUiProductConfig("kafbat", {
      cluster: "kafka",
      brokers: broker.options(viewer.name).brokers.join(","),
      protocol: "SASL_PLAINTEXT",
      login: "/nowhere",
      services: NOTHING,
      asksForLogin: false,
    });
    // Convert the variables as kafbat does. The rest of each name is a client property, in lower case and with dots.
    const prefix = "KAFKA_CLUSTERS_0_PROPERTIES_";
    const properties = Object.entries(variables).flatMap(([name, value]) =>
      name.startsWith(prefix) ? [[name.slice(prefix.length).toLowerCase().replaceAll("_", "."), value] as const] : [],
    );
    const lines = properties.map(([key, value]) =>
      formatPropertyLine([key, typeof value === "string" ? value : loginOf(viewer.name)]),
    );
    const file = write("ui.properties", `${lines.join("\n")}\n`);
    const server = variables["KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"] as string;
    const tool = ["org.apache.kafka.tools.TopicCommand", "--bootstrap-server", server, "--command-config", file];
    const { code, output } = await run("java", ["-Xmx128m", "-cp", broker.classPath, ...tool, "--list"]);
    assert.equal(code, 0, output);
    assert.match(output, /^orders$/m);
  });

  it("R-UI-01 brokers deny changes by the UI's user", async () => {
    const client = broker.open(viewer.name);
    try {
      assert.deepEqual(await authorizedTopicOperations(client, ["orders"]), {
        orders: "Read Describe DescribeConfigs",
      });
      for (const [attempt, name] of [
        ["createTopic", "new"],
        ["alterTopic", "orders"],
        ["alterBroker", "0"],
        ["commit", "billing"],
        ["deleteGroup", "billing"],
        ["allow", "User:friend"],
      ] as const) {
        assert.equal(await isProbeAllowed(ACL_PROBES[attempt], client, name), false, attempt);
      }
    } finally {
      await client.close();
    }
  });

  it("R-KSQ-01 ksqlDB's start script writes a properties file with which a client connects to the brokers", async () => {
    const at = (path: string) => join(folder, "pod", path);
    for (const path of [KSQLDB_PATHS.rendered, KSQLDB_PATHS.login]) mkdirSync(at(path), { recursive: true });
    const properties = ksqldbProperties({
      ...settings.kafka,
      brokers: broker.options(streams.name).brokers.join(","),
      protocol: "SASL_PLAINTEXT",
      services: NOTHING,
      replicas: 1,
    });
    write(`pod${KSQLDB_PATHS.config}/${KSQLDB_PATHS.properties}`, renderProperties(properties));
    write(`pod${KSQLDB_PATHS.login}/sasl.jaas.config`, loginOf(streams.name));
    // This script replaces the ksqlDB server. It prints the properties file, and lists the topics with those
    // properties.
    const tool = `org.apache.kafka.tools.TopicCommand --bootstrap-server ${broker.options("").brokers.join(",")}`;
    const server = `#!/bin/sh\ncat "$1"\nexec java -Xmx128m -cp '${broker.classPath}' ${tool} --command-config "$1" --list\n`;
    chmodSync(write("bin/ksql-server-start", server), 0o755);
    const script = Object.values(KSQLDB_PATHS)
      .filter((path) => path.startsWith("/"))
      .reduce((all, path) => all.replaceAll(path, at(path)), ksqldbStartScript("$HOSTNAME.ksqldb-nodes"));
    const env = { ...process.env, HOSTNAME: "ksqldb-0", PATH: `${join(folder, "bin")}:${process.env["PATH"]}` };
    const { code, output } = await run("bash", ["-c", script], env);
    assert.equal(code, 0, output);
    assert.match(output, /^ksql\.advertised\.listener=http:\/\/ksqldb-0\.ksqldb-nodes:8088$/m);
    assert.match(output, /^orders$/m);
  });

  it("ksqlDB's user can create topics, use transactions and commit offsets only under its own prefixes", async () => {
    const client = broker.open(streams.name);
    try {
      for (const [attempt, name, may] of [
        ["createTopic", "ksql_RESULTS", true],
        ["createTopic", "_confluent-ksql-ksql_query_1-changelog", true],
        ["createTopic", "elsewhere", false],
        ["alterTopic", "orders", false],
        ["transaction", "ksql_", true],
        ["transaction", "_confluent-ksql-ksql_query_1-0", true],
        ["transaction", "pay-1", false],
        ["commit", "_confluent-ksql-ksql_query_1", true],
        ["commit", "billing", false],
      ] as const) {
        assert.equal(await isProbeAllowed(ACL_PROBES[attempt], client, name), may, `${attempt} ${name}`);
      }
      assert.deepEqual(await authorizedTopicOperations(client, ["orders"]), {
        orders: "Read Describe DescribeConfigs",
      });
    } finally {
      await client.close();
    }
  });
});
