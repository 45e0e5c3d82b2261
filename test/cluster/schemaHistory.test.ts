/**
 * Checks on a real broker with authentication that Debezium's internal clients and topics work with only the settings
 * that are derived from the connector's declaration.
 */

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, openSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreePorts } from "../../bench/brokers.ts";
import {
  buildConnectorSpec,
  connectorAcls,
  connectorInternalTopics,
  exactlyOnceSourceAcls,
} from "../../components/connect/config/declared.ts";
import { applyConnectWorkerSettings } from "../../components/connect/config/workerSettings.ts";
import {
  CONNECT_WORKER_PATHS,
  commonWorkerProperties,
  connectWorkerAcls,
  connectWorkerTopicSpecs,
} from "../../components/connect/config/workers.ts";
import { reconcileConnectors } from "../../components/connect/job/connectors.ts";
import { ConnectRestClient } from "../../components/connect/job/rest.ts";
import type { DeclaredConnector } from "../../components/connect/settings.ts";
import { AGENT_EXIT_CODES } from "../../components/shared/runtime/exit.ts";
import { createReporter } from "../../components/shared/runtime/reporter.ts";
import { reconcileCommand } from "../../components/topics/job/index.ts";
import { formatJaasConfig } from "../../kafka/access/jaas.ts";
import { renderProperties } from "../../kafka/properties.ts";
import { renderTopicFile } from "../../kafka/topicFile.ts";
import { downloadMavenJars } from "../../local/build/maven.ts";
import { cacheFolder } from "../../local/cache.ts";
import { agentArgv } from "../support/agent/commandInputs.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { testTopic } from "../support/mocks/fixtures.ts";
import { type Mariadb, startMariadb } from "../support/processes/mariadb.ts";
import { ADMIN_CREDENTIALS, SecuredBroker, testPassword, userWithRole } from "../support/processes/securedBroker.ts";

const GROUP = "kafka-connect";
const USER = "kafka-platform-connect";
const HISTORY = "kafka-connect-schema-history.ledger";
const ROWS = "books.shop.orders";
const COPIES = { replicationFactor: 1, minInSyncReplicas: 1 };
const VERSION = "3.7.1.Final";
const HOME = {
  names: { bootstrap: "kafka", headless: "kafka-headless" },
  namespace: { name: "kafka", clusterDomain: "cluster.local" },
  kafka: { autoCreateTopics: false },
};
/** The workers already have these jars, and would treat the classes in the plugin's copies as different classes. */
const OF_WORKERS = /^(?:kafka-clients|connect-|slf4j-api)/;

/** Returns a folder that contains Debezium's connector for MariaDB. */
async function pluginFolder(): Promise<string> {
  const folder = join(cacheFolder(), "connect-plugins", `debezium-mariadb-${VERSION}`);
  if (existsSync(folder)) return folder;
  const half = join(`${folder}.${process.pid}`, "debezium");
  mkdirSync(half, { recursive: true });
  const log = join(cacheFolder(), "test-packages.log");
  await downloadMavenJars([["io.debezium", "debezium-connector-mariadb", VERSION]], half, log);
  for (const jar of readdirSync(half).filter((name) => OF_WORKERS.test(name))) rmSync(join(half, jar));
  renameSync(join(half, ".."), folder);
  return folder;
}

