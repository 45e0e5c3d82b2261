/** Destroys a stack but keeps its volumes, and then deploys the stack again from an empty state. */
import assert from "node:assert/strict";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { AUTH_MODES } from "../support/settings/authModes.ts";

const TOPIC = "orders.placed";
const GROUP = "load-before";

describe("a stack that is destroyed and deployed again on its retained volumes", function () {
  this.timeout(900_000);
  const [, mode] = AUTH_MODES;
  assert.ok(mode);
  let platform: PlatformUnderTest;

  before(async () => {
    const own = { namespace: { create: false }, topics: { items: { [TOPIC]: { partitions: 2 } } } };
    platform = await PlatformUnderTest.open("brought-back", deepMergeSettings(own, mode.settings(TOPIC)));
    await platform.stack.makeNamespace();
    await platform.up();
  });
  after(() => platform.close());

  it("keeps its records, consumer group offsets, passwords and CA", async () => {
    // The test keeps these credentials throughout, like an external client that is never reconfigured.
    const login = await mode.app(platform);
    const { brokers, ...access } = login;
    const producer = new Producer({
      clientId: "before",
      bootstrapBrokers: [...brokers],
      serializers: stringSerializers,
      ...access,
    });
    const messages = Array.from({ length: 200 }, (_, at) => ({ topic: TOPIC, key: `${at % 7}`, value: `order ${at}` }));
    await producer.send({ messages });
    await producer.close();
    const reset = ["--reset-offsets", "--to-offset", "3", "--execute", "--group", GROUP, "--topic", TOPIC];
    await kafkaTool(platform, "kafka-consumer-groups.sh", ...reset);
    const positions = async () =>
      (await kafkaTool(platform, "kafka-consumer-groups.sh", "--describe", "--offsets", "--group", GROUP))
        .split("\n")
        .filter((line) => line.includes(TOPIC))
        .sort();
    const [records, groups, { clusterId }] = [await readTopic(login, TOPIC), await positions(), platform.outputs];
    assert.equal(records.length, messages.length);
    assert.equal(groups.length, 2);

    await platform.destroy();
    const { volumePlan } = await platform.preview();
    assert.match(volumePlan.join("\n"), new RegExp(`data-kafka-0.*are reused[^]*${String(clusterId)}`));
    await platform.up();
    assert.equal(platform.outputs["clusterId"], clusterId);
    assert.deepEqual(await readTopic(login, TOPIC), records);
    assert.deepEqual(await positions(), groups);
    await platform.preview({}, { expectNoChanges: true });
    await platform.preview({}, { expectNoChanges: true, refresh: true });
  });
});
