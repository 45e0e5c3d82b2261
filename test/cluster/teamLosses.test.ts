/** Which records the teams' request server deletes. The broker is real and runs on loopback, and the ConfigMaps are in memory. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { TeamRequestServer } from "../../components/teams/job/serve.ts";
import { readActualTopics } from "../../components/topics/job/observe.ts";
import { TransientError } from "../../kafka/client/retry.ts";
import { setTopicConfig, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { namespacesInMemory, singleBrokerPlatform } from "../support/fakes/manyTeams.ts";
import { type PlainKafka, startPlainKafka } from "../support/processes/plainKafka.ts";

const DAY = 86_400_000;
/** A broker learns of a change shortly after the controller has acknowledged it. */
const PROPAGATION_MS = 250;

describe("the records of topics that teams request, on a real broker", function () {
  this.timeout(180_000);
  let folder: string;
  let kafka: PlainKafka;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "team-losses-"));
    kafka = await startPlainKafka(join(await ensureKafkaHome(folder, console.log), "libs"));
  });
  after(async () => {
    await kafka.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  function setUp(team: string) {
    const platform = { ...singleBrokerPlatform([team]) };
    const world = namespacesInMemory(platform);
    const topic = `${team}.orders`;
    const read = async (name = topic) => {
      await sleep(PROPAGATION_MS);
      return (await readActualTopics(kafka.cluster, new Set([name]), [])).topics.get(name);
    };
    /** Returns the answer. Each request gets a new server, which knows only what the previous server has stored. */
    const request = async (entry: string, otherTopics = "") => {
      await sleep(PROPAGATION_MS);
      world.ask(team, "all", `topics:\n  ${topic}: { ${entry} }\n  ${otherTopics}`);
      const options = { key: () => "key", objects: world.api, clusterId: undefined, interval: 0, say: () => undefined };
      const server = new TeamRequestServer({ ...options, platform: () => platform });
      await server.round(kafka.cluster, { brokers: [], security: { protocol: "SASL_PLAINTEXT" } });
      return (world.data("configmaps", "kafka-answer", team)["all"] ?? "").replace(/^text \w+: /, "");
    };
    return {
      platform,
      world,
      read,
      request,
      days: async () => Number((await read())?.config["retention.ms"]) / DAY,
      setDays: (days: number) => setTopicConfig(kafka.login("root"), topic, "retention.ms", String(days * DAY)),
      create: () =>
        withAdmin(kafka.login("root"), (admin) => admin.createTopics({ topics: [topic], partitions: 1, replicas: 1 })),
      remove: () => withAdmin(kafka.login("root"), (admin) => admin.deleteTopics({ topics: [topic] })),
    };
  }

  it("keeps a retention that was raised by hand, until the team follows the advice in the answer", async () => {
    const { request, read, days, setDays } = setUp("raised");
    await request("retention: 7d");
    await setDays(30);
    await request("retention: 7d, compression: zstd");
    assert.deepEqual([await days(), (await read())?.config["compression.type"]], [30, "zstd"]);
    const answer = await request("retention: 3d");
    assert.match(answer, /^1 done\nwarning .*set retention: 30d, wait for the answer, and then set retention: 3d\./);
    assert.equal(await days(), 30);
    assert.equal(await request("retention: 30d"), "1 done\n");
    assert.deepEqual([await request("retention: 3d"), await days()], ["1 done\n", 3]);
  });

  it("applies lower defaults only to new topics", async () => {
    const { platform, request, read } = setUp("defaults");
    const limits = async (name?: string) => {
      const { config = {} } = (await read(name)) ?? {};
      return [config["retention.ms"], config["retention.bytes"]].map(Number);
    };
    await request("");
    platform.defaults = { ...platform.defaults, retention: DAY / 2, retentionBytes: "2Gi" };
    const answer = await request("compression: zstd", "defaults.new: {}");
    assert.deepEqual(await limits(), [DAY, -1]);
    assert.deepEqual(await limits("defaults.new"), [DAY / 2, 2 ** 31]);
    assert.match(answer, /set retentionBytes: unlimited, wait for the answer, and then set retentionBytes: 2Gi\./);
    await request("retentionBytes: unlimited");
    await request("retentionBytes: 2Gi");
    assert.deepEqual(await limits(), [DAY, 2 ** 31]);
  });

  it("lowers a retention once, even if the edit is retried because its answer could not be written", async () => {
    const { world, request, days, setDays } = setUp("once");
    await request("retention: 7d");
    const patch = world.api.patch.bind(world.api);
    world.api.patch = (kind, name, ...rest) =>
      name === "kafka-answer" ? Promise.reject(new TransientError("unavailable")) : patch(kind, name, ...rest);
    await request("retention: 3d");
    assert.equal(await days(), 3);
    await setDays(7);
    world.api.patch = patch;
    await request("retention: 3d", "once.new: {}");
    assert.equal(await days(), 7);
  });

  it("deletes only the topic that the team marked as absent", async () => {
    const { platform, request, read, create, remove } = setUp("absent");
    await request("");
    assert.deepEqual([await request("state: absent"), await read()], ["1 done\n", undefined]);
    await create();
    await request("state: absent", "[not YAML");
    assert.match(await request("state: absent", "absent.new: {}"), /^1 done, 1 refused\n.*created after you set/);
    assert.ok(await read());

    await request("");
    platform.grace = DAY;
    assert.match(await request("state: absent"), /will be deleted/);
    await remove();
    await create();
    platform.grace = 0;
    assert.match(await request("state: absent"), /^1 refused/);
    assert.ok(await read(), "a topic that replaced the marked topic during the grace period");
    await request("");
    assert.deepEqual([await request("state: absent"), await read()], ["1 done\n", undefined]);
  });

  it("does not repeat a deletion that an earlier release has made", async () => {
    const { world, request, read, create } = setUp("released");
    const spec = { name: "released.orders", partitions: 1, config: {}, state: "absent" };
    const topics = { [spec.name]: { item: { state: "absent" }, by: "released/all", spec, absent: 1 } };
    const catalogue = JSON.stringify({ memory: { topics, users: {} } });
    await world.api.patch("configmaps", "kafka-catalogue-released", { "released.json": catalogue });
    await create();
    assert.match(await request("state: absent"), /^1 refused/);
    assert.ok(await read());
  });

  it("applies an edit while another topic is refused, and repeats the refusal in a periodic check", async () => {
    const { request, read, days } = setUp("refused");
    await request("retention: 7d", "refused.state: { cleanupPolicy: compact }");
    for (const pass of ["the edit", "the periodic check"])
      assert.match(
        await request("retention: 3d", "refused.state: {}"),
        /^1 done, 1 refused\n.*topic-loses-records/,
        pass,
      );
    assert.deepEqual([await days(), (await read("refused.state"))?.config["cleanup.policy"]], [3, "compact"]);
  });
});
