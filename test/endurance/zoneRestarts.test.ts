/** Restarts nine brokers in three zones under load, one zone at a time. */
import assert from "node:assert/strict";
import { restartJobName } from "../../components/rollout/names.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { NINE_BROKERS } from "../support/cluster/nineBrokers.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { listBatchesInLog } from "../support/cluster/restarts.ts";
import { runUnderLoad } from "../support/cluster/threeBrokers.ts";

const pods = (...ordinals: number[]): string[] => ordinals.map((ordinal) => `kafka-${ordinal}`);
const DOWNTIME = /Topics with replication factor 1 are unavailable while their broker restarts: undeclared\./;

describe("nine brokers in three zones", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("zone-restarts", NINE_BROKERS);
    await platform.up();
    await withAdmin({ ...platform.client }, (admin) =>
      admin.createTopics({ topics: ["undeclared"], partitions: 1, replicas: 1 }),
    );
  });
  after(() => platform.close());

  it("lists an undeclared topic with one replica in the plan of `restart`", async () => {
    const { output } = await platform.stack.run("restart", "--dry-run");
    assert.match(output, DOWNTIME);
    assert.match(output, /up to 3 brokers of one zone restart together/);
  });

  it("restart in four rounds after a forgotten throttle is removed, and a drain during a batch is refused", async () => {
    const broker = ["--entity-type", "brokers", "--entity-name", "0"];
    const throttle = ["--add-config", "leader.replication.throttled.rate=1024"];
    await kafkaTool(platform, "kafka-configs.sh", "--alter", ...broker, ...throttle);
    const change = { kafka: { heap: "232m" } };
    const { restartPlan, warnings } = await platform.preview(change);
    assert.match(restartPlan.join("\n"), /kafka-0 to kafka-8 restart, one first and then up to 3 at a time/);
    assert.match(warnings.map(({ text }) => text).join("\n"), DOWNTIME);

    const drainDuringBatch = async (): Promise<void> => {
      await pollUntil(
        "two brokers are down",
        600,
        async () => (await platform.pods.list("kafka")).filter(isPodReady).length <= 7,
      );
      assert.equal(await platform.pods.evict("kafka-0"), false);
    };
    await runUnderLoad(platform, { brokers: 9, event: "Nine brokers restart, one zone at a time" }, async () => {
      await Promise.all([platform.up(change), drainDuringBatch()]);
    });
    const { log } = await platform.pods.jobLog(restartJobName("brokers"));
    assert.deepEqual(listBatchesInLog(log), [pods(8), pods(5, 2), pods(7, 4, 1), pods(6, 3, 0)]);
    assert.match(log, /^removed replication throttles: leader.replication.throttled.rate=1024 on broker 0$/m);
    assert.match(log, DOWNTIME);
  });
});
