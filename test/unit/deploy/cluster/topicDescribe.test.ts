/** `topic describe`, with brokers that answer from a table. */
import assert from "node:assert/strict";
import { AclOperations, AclPermissionTypes, Writer } from "@platformatic/kafka";
import type { withBrokerClient } from "../../../../deploy/cluster/direct/brokerClient.ts";
import {
  BrokerDeadlineError,
  BrokerUnreachableError,
  MissingPermissionError,
} from "../../../../deploy/cluster/direct/errors.ts";
import { describeTopic } from "../../../../deploy/cluster/topics/describe.ts";
import { formatTopicUsage } from "../../../../deploy/cluster/topics/format.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";

const TOPIC = "shop.orders";
const { settings } = loadSettings(
  { preset: "none", security: { mode: "scram" }, teams: { items: { shop: { contact: "#shop" } } } },
  { today: "2027-01-01" },
);

const partition = (partitionIndex: number, leaderId: number, isrNodes: number[]) => ({
  partitionIndex,
  leaderId,
  isrNodes,
  replicaNodes: [0, 1],
});
const metadata = (offsetsLeader: number) => ({
  brokers: [{ nodeId: 0, host: "kafka-0", port: 9092 }],
  topics: [
    { name: TOPIC, errorCode: 0, partitions: [partition(1, 0, [0]), partition(0, 0, [0, 1]), partition(2, -1, [])] },
    { name: "__consumer_offsets", errorCode: 0, partitions: [partition(0, offsetsLeader, [0])] },
  ],
});
/** A member of a classic group, with version 0 of the consumer protocol's assignment. */
const classicMember = (topic: string) => ({
  memberAssignment: Writer.create()
    .appendInt16(0)
    .appendInt32(1)
    .appendString(topic, false)
    .appendInt32(1)
    .appendInt32(0)
    .appendInt32(-1).buffer,
});
const committed = (groupId: string, name: string, ...offsets: bigint[]) => ({
  groupId,
  errorCode: 0,
  topics: [
    {
      name,
      partitions: offsets.map((committedOffset, partitionIndex) => ({ partitionIndex, committedOffset, errorCode: 0 })),
    },
  ],
});
const acl = (user: string, operation: number, permissionType: number) => ({
  principal: `User:${user}`,
  host: "*",
  operation,
  permissionType,
});
const config = (name: string, value: string, configSource = 5) => ({ name, value, configSource });

const ANSWERS = {
  Metadata: metadata(0),
  DescribeAcls: {
    errorCode: 0,
    resources: [
      { acls: [acl("shop.api", AclOperations.WRITE, AclPermissionTypes.ALLOW)] },
      { acls: [acl("partner", AclOperations.ALL, AclPermissionTypes.DENY)] },
    ],
  },
  DescribeConfigs: {
    results: [
      {
        errorCode: 0,
        configs: [
          config("cleanup.policy", "compact,delete"),
          config("retention.ms", "604800000"),
          config("retention.bytes", "-1"),
          config("min.insync.replicas", "2"),
          config("segment.ms", "60000", 1),
          config("flush.ms", "1"),
        ],
      },
    ],
  },
  ListGroups: {
    errorCode: 0,
    groups: [
      { groupId: "app", groupState: "Stable", groupType: "classic" },
      { groupId: "fresh", groupState: "Stable", groupType: "consumer" },
      { groupId: "night", groupState: "Empty", groupType: "classic" },
    ],
  },
  OffsetFetch: {
    groups: [committed("app", TOPIC, 5n, 1n, 0n), committed("night", TOPIC, 8n), committed("other", "logs", 1n)],
  },
  DescribeGroups: {
    groups: [
      {
        groupId: "app",
        errorCode: 0,
        protocolType: "consumer",
        members: [classicMember(TOPIC), classicMember("logs"), { memberAssignment: Buffer.alloc(0) }],
      },
    ],
  },
  ConsumerGroupDescribe: {
    groups: [
      { groupId: "fresh", errorCode: 0, members: [{ assignment: { topicPartitions: [{ topicName: TOPIC }] } }] },
    ],
  },
  ListOffsets: {
    topics: [
      { name: TOPIC, partitions: [0, 1].map((partitionIndex) => ({ partitionIndex, errorCode: 0, offset: 8n })) },
    ],
  },
};

