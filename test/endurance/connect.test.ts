/**
 * Copies a database table through Debezium, a topic and a sink connector into another table. One of the two Connect
 * workers is lost during the copy.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { dirname } from "node:path";
import { text as readText } from "node:stream/consumers";
import type { V1Secret } from "@kubernetes/client-node";
import { CONNECT_PLUGIN_FOLDER } from "../../components/connect/config/plugins.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";
import { type Postgres, startPostgres } from "../support/processes/postgres.ts";

const TOPIC = "shop.public.orders";
const LOGIN = "shop-database";
const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
/** The time within which the tasks of a lost worker must run again. */
const BACK_SECONDS = 60;

describe("Kafka Connect with a database at both ends", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let database: Postgres;
  let plugins: PluginServer;

  const connect = (): SettingsInput => {
    const { host, port, login } = database;
    const common = {
      secrets: { database: LOGIN },
      // Debezium's keys and values have several fields, and the sink needs their types to create its table.
      config: { "key.converter": JSON_CONVERTER, "value.converter": JSON_CONVERTER, "tasks.max": 1 },
    };
    return {
      topics: { items: { [TOPIC]: { partitions: 1 } } },
      connect: {
        enabled: true,
        replicas: 2,
        heap: "256m",
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        config: { "plugin.discovery": "service_load" },
        plugins: {
          debezium: { archives: [plugins.archive("postgres")] },
          jdbc: { archives: [plugins.archive("jdbc")] },
          // Any image is enough to show that a plugin folder is copied.
          image: { image: EMBEDDED_IMAGE_NAMES.node, folder: "/home" },
        },
        connectors: {
          shop: {
            ...common,
            class: "io.debezium.connector.postgresql.PostgresConnector",
            plugin: "debezium",
            writes: [TOPIC],
            config: {
              ...common.config,
              "database.hostname": host,
              "database.port": port,
              "database.user": login.username,
              "database.password": "${database:password}",
              "database.dbname": "shop",
              "table.include.list": "public.orders",
              "topic.prefix": "shop",
              "plugin.name": "pgoutput",
              // The platform derives the heartbeat topic, and the permission to write to it, from this setting.
              "heartbeat.interval.ms": 5_000,
            },
          },
          copy: {
            ...common,
            class: "io.debezium.connector.jdbc.JdbcSinkConnector",
            plugin: "jdbc",
            topics: [TOPIC],
            config: {
              ...common.config,
              "connection.url": `jdbc:postgresql://${host}:${port}/shop`,
              "connection.username": login.username,
              "connection.password": "${database:password}",
              "insert.mode": "upsert",
              "primary.key.mode": "record_key",
              "schema.evolution": "basic",
              "collection.name.format": "copied",
            },
          },
        },
      },
    };
  };
  const insert = (from: number, to: number) =>
    database.sql(`insert into orders select id, id * 10 from generate_series(${from}, ${to}) id`);
  const copied = async () => Number(await database.sql("select count(*) from copied").catch(() => "0"));
  const status = async (connector: string) => {
    const workers = await platform.pods.list("kafka-connect");
    for (const worker of workers) {
      const url = `http://${worker.status?.podIP ?? ""}:8083/connectors/${connector}/status`;
      const answer = await fetch(url, { signal: AbortSignal.timeout(5_000) }).catch(() => undefined);
      if (!answer?.ok) continue;
      const { tasks } = (await answer.json()) as { tasks: { state: string; worker_id: string }[] };
      const [task] = tasks;
      const runs = workers.find(({ status: found }) => task?.worker_id === `${found?.podIP ?? ""}:8083`);
      return { state: task?.state, pod: runs?.metadata?.name };
    }
    return undefined;
  };

  before(async () => {
    plugins = await startPluginServer("postgres", "jdbc");
    database = await startPostgres();
    await database.sql("create table orders (id int primary key, amount int)");
    await insert(1, 100);
    platform = await PlatformUnderTest.open("connect", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      security: { mode: "scram" },
    });
    await platform.up();
    const { namespace } = platform.stack;
    const secret: unknown = { metadata: { name: LOGIN }, stringData: database.login };
    await platform.pods.core.createNamespacedSecret({ namespace, body: secret as V1Secret });
    await platform.up(connect());
  });
  after(async () => {
    await platform.close();
    await database.stop();
    plugins.stop();
  });

  it("R-CON-09 copies existing and new rows from one table to the other", async () => {
    await pollUntil("100 rows are copied", 120, async () => (await copied()) === 100);
    await insert(101, 200);
    await pollUntil("200 rows are copied", 60, async () => (await copied()) === 200);
  });

  it("R-CON-03 loses and duplicates no rows when a worker dies, and resumes its tasks within a minute", async () => {
    const before = await status("shop");
    assert.ok(before?.pod, "the source runs on a worker");
    await insert(201, 1_200);
    const { namespace } = platform.stack;
    await platform.pods.core.deleteNamespacedPod({ name: before.pod, namespace, gracePeriodSeconds: 0 });
    const lost = Date.now();
    await insert(1_201, 2_200);
    await pollUntil("its tasks run at the other worker", 180, async () => {
      const found = await Promise.all(["shop", "copy"].map(status));
      return found.every((one) => one?.state === "RUNNING" && one.pod !== undefined && one.pod !== before.pod);
    });
    const seconds = Math.round((Date.now() - lost) / 1000);
    console.log(`      tasks run again after ${seconds} s`);
    assert.ok(seconds <= BACK_SECONDS, `it took ${seconds} s`);

    await pollUntil("all rows are copied", 180, async () => (await copied()) === 2_200);
    console.log(`      all rows were there after ${Math.round((Date.now() - lost) / 1000)} s`);
    assert.equal(
      await database.sql("select sum(amount) from copied"),
      await database.sql("select sum(amount) from orders"),
    );
    const records = await readTopic(await platform.login("kafka-admin", namespace), TOPIC, "read_committed");
    const ids = records.map(({ key }) => (JSON.parse(key) as { payload: { id: number } }).payload.id);
    assert.deepEqual(
      ids.sort((a, b) => a - b),
      Array.from({ length: 2_200 }, (_, index) => index + 1),
    );
  });

  it("R-CON-05 R-VAL-05 has two workers, with plugins from archives and from an image", async () => {
    const [worker] = await platform.pods.untilReady("kafka-connect", 2);
    const { output } = await platform.pods.exec(worker?.metadata?.name ?? "", ["ls", CONNECT_PLUGIN_FOLDER]);
    assert.deepEqual(output.trim().split(/\s+/), ["debezium", "jdbc", "node"]);
  });

  it("does not expose the database password in its REST API", async () => {
    const [worker] = await platform.pods.list("kafka-connect");
    const answer = await fetch(`http://${worker?.status?.podIP ?? ""}:8083/connectors?expand=info`);
    const text = await answer.text();
    assert.match(text, /"database\.password":"\$\{secret:/);
    assert.ok(!text.includes(database.login.password));
  });

  it("prints no password that a plugin quotes in an error about another setting, but the commands that show it", async () => {
    // Debezium passes this setting to the JDBC driver, and reports the driver's error for `database.hostname`.
    const config = { "database.targetServerType": "${database:password}" };
    const failure = await platform
      .up(deepMergeSettings(connect(), { connect: { connectors: { shop: { config } } } }))
      .then(() => "", String);
    const { log } = await platform.pods.jobLog("kafka-connect");
    for (const output of [failure, log, JSON.stringify(platform.events)])
      assert.ok(!output.includes(database.login.password), output);
    assert.match(failure, /refused: shop: the plugin rejects database\.hostname, but/);

    const commands = failure.split("\n").filter((line) => /^ +(?:kubectl|curl|kill) /.test(line));
    const env = {
      ...process.env,
      PATH: `${dirname(findKubectl(cacheFolder()))}:${process.env["PATH"] ?? ""}`,
      KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig,
    };
    const shell = spawn("sh", ["-c", commands.join("\n")], {
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const shown = await readText(shell.stdout);
    assert.ok(shown.includes(`Invalid targetServerType value: ${database.login.password}`), `${failure}\n${shown}`);
  });
});
