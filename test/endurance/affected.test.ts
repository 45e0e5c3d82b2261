/**
 * Tests which clients a change affects, with a real Kafka 3.9 broker on loopback and real clients of versions 0.10.2
 * and 1.1.
 */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer } from "@platformatic/kafka";
import { findFreePorts, type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { extractKafkaFromImage } from "../../bench/tools.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { nodeLoggingConfig } from "../../components/shared/logging.ts";
import { findRiskyChanges, type TopicChange } from "../../deploy/affected/changes.ts";
import { findAffectedGroups } from "../../deploy/affected/groups.ts";
import { createOwnerLookup } from "../../deploy/affected/owners.ts";
import { parseOldRequestCounts } from "../../deploy/affected/requestCounters.ts";
import { describeOldClients, parseOldRequests } from "../../deploy/affected/requestLog.ts";
import { logOldRequests, readRequestLogLevel } from "../../deploy/affected/requestLogger.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { commitConsumerGroupOffsets } from "../../kafka/client/groupOffsets.ts";
import { metricsReporterProperties } from "../../kafka/metrics.ts";
import { downloadMavenJars } from "../../local/build/maven.ts";
import { startGroupReader } from "../support/clients/groupReader.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { projectPath } from "../support/paths.ts";
import { uncheckedSettings } from "../support/settings/changes.ts";

const VERSION = "3.9.2";
const HOUR_MS = 3_600_000;

describe("who is affected, on a Kafka 3.9 broker", function () {
  this.timeout(300_000);
  let folder: string;
  let brokers: LocalBrokers | undefined;
  let addresses: readonly string[];
  let client: KafkaClusterClient;
  let metricsUrl: string;

  const createTopic = (topic: string, configs: { name: string; value: string }[] = []) =>
    withAdmin({ brokers: addresses }, (admin) =>
      admin.createTopics({ topics: [topic], partitions: 1, replicas: 1, configs }),
    );

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "affected-"));
    const home = await extractKafkaFromImage(join(folder, "kafka"), VERSION, console.log);
    const [port] = await findFreePorts(1);
    metricsUrl = `http://127.0.0.1:${port}/metrics`;
    // The broker has the platform's logging and metrics, because the lookup depends on their format.
    writeFileSync(join(folder, "log4j.properties"), nodeLoggingConfig({ version: VERSION, logVolume: false }).text);
    const { entries } = metricsReporterProperties(uncheckedSettings({ monitoring: { enabled: true } }));
    brokers = await startLocalBrokers({
      folder: join(folder, "brokers"),
      libs: [folder, projectPath("components/monitoring/reporter/reporter.jar"), join(home, "libs")].join(delimiter),
      heap: "256m",
      properties: {
        ...Object.fromEntries(entries),
        "prometheus.metrics.reporter.listener": `http://127.0.0.1:${port}`,
      },
    });
    addresses = brokers.addresses;
    client = createKafkaClusterClient({ brokers: addresses, security: { protocol: "PLAINTEXT" } });
  });
  after(async () => {
    if (brokers) await client.close();
    await brokers?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  describe("consumer groups", () => {
    const BASE: SettingsInput = { preset: "none", teams: { items: { billing: { contact: "#billing" } } } };
    const orders = (topic: object = {}): SettingsInput => ({
      topics: { items: { orders: { partitions: 1, retention: "7d", ...topic } } },
    });

    /** Returns a line for each group that the change from the topic's first settings affects. */
    async function affectedBy(change: SettingsInput): Promise<string[]> {
      const [running, planned] = [
        uncheckedSettings({ ...BASE, ...orders() }),
        uncheckedSettings({ ...BASE, ...change }),
      ];
      const changes = findRiskyChanges([running], planned) as TopicChange[];
      assert.equal(changes.length, 1);
      const ownerOf = createOwnerLookup(running, planned);
      const [found] = (await findAffectedGroups(client, changes, { running, planned, ownerOf })).found.values();
      assert.equal(found?.isComplete, true);
      return found.clients.map(({ name, effect, contact }) => `${name}: ${effect}${contact ? `, ${contact}` : ""}`);
    }

    before(async () => {
      const topics = ["orders", "inherits", "overrides"];
      await Promise.all([createTopic("orders"), createTopic("inherits"), createTopic("quiet")]);
      await createTopic("overrides", [{ name: "retention.ms", value: String(72 * HOUR_MS) }]);
      // Each topic gets 60 records that are two days old, and then 40 new ones.
      const producer = new Producer({ clientId: "test", bootstrapBrokers: [...addresses] });
      const messages = topics.flatMap((topic) =>
        Array.from({ length: 100 }, (_, index) => ({
          topic,
          value: Buffer.alloc(10_000),
          timestamp: BigInt(Date.now() - (index < 60 ? 48 * HOUR_MS : 0)),
        })),
      );
      for (const message of messages) await producer.send({ messages: [message] });
      await producer.close();
      const commit = (name: string, topic: string, offset: number) =>
        pollUntil(`a commit of ${name}`, 60, () =>
          commitConsumerGroupOffsets(client, { name, offsets: { [topic]: { 0: { offset } } } }).then(
            (rejected) => rejected.length === 0,
            () => false,
          ),
        );
      await commit("billing.slow", "orders", 25);
      await commit("fast", "orders", 90);
      for (const topic of ["inherits", "overrides"]) await commit("legacy", topic, 50);
    });

    it("lists the groups of a deleted topic, with their unread records and contact", async () => {
      assert.deepEqual(await affectedBy(orders({ state: "absent" })), [
        "billing.slow: no active members, 75 unread records, #billing",
        "fast: no active members, 10 unread records",
      ]);
    });

    it("lists a group that has a member on the topic but has never committed", async () => {
      const reader = startGroupReader({ brokers: addresses }, "quiet", "listener", 600_000);
      const change = { topics: { items: { ...orders().topics?.items, quiet: { state: "absent" } } } } as const;
      try {
        await pollUntil("the group to be listed", 60, async () => (await affectedBy(change)).length > 0);
        assert.deepEqual(await affectedBy(change), ["listener: 1 active member"]);
      } finally {
        await reader.stop();
      }
    });

    it("lists nobody if the topic has too few partitions to be recreated", async () => {
      assert.deepEqual(await affectedBy(orders({ recreate: true })), []);
    });

    it("counts the unread records that are older than a lower retention", async () => {
      assert.deepEqual(await affectedBy(orders({ retention: "1d" })), [
        "billing.slow: no active members, loses up to 35 unread records, #billing",
      ]);
      assert.deepEqual(await affectedBy(orders({ retention: "3d" })), []);
    });

    it("counts every unread record if all records are older than the retention", async () => {
      await sleep(1_100);
      assert.deepEqual(await affectedBy(orders({ retention: "1s" })), [
        "billing.slow: no active members, loses up to 75 unread records, #billing",
        "fast: no active members, loses up to 10 unread records",
      ]);
    });

    it("estimates the unread records beyond a lower size limit", async () => {
      assert.deepEqual(await affectedBy(orders({ retentionBytes: "500Ki" })), [
        "billing.slow: no active members, loses about 24 unread records, #billing",
      ]);
    });

    it("applies a lower default retention only to the undeclared topics that inherit it", async () => {
      assert.deepEqual(await affectedBy({ ...orders(), kafka: { retention: "1d" } }), [
        "legacy: no active members, loses up to 10 unread records of inherits",
      ]);
    });
  });

  describe("old clients", () => {
    const javaClients: ChildProcess[] = [];
    const oldRequests = async (): Promise<string[]> =>
      parseOldRequestCounts(await (await fetch(metricsUrl)).text())
        .map(([request]) => request)
        .sort();
    const logged = () => parseOldRequests(readFileSync(join(folder, "brokers/0/log"), "utf8"));
    const level = async (): Promise<string> => {
      const [broker] = (await client.call("any", "Metadata", [], false, false)).brokers;
      return readRequestLogLevel(client, broker ?? assert.fail("no broker"));
    };

    async function startJavaClient(version: string): Promise<void> {
      const jars = join(folder, version);
      await downloadMavenJars([["org.apache.kafka", "kafka-clients", version]], jars, join(folder, "maven.log"));
      const args = [projectPath("test/support/java/OldClient.java"), addresses.join(), "invoices", `java-${version}`];
      const child = spawn("java", ["-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", join(jars, "*"), ...args], {
        stdio: ["ignore", "pipe", "ignore"],
      });
      javaClients.push(child);
      await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
      assert.equal(child.exitCode, null, `the client of ${version} has exited`);
    }

    before(() => createTopic("invoices"));
    after(() => {
      for (const child of javaClients) child.kill();
    });

    it("counts the requests of a 0.10.2 client, and none of a 1.1 client", async () => {
      await startJavaClient("1.1.1");
      assert.deepEqual(await oldRequests(), []);
      await startJavaClient("0.10.2.2");
      assert.deepEqual(await oldRequests(), ["Fetch v3", "Produce v2"]);
    });

    it("identifies the old client alone, and switches the request log off again", async () => {
      assert.deepEqual(logged(), []);
      assert.deepEqual(await logOldRequests(client, 2_000), []);
      assert.equal(await level(), "WARN");
      const nobody = () => ({ team: null, contact: null });
      assert.deepEqual(
        describeOldClients(logged(), () => undefined, nobody).map(({ name, effect }) => `${name}: ${effect}`),
        ['127.0.0.1: client id "java-0.10.2.2", sent Fetch v3, Produce v2 for invoices'],
      );
    });

    it("switches the log off when it is interrupted", async () => {
      const stop = new AbortController();
      const watch = logOldRequests(client, 600_000, stop.signal);
      await pollUntil("the log to be on", 30, async () => (await level()) === "INFO");
      stop.abort();
      assert.deepEqual([await watch, await level()], [[], "WARN"]);
    });

    it("leaves the log off after two overlapping runs, and the longer run reports its gap", async () => {
      const [first, second] = [new AbortController(), new AbortController()];
      const shorter = logOldRequests(client, 600_000, first.signal);
      await pollUntil("the log to be on", 30, async () => (await level()) === "INFO");
      const longer = logOldRequests(client, 600_000, second.signal);
      await sleep(1_000);
      first.abort();
      await shorter;
      second.abort();
      assert.match((await longer).join(), /^Broker 0 stopped logging early/);
      assert.equal(await level(), "WARN");
    });
  });
});