const describeWith = (connect: typeof withBrokerClient, topic = TOPIC) =>
  describeTopic({ access: { kubeconfig: "unused" }, settings }, topic, "status shop", connect);

function brokers(changes: Readonly<Record<string, unknown>> = {}): typeof withBrokerClient {
  const answers: Readonly<Record<string, unknown>> = { ...ANSWERS, ...changes };
  const client = { call: (_target: unknown, name: string) => Promise.resolve(answers[name]) };
  return (_stack, work) => work(client as unknown as KafkaClusterClient, new AbortController().signal);
}

describe("topic describe", () => {
  it("shows the owner, partitions, configs, users and groups", async () => {
    assert.deepEqual(formatTopicUsage(await describeWith(brokers())).split("\n"), [
      "Topic shop.orders belongs to team shop; contact: #shop.",
      "",
      "Partitions:  3, 1 offline (2), 1 under-replicated (1)",
      "Replicas:    2, min.insync.replicas=2",
      "Retention:   7d, compacted",
      "Configs:     segment.ms=60000",
      "",
      "USER      WRITE    READ    TEAM",
      "partner   denied   denied  -",
      "shop.api  allowed  -       shop",
      "",
      "CONSUMER GROUP  MEMBERS  LAG",
      "app             1        10",
      "fresh           1        -",
      "night           0        0",
    ]);
  });

  it("reports anonymous access if the brokers have no authorizer", async () => {
    const { anonymous, users } = await describeWith(brokers({ DescribeAcls: { errorCode: 54, resources: [] } }));
    assert.deepEqual([anonymous, users], [true, []]);
  });

  it("does not claim that nobody reads the topic while groups are offline", async () => {
    const description = await describeWith(
      brokers({ Metadata: metadata(-1), ListGroups: { errorCode: 0, groups: [] } }),
    );
    assert.match(formatTopicUsage(description), /shop\n\nGroups may be missing, [^\n]+$/);
  });

  it("lists share groups and Streams groups", async () => {
    const group = (groupId: string) => ({ groupId, errorCode: 0, members: 1, topicsByMember: [[TOPIC]] });
    const partitions = [{ partitionIndex: 0, errorCode: 0, startOffset: 1n, lag: 3n }];
    const { groups } = await describeWith(
      brokers({
        ListGroups: {
          errorCode: 0,
          groups: [
            { groupId: "queue", groupState: "Stable", groupType: "share" },
            { groupId: "totals", groupState: "Stable", groupType: "streams" },
          ],
        },
        OffsetFetch: { groups: [] },
        ShareGroupDescribe: { groups: [group("queue")] },
        ShareGroupOffsets: { groups: [{ groupId: "queue", errorCode: 0, topics: [{ name: TOPIC, partitions }] }] },
        StreamsGroupDescribe: group("totals"),
      }),
    );
    assert.deepEqual(groups, [
      { group: "queue", members: 1, lag: 3 },
      { group: "totals", members: 1, lag: null },
    ]);
  });

  it("prints no control characters from a group's name", async () => {
    const OffsetFetch = { groups: [committed("a\u001b[2J\nb", TOPIC, 8n)] };
    assert.match(formatTopicUsage(await describeWith(brokers({ OffsetFetch }))), /^a\?\[2J\?b +0 +0$/m);
  });

  it("suggests a topic for a misspelt name", async () => {
    await assert.rejects(describeWith(brokers(), "shop.ordres"), {
      message: 'Topic "shop.ordres" not found. Did you mean "shop.orders"?',
    });
  });

  it("suggests the status command if no broker answers, but rethrows a missing permission", async () => {
    await assert.rejects(
      describeWith(() => Promise.reject(new BrokerDeadlineError("Too late."))),
      {
        message: "No broker answered within 1 s. To see why, run: status shop",
      },
    );
    await assert.rejects(
      describeWith(() => Promise.reject(new BrokerUnreachableError("Namespace kafka has no broker pods."))),
      { message: "Namespace kafka has no broker pods. To see why, run: status shop" },
    );
    await assert.rejects(
      describeWith(() => Promise.reject(new MissingPermissionError("list pods", "kafka"))),
      MissingPermissionError,
    );
  });
});
