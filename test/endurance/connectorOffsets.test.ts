/**
 * Runs Debezium with two tables, a router and heartbeats under ACLs, and two sinks with their own client settings. Then it
 * stops connectors and changes their offsets, as docs/connect.md describes.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { V1Secret } from "@kubernetes/client-node";
import { CONNECT_APP } from "../../components/connect/connectors.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runCommandInProcess } from "../support/processes/inProcessCommand.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";
import { type Postgres, startPostgres } from "../support/processes/postgres.ts";

const LOGIN = "shop-database";
const [ORDERS, REFUNDS] = ["eu.shop.public.orders", "eu.shop.public.refunds"];
const GROUP = "orders-archive";

const stopped = (...names: string[]): SettingsInput => ({
  connect: { connectors: Object.fromEntries(names.map((name) => [name, { state: "stopped" }])) },
});
const fileSink = (name: string, config: Record<string, string>) => ({
  class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
  plugin: "file",
  config: {
    file: `/tmp/${name}.txt`,
    "value.converter": "org.apache.kafka.connect.storage.StringConverter",
    ...config,
  },
});

describe("connectors with routers, their own clients and changed offsets", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let database: Postgres;
  let plugins: PluginServer;
  let folder: string;

  const worker = async () => (await platform.pods.untilReady(CONNECT_APP, 1))[0];
  const untilLines = (sink: string, count: number) =>
    pollUntil(`${sink} has written ${count} lines`, 90, async () => {
      const { output } = await platform.pods.exec((await worker())?.metadata?.name ?? "", ["cat", `/tmp/${sink}.txt`]);
      return output.trim().split("\n").length === count;
    });
  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const records = async (topic: string) => readTopic(await admin(), topic, "read_committed");
  const command = (name: string, ...args: string[]) =>
    runCommandInProcess("connector", [
      name,
      platform.stack.configFile,
      ...args,
      "--kubeconfig",
      embeddedClusterPaths(cacheFolder()).kubeconfig,
    ]);
  const succeed = async (name: string, ...args: string[]) => {
    const { status, stdout, stderr } = await command(name, ...args);
    assert.equal(status, 0, stdout + stderr);
    return stdout;
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "offsets-"));
    plugins = await startPluginServer("postgres", "file");
    database = await startPostgres();
    await database.sql("create table orders (id int primary key); insert into orders select generate_series(1, 5)");
    await database.sql("create table refunds (id int primary key); insert into refunds select generate_series(1, 2)");
    platform = await PlatformUnderTest.open("connector-offsets", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1, storage: { data: "7Gi" } },
      security: { mode: "scram" },
      verify: { enabled: false },
      users: { items: { reader: { roles: [{ role: "consumer", topics: [ORDERS] }] } } },
      topics: { items: { [ORDERS]: { partitions: 1 }, [REFUNDS]: { partitions: 1 } } },
    });
    await platform.up();
    const secret: unknown = { metadata: { name: LOGIN }, stringData: database.login };
    await platform.pods.core.createNamespacedSecret({ namespace: platform.stack.namespace, body: secret as V1Secret });
    platform.keep({
      connect: {
        enabled: true,
        replicas: 1,
        heap: "256m",
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        config: { "plugin.discovery": "service_load" },
        plugins: {
          debezium: { archives: [plugins.archive("postgres")] },
          file: { archives: [plugins.archive("file")] },
        },
        connectors: {
          shop: {
            class: "io.debezium.connector.postgresql.PostgresConnector",
            plugin: "debezium",
            writes: [ORDERS, REFUNDS],
            secrets: { database: LOGIN },
            config: {
              "database.hostname": database.host,
              "database.port": database.port,
              "database.user": "${database:username}",
              "database.password": "${database:password}",
              "database.dbname": "shop",
              "plugin.name": "pgoutput",
              "topic.prefix": "shop",
              "table.include.list": "public.orders,public.refunds",
              "heartbeat.interval.ms": 2_000,
              "key.converter": "org.apache.kafka.connect.json.JsonConverter",
              "producer.override.max.request.size": 2_000_000,
              // The router also renames the heartbeat topic.
              transforms: "region",
              "transforms.region.type": "org.apache.kafka.connect.transforms.RegexRouter",
              "transforms.region.regex": "(.*)",
              "transforms.region.replacement": "eu.$1",
            },
          },
          archive: { ...fileSink("archive", { "consumer.override.group.id": GROUP }), topics: [ORDERS] },
          audit: fileSink("audit", {
            "topics.regex": String.raw`eu\.shop\..*`,
            "consumer.override.group.protocol": "consumer",
          }),
        },
      },
    });
    await platform.up();
  });
  after(async () => {
    await platform.close();
    await database.stop();
    plugins.stop();
    rmSync(folder, { recursive: true });
  });

  it("write both tables and the heartbeats, from a stack file without a warning", async () => {
    const { stdout } = await runCommandInProcess("check", [platform.stack.configFile]);
    assert.match(stdout, /^The settings are valid\.\n/);
    await pollUntil(
      "both tables arrive",
      90,
      async () => (await records(ORDERS)).length + (await records(REFUNDS)).length === 7,
    );
    await pollUntil("a heartbeat arrives", 60, async () => (await records("eu.__debezium-heartbeat.shop")).length > 0);
  });

  it("read a pattern of topics with group.protocol=consumer", async () => {
    await untilLines("audit", 7);
    const groups = await withAdmin(await admin(), (client) => client.listGroups({ types: ["classic", "consumer"] }));
    assert.deepEqual(
      ["connect-audit", GROUP].map((group) => groups.get(group)?.groupType?.toLowerCase()),
      ["consumer", "classic"],
    );
  });

  it("cannot override their brokers through the REST API", async () => {
    const { class: className, config } = fileSink("other", {
      topics: ORDERS,
      "consumer.override.bootstrap.servers": "127.0.0.1:1",
    });
    const response = await fetch(`http://${(await worker())?.status?.podIP ?? ""}:8083/connectors/other/config`, {
      method: "PUT",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ "connector.class": className, ...config }),
    });
    assert.match(await response.text(), /'Allowlist' policy does not allow 'bootstrap\.servers'/);
  });

  it("keep their offsets while they run", async () => {
    await untilLines("archive", 5);
    const { status, stderr } = await command("reset", "archive", "--to", "earliest", "--yes");
    assert.equal(status, 3);
    assert.match(stderr, /state RUNNING.*state: stopped/);
  });

  it("read the records again after a sink is stopped and reset", async () => {
    await platform.up(stopped("archive"));
    assert.match(await succeed("offsets", "archive"), new RegExp(`^${ORDERS} +0 +[5-9]$`, "m"));
    const plan = await succeed("reset", "archive", "--to", "earliest", "--yes");
    assert.match(plan, new RegExp(`Group ${GROUP} will read up to [5-9] records twice[^]*The offsets are changed`));
    await platform.up();
    await untilLines("archive", 10);
  });

  it("take a new snapshot after a source is reset, and accept saved offsets from a file", async () => {
    await platform.up(stopped("shop"));
    const saved = await succeed("offsets", "shop", "--json");
    assert.match(saved, /"lsn": \d+/);
    await succeed("reset", "shop", "--to", "earliest", "--yes");
    writeFileSync(join(folder, "offsets.json"), saved);
    assert.match(await succeed("reset", "shop", "--file", join(folder, "offsets.json"), "--yes"), /has no offset/);
    assert.deepEqual(JSON.parse(await succeed("offsets", "shop", "--json")), JSON.parse(saved));
    await succeed("reset", "shop", "--to", "earliest", "--yes");
    await platform.up();
    await pollUntil("the orders arrive again", 90, async () => (await records(ORDERS)).length === 10);
  });
});