describe("the schema history of a database", function () {
  this.timeout(600_000);
  let folder: string;
  let broker: SecuredBroker;
  let database: Mariadb;
  let worker: ChildProcess;
  let api: ConnectRestClient;

  const declared = (): DeclaredConnector => ({
    class: "io.debezium.connector.mariadb.MariaDbConnector",
    writes: [ROWS],
    config: {
      "database.hostname": "127.0.0.1",
      "database.port": String(database.port),
      "database.user": database.login.username,
      "database.password": database.login.password,
      "database.server.id": "7001",
      "database.ssl.mode": "disable",
      "database.include.list": "shop",
      "topic.prefix": "books",
      "heartbeat.interval.ms": "1000",
      "key.converter": "org.apache.kafka.connect.json.JsonConverter",
    },
  });
  /** Replaces the pods' path for credentials with a path in the test's folder. */
  const here = (text: string): string => text.replaceAll(CONNECT_WORKER_PATHS.logins, join(folder, "logins"));
  const access = () => ({
    brokers: broker.options(USER).brokers.join(","),
    protocol: "SASL_PLAINTEXT" as const,
    login: "own",
  });
  const reconcile = () => {
    const { config } = buildConnectorSpec("ledger", declared(), { own: access(), home: HOME });
    const connector = {
      name: "ledger",
      state: "running" as const,
      config: JSON.parse(here(JSON.stringify(config))) as typeof config,
    };
    let said = "";
    const out = createReporter(false, { out: { write: (text) => (said += text) }, err: { write: () => undefined } });
    return reconcileConnectors(api, [connector], Date.now() + 120_000, out).then((code) => {
      assert.equal(code, AGENT_EXIT_CODES.ok, said);
    });
  };
  const records = (name: string) => {
    const { brokers, security } = broker.options(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password);
    return readTopic({ brokers, ...(security.sasl ? { sasl: security.sasl } : {}) }, name, "read_committed");
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "history-"));
    const plugins = await pluginFolder();
    [broker, database] = await Promise.all([SecuredBroker.start(), startMariadb()]);
    await database.sql("create database shop; create table shop.orders (id int primary key, amount int)");
    await database.sql("insert into shop.orders values (1, 10)");

    const making = { ...COPIES, logsIn: true, defaultPartitions: 3 };
    const topics = [
      ...connectWorkerTopicSpecs(GROUP, COPIES),
      ...connectorInternalTopics("ledger", declared(), HOME, making),
      testTopic(ROWS),
    ];
    mkdirSync(join(folder, "topics"));
    for (const one of topics) {
      writeFileSync(join(folder, "topics", one.name), renderTopicFile({ ...one, replicationFactor: 1 }));
    }
    const acls = [
      ...connectWorkerAcls(GROUP),
      ...exactlyOnceSourceAcls(GROUP),
      ...connectorAcls("ledger", declared(), HOME),
    ];
    assert.equal((await broker.reconcile([userWithRole(USER, {}, { acls })])).code, AGENT_EXIT_CODES.ok);
    assert.equal(
      (await broker.agent(...agentArgv(reconcileCommand.withInput({ topics: join(folder, "topics") })))).code,
      AGENT_EXIT_CODES.ok,
    );

    mkdirSync(join(folder, "logins/own"), { recursive: true });
    const login = formatJaasConfig("SCRAM-SHA-512", { username: USER, password: testPassword(USER) });
    writeFileSync(join(folder, "logins/own/sasl.jaas.config"), login);
    const [port = 0] = await findFreePorts(1);
    const config = {
      "plugin.path": plugins,
      listeners: `http://127.0.0.1:${port}`,
      "rest.advertised.host.name": "127.0.0.1",
      "rest.advertised.port": String(port),
    };
    const settings = { plugins: {}, registry: false, namespace: HOME.namespace, config };
    const properties = applyConnectWorkerSettings(commonWorkerProperties(GROUP, access(), COPIES), settings);
    writeFileSync(join(folder, "worker.properties"), here(renderProperties(properties)));
    const main = "org.apache.kafka.connect.cli.ConnectDistributed";
    const log = openSync(join(folder, "worker.log"), "w");
    worker = spawn("java", ["-Xmx384m", "-cp", broker.classPath, main, "worker.properties"], {
      cwd: folder,
      stdio: ["ignore", log, log],
    });
    api = new ConnectRestClient(`http://127.0.0.1:${port}`);
  });
  after(async () => {
    worker.kill("SIGKILL");
    await once(worker, "exit");
    await Promise.all([broker.stop(), database.stop()]);
    rmSync(folder, { recursive: true, force: true });
  });

  it("is written by the Connect workers' user, as are heartbeats and rows", async () => {
    await reconcile();
    await pollUntil("the row arrives", 60, async () => (await records(ROWS)).length === 1);
    assert.match((await records(HISTORY)).map(({ value }) => value).join("\n"), /CREATE TABLE `orders`/i);
    await pollUntil("a heartbeat arrives", 60, async () => (await records("__debezium-heartbeat.books")).length > 0);
  });

  it("is read again when the connector resumes", async () => {
    // Stopping the connector stops its task, and the next task starts by reading the schema history.
    await api.change("ledger", "stop");
    await database.sql("insert into shop.orders values (2, 20)");
    await reconcile();
    await pollUntil("the second row arrives", 60, async () => (await records(ROWS)).length === 2);
  });
});
