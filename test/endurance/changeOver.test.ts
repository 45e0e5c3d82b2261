/**
 * Moves applications from an external Kafka cluster into a stack, as docs/migrate.md describes. The applications then
 * move back, and fail over to the stack when the external cluster is lost. The first test can run alone:
 * `mocha --timeout 1800000 -g "move in" test/endurance/changeOver.test.ts`.
 */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { V1Secret } from "@kubernetes/client-node";
import { parse } from "yaml";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { readClusterFromBrokers } from "../../cli/import/brokers.ts";
import { generateImportedStackFile } from "../../cli/import/stackFile.ts";
import { mirrorTargetAcls } from "../../components/mirrorMaker/connectors.ts";
import { allowAcls } from "../../kafka/access/acl.ts";
import { cacheFolder } from "../../local/cache.ts";
import { EMBEDDED_NETWORK, embeddedClusterPaths } from "../../local/layout.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { checkDelivery } from "../support/clients/deliveryCheck.ts";
import {
  type FailoverClientTarget,
  type FailoverConsumer,
  type FailoverProducer,
  findDeliveryErrors,
  startFailoverConsumer,
  startFailoverProducer,
} from "../support/clients/failoverClients.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type KafkaTestClient, readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type PlainKafka, startPlainKafka } from "../support/processes/plainKafka.ts";
import { recordEvent } from "../support/reporting/reliability.ts";

const PARTITIONS = 3;
/** Each application writes to a separate topic, and switches over independently. */
const TOPICS = ["orders", "payments"] as const;
/**
 * The topic that each group reads, and its pause between two records. One group is far behind when it switches over.
 */
const GROUPS = {
  billing: { topic: "orders", restMs: 0 },
  search: { topic: "orders", restMs: 40 },
  ledger: { topic: "payments", restMs: 0 },
} as const;
const LOGIN = "old-login";

