/**
 * Tests the topics of a running platform. Manual changes are reverted, and changes in the stack file are applied or
 * refused.
 */
import assert from "node:assert/strict";
import { ResourceFailedError } from "../../../deploy/index.ts";
import { setTopicConfig, topicFacts, topicNames, untilInSync, withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { startLoad } from "../../support/clients/load.ts";
import { readTopic } from "../../support/clients/topicReader.ts";
import { PLAINTEXT_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";

/** Changes the configs of one topic, adds partitions to a second topic, and creates a third. */
const EDIT = {
  topics: {
    items: {
      "user.events": { compression: "lz4", retention: "3d" },
      "system.events": { partitions: 6 },
      "order.created": { partitions: 3, retention: "7d" },
    },
  },
} as const;

describe("topics of a running platform", function () {
  this.timeout(900_000);
  const platform = usePlatform(PLAINTEXT_PLATFORM);

  it("the drift check reverts a manual change, and lists an undeclared topic without changing it", async () => {
    const { client } = platform();
    await setTopicConfig(client, "fraud.alerts", "retention.ms", "1000000");
    await withAdmin(client, (admin) => admin.createTopics({ topics: ["somebody.elses"], partitions: 2, replicas: 1 }));
    const { succeeded, log } = await platform().runPod(
      "drift",
      await platform().pods.podOfCronJob("kafka-topics-init-drift"),
    );
    assert.ok(succeeded, log);
    assert.match(log, /~ alter fraud\.alerts {2}retention\.ms 1000000 → 7776000000/);
    assert.match(log, /unmanaged, left alone: .*somebody\.elses/);
    const facts = await topicFacts(client, ["fraud.alerts", "somebody.elses"]);
    assert.equal(facts["fraud.alerts"]?.config["retention.ms"], "7776000000");
    assert.equal(facts["somebody.elses"]?.partitions, 2);
  });

  describe("after three topics are edited and deployed", () => {
    before(async () => {
      await platform().up(EDIT);
      platform().keep({ topics: { items: { "system.events": EDIT.topics.items["system.events"] } } });
    });

    it("R-TOP-06 R-TOP-10 the broker has the changed configs", async () => {
      const { config } = (await topicFacts(platform().client, ["user.events"]))["user.events"] ?? {};
      assert.deepEqual([config?.["compression.type"], config?.["retention.ms"]], ["lz4", "259200000"]);
    });

    it("R-TOP-09 the expanded topic has its new partitions", async () => {
      assert.equal((await topicFacts(platform().client, ["system.events"]))["system.events"]?.partitions, 6);
      await untilInSync(platform().client, ["system.events"]);
    });

    it("R-TOP-08 a topic that was added to the stack file exists", async () => {
      const found = (await topicFacts(platform().client, ["order.created"]))["order.created"];
      assert.deepEqual([found?.partitions, found?.config["retention.ms"]], [3, "604800000"]);
    });

    it("R-TOP-09 a lower partition count fails the deployment, and the topic keeps its partitions", async () => {
      const items = { ...EDIT.topics.items, "system.events": { partitions: 4 } };
      const until = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10);
      const allowUnsafe = [{ rule: "partitions-decreased", reason: "the agent is to refuse it too", until }];
      await assert.rejects(platform().up({ topics: { items }, allowUnsafe }), (error) => {
        assert.ok(error instanceof ResourceFailedError, String(error));
        assert.match(error.message, /system\.events: partitions: Kafka has 6, the stack file says 4/);
        return true;
      });
      assert.equal((await topicFacts(platform().client, ["system.events"]))["system.events"]?.partitions, 6);
    });

    it("R-TOP-05 a topic that the broker rejects fails the deployment with the broker's error, and other topics still change", async () => {
      const { client } = platform();
      await withAdmin(client, (admin) => admin.createTopics({ topics: ["order_paid"], partitions: 1, replicas: 1 }));
      const items = {
        ...EDIT.topics.items,
        "audit.events": { retention: "400d" },
        "order.paid": { partitions: 3 },
      };
      await assert.rejects(platform().up({ topics: { items } }), (error) => {
        assert.ok(error instanceof ResourceFailedError, String(error));
        assert.match(error.message, /order\.paid {2}INVALID_TOPIC_EXCEPTION: .*order_paid/);
        assert.match(error.message, /^Job kafka-topics-init-\w+ of stack /);
        assert.doesNotMatch(error.message, /BackoffLimitExceeded|same command again/);
        return true;
      });
      await withAdmin(client, (admin) => admin.deleteTopics({ topics: ["order_paid"] }));
      assert.ok(!(await topicNames(platform().client)).includes("order.paid"));
      const { config } = (await topicFacts(platform().client, ["audit.events"]))["audit.events"] ?? {};
      assert.equal(config?.["retention.ms"], "34560000000");
    });

    it("R-TOP-11 a topic that is removed from the stack file is kept, with its records", async () => {
      const load = await startLoad({ ...platform().client, topic: "order.created" });
      await load.more(30);
      const { readBack } = await load.stop();
      await platform().up({ topics: { items: { ...EDIT.topics.items, "order.created": undefined } } });
      assert.ok((await topicNames(platform().client)).includes("order.created"));
      assert.equal((await readTopic(platform().client, "order.created")).length, readBack);
    });
  });
});
