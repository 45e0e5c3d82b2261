/** Checks the metrics of a broker, a controller and the exporter on real pods, and the effect of changing the monitoring settings. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { SettingsInput } from "../../components/schema.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const [NODE_METRICS_PORT, EXPORTER_PORT] = [7071, 9308];
/** The local cluster has no Prometheus Operator. */
const monitored = (nodes: { include?: string[] } = {}): SettingsInput => ({
  monitoring: { enabled: true, operator: false, nodes },
});

describe("monitoring of a broker and a controller with SCRAM", function () {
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

  /** Scrapes the only pod of an app, and returns the lines of the response by metric name. */
  const scrape = async (app: string, port = NODE_METRICS_PORT): Promise<Map<string, string[]>> => {
    const [pod] = await platform.pods.list(app);
    const answer = await fetch(`http://${pod?.status?.podIP ?? ""}:${port}/metrics`);
    assert.equal(answer.status, 200);
    const lines = (await answer.text()).split("\n").filter((line) => line !== "" && !line.startsWith("#"));
    const metrics = new Map<string, string[]>();
    for (const line of lines) {
      const [name = ""] = /^\w+/.exec(line) ?? [];
      metrics.set(name, [...(metrics.get(name) ?? []), line]);
    }
    return metrics;
  };
  const assertExposes = (metrics: ReadonlyMap<string, unknown>, names: readonly string[]) => {
    assert.deepEqual(
      names.filter((name) => !metrics.has(name)),
      [],
    );
  };
  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  it("R-BRK-24 R-MON-01 R-MON-09 R-MON-10 a broker exposes the required metrics in fewer than 2,000 series", async () => {
    const metrics = await scrape("kafka");
    assertExposes(metrics, [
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
    const series = [...metrics.values()].flat().length;
    assert.ok(series < 2_000, `${series} series`);
  });

  it("R-MON-10 a controller reports offline partitions and the current leader", async () => {
    assertExposes(await scrape("kafka-controller"), [
      "kafka_controller_kafkacontroller_offlinepartitionscount",
      "kafka_controller_kafkacontroller_activecontrollercount",
      "kafka_controller_controllerstats_uncleanleaderelectionspersec_total",
      "kafka_server_raft_metrics_current_leader",
    ]);
  });

  it("the broker still starts from the image's class archive", async () => {
    const maps = readFileSync(`/proc/${await platform.pods.mainProcess("kafka-0")}/maps`, "utf8");
    assert.match(maps, /\/opt\/kafka\/kafka\.jsa$/m);
  });

  it("R-MON-03 R-MON-04 R-MON-11 R-MON-18 the exporter authenticates, and reports brokers, topics and consumer lag", async () => {
    const admin = await platform.login("kafka-admin", platform.stack.namespace);
    const load = await startLoad({ ...admin, topic: TOPIC });
    await load.more(300, 120);
    // The exporter polls every 30 seconds, so the load and its consumer group must keep running until then.
    const metrics = await pollUntil("the exporter has seen the group", 120, async () => {
      const found = await scrape("kafka-exporter", EXPORTER_PORT);
      return found.has("kafka_consumergroup_lag") && found;
    });
    await load.stop();
    assertExposes(metrics, [
      "kafka_brokers",
      "kafka_topic_partitions",
      "kafka_log_size",
      "kafka_consumergroup_lag_seconds",
      "kafka_consumergroup_members",
      "kafka_consumergroup_state",
    ]);
    assert.deepEqual(metrics.get("kafka_brokers"), ["kafka_brokers 1"]);
    assert.ok(metrics.get("kafka_topic_partitions")?.includes(`kafka_topic_partitions{topic="${TOPIC}"} 12`));
  });

  it("Kafka nodes expose additional metrics without a restart", async () => {
    const before = await uids();
    await platform.up(monitored({ include: ["kafka_log_log_size"] }));
    for (const app of ["kafka", "kafka-controller"]) {
      await pollUntil(`${app} reports the sizes of its logs`, 30, async () =>
        (await scrape(app)).has("kafka_log_log_size"),
      );
    }
    assert.deepEqual(await uids(), before);
  });

  it("disabling monitoring removes the exporter and closes the metrics port", async () => {
    await platform.up();
    assert.deepEqual(await platform.pods.list("kafka-exporter"), []);
    await platform.pods.untilReady("kafka", 1);
    await assert.rejects(scrape("kafka"));
  });
});
