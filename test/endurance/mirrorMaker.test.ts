/**
 * Tests MirrorMaker 2 between two single-broker clusters with authentication, and moves a consumer from one cluster to
 * the other.
 */
import assert from "node:assert/strict";
import type { V1Secret } from "@kubernetes/client-node";
import { Consumer, type Message, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import { topicFacts, topicNames, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type KafkaTestClient, readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const TOPIC = "orders";
const GROUP = "shop";
const LOGIN = "dr-login";
const COPIED = `here.${TOPIC}`;
/**
 * This topic's records exceed the default size limits of producers and brokers. Older Kafka releases also treated a
 * topic with this name as internal.
 */
const SCANS = "scans.internal";
const LARGE = 2 * 2 ** 20;

const ONE_BROKER: SettingsInput = {
  preset: "none",
  controllers: { mode: "combined" },
  kafka: { replicas: 1 },
  security: { mode: "scram" },
  verify: { enabled: false },
};
/** The user that docs/mirror-maker.md requires in the remote cluster. */
const MIRROR_USER: SettingsInput = {
  users: {
    items: {
      mirror: {
        acls: [
          { operations: ["Create", "Read", "Write", "Alter", "AlterConfigs"], resource: "topic", name: "*" },
          { operations: ["Read"], resource: "group", name: "*" },
          { operations: ["Create", "Describe"], resource: "cluster" },
        ],
      },
    },
  },
};

describe("MirrorMaker 2 between two clusters with logins", function () {
  this.timeout(900_000);
  let here: PlatformUnderTest;
  let there: PlatformUnderTest;
  const admin = (platform: PlatformUnderTest) => platform.login("kafka-admin", platform.stack.namespace);

  before(async () => {
    there = await PlatformUnderTest.open("mirror-there", ONE_BROKER);
    here = await PlatformUnderTest.open("mirror-here", ONE_BROKER);
    await there.up(MIRROR_USER);
    const topics = {
      items: {
        [TOPIC]: { partitions: 3, retention: "2d" },
        [SCANS]: { config: { "max.message.bytes": 2 * LARGE } },
      },
    };
    await here.up({ topics });
    await write(await admin(here), 0, 100);
    await read(await admin(here), TOPIC, 60);

    const { data = {} } = await there.pods.core.readNamespacedSecret({
      name: "kafka-client-mirror",
      namespace: there.clientNamespace,
    });
    const { namespace } = here.stack;
    const secret: unknown = { metadata: { name: LOGIN }, data };
    await here.pods.core.createNamespacedSecret({ namespace, body: secret as V1Secret });
    const [brokers = ""] = (await admin(there)).brokers;
    await here.up({
      topics,
      mirrorMaker: {
        enabled: true,
        alias: "here",
        replicas: 1,
        heap: "256m",
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        tasks: 1,
        clusters: { there: { brokers, protocol: "SASL_PLAINTEXT", secret: LOGIN, replicationFactor: 1 } },
      },
    });
  });
  after(async () => {
    await here.close();
    await there.close();
  });

  it("R-DR-01 records arrive, those of before and those that come", async () => {
    await write(await admin(here), 100, 50);
    const copied = await pollUntil("150 records are there", 120, async () => {
      const records = await readTopic(await admin(there), COPIED).catch(() => []);
      return records.length >= 150 && records;
    });
    assert.deepEqual(
      copied.map(({ value }) => Number(value)).sort((a, b) => a - b),
      Array.from({ length: 150 }, (_, index) => index),
    );
  });

  it("R-DR-01 a record arrives that is larger than producers take by themselves", async () => {
    await send(await admin(here), [{ topic: SCANS, key: "1", value: "x".repeat(LARGE) }]);
    await pollUntil("it is there", 120, async () => {
      const records = await readTopic(await admin(there), `here.${SCANS}`).catch(() => []);
      return records.some(({ value }) => value.length === LARGE);
    });
  });

  it("R-DR-02 topics arrive with their settings, and none of the platform's own", async () => {
    const facts = await topicFacts(await admin(there), [COPIED]);
    assert.equal(facts[COPIED]?.partitions, 3);
    assert.equal(facts[COPIED].config["retention.ms"], String(2 * 86_400_000));
    const copied = (await topicNames(await admin(there))).filter((name) => name.startsWith("here."));
    assert.deepEqual(copied.sort(), ["here.checkpoints.internal", COPIED, `here.${SCANS}`]);
  });

  it("R-DR-02 a consumer goes on at the other cluster where it had stopped", async () => {
    await pollUntil(
      "the group's positions are there",
      120,
      async () => (await positions(await admin(there))).length === 3,
    );
    const rest = await read(await admin(there), COPIED, 150, 5_000);
    assert.ok(rest.length < 150, "it began anew");
    // The group read 60 records before the switch. Its translated offsets may be slightly behind, but never ahead.
    const seen = new Set(rest.map(({ value }) => Number(value)));
    assert.ok(seen.size >= 90, `read ${seen.size} of the 90 that were left`);
  });
});

interface Written {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
}

async function send({ brokers, ...access }: KafkaTestClient, messages: Written[]): Promise<void> {
  const producer = new Producer({
    clientId: "writer",
    bootstrapBrokers: [...brokers],
    serializers: stringSerializers,
    ...access,
  });
  await producer.send({ messages });
  await producer.close();
}

const write = (client: KafkaTestClient, from: number, count: number): Promise<void> =>
  send(
    client,
    Array.from({ length: count }, (_, index) => ({
      topic: TOPIC,
      key: String((from + index) % 10),
      value: String(from + index),
    })),
  );

/** Returns the partitions of the replicated topic for which the group has committed offsets. */
async function positions(client: KafkaTestClient): Promise<unknown[]> {
  const groups = [{ groupId: GROUP }];
  const [group] = await withAdmin(client, (admin) => admin.listConsumerGroupOffsets({ groups }));
  return group?.topics.filter(({ name }) => name === COPIED).flatMap(({ partitions }) => partitions) ?? [];
}

/**
 * Reads as a member of the group, and commits after each record. Stops after `most` records, or if no record arrives
 * within `timeout`.
 */
async function read(
  { brokers, ...access }: KafkaTestClient,
  topic: string,
  most: number,
  timeout = 20_000,
): Promise<Message<string, string, string, string>[]> {
  const consumer = new Consumer({
    clientId: "shop",
    groupId: GROUP,
    bootstrapBrokers: [...brokers],
    deserializers: stringDeserializers,
    // The group coordinator of a broker that has just started is not available immediately.
    retries: 20,
    retryDelay: 500,
    ...access,
  });
  const records: Message<string, string, string, string>[] = [];
  const stream = await consumer.consume({
    topics: [topic],
    mode: "committed",
    fallbackMode: "earliest",
    autocommit: false,
  });
  let idle = setTimeout(() => void stream.close(), timeout);
  for await (const message of stream) {
    clearTimeout(idle);
    records.push(message);
    await message.commit();
    if (records.length === most) break;
    idle = setTimeout(() => void stream.close(), timeout);
  }
  clearTimeout(idle);
  await consumer.close(true);
  return records;
}