describe("applications that switch between an existing Kafka cluster and a stack", function () {
  this.timeout(900_000);
  const folder = mkdtempSync(join(tmpdir(), "moving-in-"));
  let old: PlainKafka;
  let here: PlatformUnderTest;
  const writers = {} as Record<(typeof TOPICS)[number], FailoverProducer>;
  const writes = {} as Record<(typeof TOPICS)[number], FailoverClientTarget>;
  const reads = {} as Record<(typeof TOPICS)[number], FailoverClientTarget>;
  const readers: Record<string, FailoverConsumer> = {};
  let shop: KafkaTestClient;

  /** Runs a `dr` command, and returns its exit code and its output. */
  const dr = async (args: readonly string[], heard: (line: string) => void = () => undefined) => {
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    const place = ["--namespace", here.stack.namespace, "--kubeconfig", kubeconfig];
    const child = spawn(process.execPath, ["deploy/command.mjs", "dr", ...args, ...place], {
      stdio: ["ignore", "pipe", "pipe"],
    });
    const lines: string[] = [];
    console.log(`        dr ${args.join(" ")}`);
    for (const stream of [child.stdout, child.stderr])
      createInterface({ input: stream }).on("line", (line) => {
        console.log(`          ${line}`);
        lines.push(line);
        heard(line);
      });
    await once(child, "close");
    return { code: child.exitCode, lines: lines.join("\n") };
  };
  /** Points applications at a cluster as soon as the command reports that they can continue there. */
  const move = (client: KafkaTestClient, topics: readonly (typeof TOPICS)[number][]) => (line: string) => {
    if (/Producers can continue|^producers and/.test(line)) for (const topic of topics) writes[topic].at = client;
    if (/consumer groups? can continue/.test(line)) for (const topic of topics) reads[topic].at = client;
  };
  /** Compares a cluster's topics with all acknowledged records, and returns the lost, duplicated and reordered ones. */
  const judged = async (client: KafkaTestClient, event?: EventName) => {
    const found = { acknowledged: 0, lost: [] as string[], duplicates: [] as string[], outOfOrder: [] as string[] };
    let longestGapMs = 0;
    for (const topic of TOPICS) {
      longestGapMs = Math.max(longestGapMs, writers[topic].pauseMs());
      const sent = writers[topic].sent();
      const { lost, duplicates, outOfOrder } = checkDelivery(sent, await readTopic(client, topic));
      found.acknowledged += sent.length;
      found.lost.push(...lost);
      found.duplicates.push(...duplicates);
      found.outOfOrder.push(...outOfOrder);
    }
    console.log(`        longest pause ${longestGapMs} ms`);
    if (event !== undefined) recordEvent(event, { ...found, longestGapMs });
    return { lost: found.lost, duplicates: found.duplicates, outOfOrder: found.outOfOrder };
  };
  const CLEAN = { lost: [], duplicates: [], outOfOrder: [] };
  /** Waits until the groups have caught up, and returns how many records each group missed or received twice. */
  const groupsSaw = async () => {
    for (const reader of Object.values(readers)) Object.assign(reader, { restMs: 0, commitEvery: 100 });
    const goals = Object.fromEntries(
      TOPICS.map((topic) => [topic, writers[topic].acknowledged.map((own) => own.at(-1) ?? -1)]),
    );
    await pollUntil("groups have read all", 120, () =>
      Promise.resolve(
        Object.entries(GROUPS).every(([group, { topic }]) =>
          readers[group]?.seen.every((own, partition) => own.includes(goals[topic]?.[partition] ?? -1)),
        ),
      ),
    );
    for (const reader of Object.values(readers)) reader.commitEvery = 1;
    const found = Object.entries(readers).map(([group, { seen }]) => {
      const wrong = seen.map(findDeliveryErrors);
      return [group, wrong.flatMap(({ missed }) => missed).length, wrong.flatMap(({ twice }) => twice).length] as const;
    });
    console.log(`        group, missed, twice: ${found.map((one) => one.join(" ")).join("; ")}`);
    return found;
  };

  before(async () => {
    const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    old = await startPlainKafka(libs, EMBEDDED_NETWORK.node);
    await withAdmin(old.login("root"), (admin) =>
      admin.createTopics({ topics: [...TOPICS], partitions: PARTITIONS, replicas: 1 }),
    );
    const topics = TOPICS.flatMap((topic) => allowAcls(["Read", "Write"], "topic", topic));
    await old.allow("shop", [...topics, ...allowAcls(["Read"], "group", "*")]);
    await old.allow("mirror", [...mirrorTargetAcls(), ...allowAcls(["Alter"], "cluster", "kafka-cluster")]);
    for (const topic of TOPICS) {
      writes[topic] = { at: old.login("shop") };
      reads[topic] = { at: old.login("shop") };
      writers[topic] = startFailoverProducer(writes[topic], topic, PARTITIONS);
    }
    for (const [group, { topic, restMs }] of Object.entries(GROUPS))
      readers[group] = startFailoverConsumer(reads[topic], { topic, partitions: PARTITIONS, group, restMs });

    const file = join(folder, "client.properties");
    const login = ["security.protocol=SASL_PLAINTEXT", "sasl.mechanism=SCRAM-SHA-512"];
    writeFileSync(file, [...login, `sasl.jaas.config=${old.jaas("root")}`, ""].join("\n"));
    const { text } = generateImportedStackFile(await readClusterFromBrokers(old.brokers.addresses, file));
    const { config } = parse(text) as { config: Record<string, object> };
    here = await PlatformUnderTest.open("moving-in", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      verify: { enabled: false },
      security: { mode: "scram" },
      topics: config["kafka-platform:topics"] ?? {},
      users: config["kafka-platform:users"] ?? {},
      mirrorMaker: {
        enabled: true,
        alias: "here",
        replicas: 1,
        heap: "256m",
        tasks: 1,
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        clusters: {
          old: {
            brokers: old.brokers.addresses.join(","),
            protocol: "SASL_PLAINTEXT",
            secret: LOGIN,
            direction: "from",
            names: "same",
            replicationFactor: 1,
          },
        },
      },
    });
    const up = here.up();
    // The MirrorMaker workers wait for this Secret.
    const { namespace } = here.stack;
    const secret: unknown = { metadata: { name: LOGIN }, stringData: { "sasl.jaas.config": old.jaas("mirror") } };
    await Promise.all([
      up,
      pollUntil("a Secret for the copy", 300, async () => {
        await here.pods.core.createNamespacedSecret({ namespace, body: secret as V1Secret });
        return true;
      }),
    ]);
    shop = await here.login("kafka-client-shop");
    await pollUntil("the copy is whole", 120, async () => {
      const { code } = await dr(["status"]);
      return code === 0;
    });
  });
  after(async () => {
    for (const writer of Object.values(writers)) await writer.stop();
    for (const reader of Object.values(readers)) await reader.stop();
    await here.close();
    await old.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("R-DR-02 switch over one topic at a time, and no consumer group misses a record", async () => {
    const { lines: compared } = await dr(["rehearse"]);
    assert.match(compared, /equal: \d+ records of 6 partitions/);
    const { lines: first } = await dr(["switch", "--topics", "payments", "--yes"], move(shop, ["payments"]));
    assert.match(first, /still written to at old, and still replicated: orders/);
    await writers.payments.more(50);
    const { lines: rest } = await dr(["switch", "--yes"], move(shop, ["orders"]));
    assert.match(rest, /0 records lost/);
    await writers.orders.more(50);
    assert.deepEqual(await judged(shop, "Applications switch over from another Kafka cluster"), CLEAN);
    for (const [group, missed, twice] of await groupsSaw()) {
      assert.equal(missed, 0, `${group} missed records`);
      // A record is delivered again if the commit of its offset was rejected.
      assert.ok(twice <= PARTITIONS, `${group} got ${twice} records twice`);
    }
  });

  it("R-DR-02 fail back with the records written since the switchover, and replication resumes", async () => {
    const { code } = await dr(["back", "--yes"], move(old.login("shop"), TOPICS));
    assert.equal(code, 0);
    for (const writer of Object.values(writers)) await writer.more(50);
    assert.deepEqual(await judged(old.login("shop"), "Applications fail back to their original cluster"), CLEAN);
    for (const [group, missed] of await groupsSaw()) assert.equal(missed, 0, `${group} missed records`);
    await pollUntil("the copy is whole again", 120, async () => (await dr(["status"])).code === 0);
    assert.deepEqual(await judged(shop), CLEAN);
  });

  it("R-DR-05 fail over after a kill -9 of the old cluster, and the command prints the first missing offsets", async () => {
    const [worker] = await here.pods.list("kafka-mirror-maker");
    const copying = await here.pods.mainProcess(worker?.metadata?.name ?? "");
    process.kill(copying, "SIGSTOP");
    for (const writer of Object.values(writers)) await writer.more(20);
    const [server] = old.brokers.processes;
    const ended = server && once(server, "exit");
    server?.kill("SIGKILL");
    await ended;
    process.kill(copying, "SIGCONT");
    const { code, lines } = await dr(["switch", "--source-lost", "--yes"], move(shop, TOPICS));
    assert.equal(code, 0);
    for (const writer of Object.values(writers)) await writer.more(50);

    await old.brokers.start(0);
    for (const topic of TOPICS) {
      const [, list = ""] = new RegExp(`${topic} .*first missing offset of each partition: (.*)`).exec(lines) ?? [];
      const from = list.split(", ").map(Number);
      const [there, own] = [await readTopic(old.login("root"), topic), await readTopic(shop, topic)];
      const copied = new Set(own.map(({ key, value }) => `${key}=${value}`));
      const missing = there.filter(({ key, value }) => !copied.has(`${key}=${value}`));
      assert.ok(missing.length > 0);
      assert.deepEqual(
        missing,
        there.filter(({ partition, offset }) => offset >= (from[partition] ?? 0)),
      );
    }
  });
});
