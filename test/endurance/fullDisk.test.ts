/**
 * Fills a broker's disk. The broker restarts once by freeing its reserved space, then waits until there is room, and
 * loses no record.
 */
import assert from "node:assert/strict";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { describeWaitingKafkaNodes } from "../../deploy/cluster/diagnosis/waitingNodes.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { type LogRecord, readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SmallVolume } from "../support/cluster/smallVolume.ts";

const TOPIC = "orders.placed";
const CLASS = "full-disk";

describe("a broker on a full disk", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let volume: SmallVolume;
  let records: LogRecord[];

  before(async () => {
    platform = await PlatformUnderTest.open("full-disk", {
      kafka: { storage: { class: CLASS, data: "400Mi" } },
      topics: { items: { [TOPIC]: { partitions: 24 } } },
    });
    volume = await SmallVolume.create(platform.stack.kubeconfig, CLASS, "400Mi");
    await platform.up();
    const producer = new Producer({
      clientId: "before",
      bootstrapBrokers: [...platform.client.brokers],
      serializers: stringSerializers,
    });
    for (let batch = 0; batch < 10; batch += 1) {
      const messages = Array.from({ length: 500 }, (_, at) => ({
        topic: TOPIC,
        key: `${at}`,
        value: `${batch}`.padEnd(500, "."),
      }));
      await producer.send({ messages });
    }
    await producer.close();
    records = await readTopic(platform.client, TOPIC);
    assert.equal(records.length, 5_000);
  });
  after(async () => {
    await platform.close();
    await volume.close();
  });

  const restarts = async () => (await platform.pods.get("kafka-0")).status?.containerStatuses?.[0]?.restartCount ?? 0;
  /** Fills the volume and waits for a restart. Kafka exits when it cannot write, and the kubelet restarts it. */
  const filled = async (keepsFull: boolean) => {
    const before = await restarts();
    await volume.fill(keepsFull);
    await pollUntil("its container is started again", 120, async () => (await restarts()) > before);
  };
  const waiting = () =>
    describeWaitingKafkaNodes({ kubeconfig: embeddedClusterPaths(cacheFolder()).kubeconfig }, [
      platform.stack.namespace,
    ]);

  it("restarts once by using its reserved disk space, and keeps every record", async () => {
    await filled(false);
    await platform.pods.untilReady("kafka", 1);
    assert.deepEqual(await readTopic(platform.client, TOPIC), records);
  });

  it("then waits and reports why, exits promptly if its pod is deleted, and starts with every record on an expanded volume", async () => {
    await filled(true);
    const why = async () => (await waiting())[0];
    const told =
      /kafka-0 waits for room: \/var\/lib\/kafka\/data has 0 MiB free, expected at least 7, [^]*Raise kafka\.storage\.data to \d+Mi and run up/;
    assert.match(await pollUntil("the node says why it waits", 120, why), told);

    const { metadata } = await platform.pods.get("kafka-0");
    const begin = Date.now();
    await platform.pods.remove("kafka-0");
    await pollUntil("another pod waits", 60, async () => {
      const pod = await platform.pods.get("kafka-0");
      return pod.metadata?.uid !== metadata?.uid && (await why());
    });
    assert.ok(Date.now() - begin < 30_000, `${Date.now() - begin} ms`);

    await volume.stopFilling();
    const said = platform.events.length;
    const done = platform.up({ kafka: { storage: { data: "500Mi" } } });
    const grown = pollUntil("the up says what it waits for", 300, () =>
      Promise.resolve(
        platform.events.slice(said).some((event) => event.kind === "message" && told.test(event.message.text)),
      ),
    ).then(() => volume.grow({ name: "data-kafka-0", namespace: platform.stack.namespace }));
    await Promise.all([done, grown]);
    await platform.pods.untilReady("kafka", 1);
    assert.equal(await restarts(), 0);
    assert.deepEqual(await readTopic(platform.client, TOPIC), records);
  });
});
