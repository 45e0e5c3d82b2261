/** What Prometheus gets on real pods: from a broker, a controller and the exporter, and what a change of it does. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { SettingsInput } from "../../components/schema.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const [NODES, EXPORTER] = [7071, 9308];
/** The embedded cluster has no Prometheus Operator. */
const monitored = (nodes: { include?: string[] } = {}): SettingsInput => ({
  monitoring: { enabled: true, operator: false, nodes },
});

describe("monitoring of a broker and a controller where everybody logs in", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("metrics", {
      ...SELFMONITOR_STAGING,
      environment: "dev",
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated" },
      security: { mode: "scram" },
    });
    await platform.up(monitored());
  });
  after(() => platform.close());

  /** Names of the series that the one pod of an app tells, with the lines that have them. */
  const scrape = async (app: string, port = NODES): Promise<Map<string, string[]>> => {
    const [pod] = await platform.pods.list(app);
    const answer = await fetch(`http://${pod?.status?.podIP ?? ""}:${port}/metrics`);
    assert.equal(answer.status, 200);
    const lines = (await answer.text()).split("\n").filter((line) => line !== "" && !line.startsWith("#"));
    const told = new Map<string, string[]>();
    for (const line of lines) {
      const [name = ""] = /^\w+/.exec(line) ?? [];
      told.set(name, [...(told.get(name) ?? []), line]);
    }
    return told;
  };
  const assertTold = (told: ReadonlyMap<string, unknown>, names: readonly string[]) => {
    assert.deepEqual(
      names.filter((name) => !told.has(name)),
      [],
    );
  };
  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  it("R-BRK-24 R-MON-01 R-MON-09 R-MON-10 a broker tells what is asked of it, in less than two thousand series", async () => {
    const told = await scrape("kafka");
    assertTold(told, [
      "kafka_server_replicamanager_underreplicatedpartitions",
      "kafka_server_replicamanager_isrshrinkspersec_total",
      "kafka_server_brokertopicmetrics_messagesinpersec_total",
      "kafka_server_brokertopicmetrics_bytesinpersec_total",
      "kafka_network_requestmetrics_totaltimems",
      "kafka_network_requestmetrics_localtimems",
      "kafka_network_requestchannel_requestqueuesize",
      "kafka_log_logmanager_offlinelogdirectorycount",
      "jvm_memory_used_bytes",
      "jvm_gc_collection_seconds_sum",
    ]);
    const series = [...told.values()].flat().length;
    assert.ok(series < 2_000, `${series} series`);
  });

  it("R-MON-10 a controller tells of offline partitions and of who leads", async () => {
    assertTold(await scrape("kafka-controller"), [
      "kafka_controller_kafkacontroller_offlinepartitionscount",
      "kafka_controller_kafkacontroller_activecontrollercount",
      "kafka_controller_controllerstats_uncleanleaderelectionspersec_total",
      "kafka_server_raft_metrics_current_leader",
    ]);
  });

  it("the server still starts from the archive of its classes that the image brings", async () => {
    const maps = readFileSync(`/proc/${await platform.pods.mainProcess("kafka-0")}/maps`, "utf8");
    assert.match(maps, /\/opt\/kafka\/kafka\.jsa$/m);
  });

  it("R-MON-03 R-MON-04 R-MON-11 R-MON-18 the exporter logs in, and tells brokers, topics and lag of groups", async () => {
    const admin = await platform.login("kafka-admin", platform.stack.namespace);
    const load = await startLoad({ ...admin, topic: TOPIC });
    await load.more(300, 120);
    // The exporter looks every half a minute, and the load's group goes with it.
    const told = await pollUntil("the exporter to have seen the group", 120, async () => {
      const found = await scrape("kafka-exporter", EXPORTER);
      return found.has("kafka_consumergroup_lag") && found;
    });
    await load.stop();
    assertTold(told, [
      "kafka_brokers",
      "kafka_topic_partitions",
      "kafka_log_size",
      "kafka_consumergroup_lag_seconds",
      "kafka_consumergroup_members",
      "kafka_consumergroup_state",
    ]);
    assert.deepEqual(told.get("kafka_brokers"), ["kafka_brokers 1"]);
    assert.ok(told.get("kafka_topic_partitions")?.includes(`kafka_topic_partitions{topic="${TOPIC}"} 12`));
  });

  it("running nodes take over what else they are to tell", async () => {
    const before = await uids();
    await platform.up(monitored({ include: ["kafka_log_log_size"] }));
    for (const app of ["kafka", "kafka-controller"]) {
      await pollUntil(`${app} to tell the sizes of logs`, 30, async () =>
        (await scrape(app)).has("kafka_log_log_size"),
      );
    }
    assert.deepEqual(await uids(), before);
  });

  it("switched off, it leaves no pod, and no port that anything listens on", async () => {
    await platform.up();
    assert.deepEqual(await platform.pods.list("kafka-exporter"), []);
    await platform.pods.untilReady("kafka", 1);
    await assert.rejects(scrape("kafka"));
  });
});
