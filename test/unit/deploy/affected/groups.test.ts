/** The groups that a change of a topic affects, with a broker that answers from a table. */
import assert from "node:assert/strict";
import { inspect } from "node:util";
import { AclOperations, AclPermissionTypes, ResourcePatternTypes, Writer } from "@platformatic/kafka";
import { findClientsOfAllTopics } from "../../../../deploy/affected/allTopics.ts";
import type { AccessChange, TopicChange } from "../../../../deploy/affected/changes.ts";
import { findAffectedGroups } from "../../../../deploy/affected/groups.ts";
import { findUserGroups } from "../../../../deploy/affected/users.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

type Answers = Readonly<Record<string, (...args: never[]) => unknown>>;

const DELETION: TopicChange = { kind: "topic-deleted", subject: "orders", title: "Topic orders is deleted" };
const COORDINATOR_LOAD_IN_PROGRESS = 14;
const settings = uncheckedSettings({ preset: "none" });

const listed = (groupType: string, groupState = "Stable") => ({
  errorCode: 0,
  groups: [{ groupId: "app", groupType, groupState }],
});
const classic = (groupState: string, members: readonly object[]) => ({
  groups: [
    {
      errorCode: 0,
      groupId: "app",
      groupState,
      protocolType: "consumer",
      members: members.map((member) => ({ clientHost: "/fd00:0:0:0:0:0:0:7", ...member })),
    },
  ],
});
const committed = (name: string, committedOffset: bigint) => ({
  groups: [
    {
      groupId: "app",
      errorCode: 0,
      topics: [{ name, partitions: [{ partitionIndex: 0, errorCode: 0, committedOffset }] }],
    },
  ],
});
const offset = (value: bigint) => ({
  topics: [{ name: "orders", partitions: [{ partitionIndex: 0, errorCode: 0, offset: value }] }],
});

const acl = (user: string, operation: number, permissionType: number = AclPermissionTypes.ALLOW) => ({
  principal: `User:${user}`,
  host: "*",
  operation,
  permissionType,
});

const context = { running: settings, planned: settings, ownerOf: () => ({ team: null, contact: null }) };

function clientWith(changed: Answers): KafkaClusterClient {
  const answers: Answers = {
    Metadata: () => ({
      brokers: [{ nodeId: 0, host: "kafka-0", port: 9092 }],
      topics: [{ name: "orders", partitions: [{ partitionIndex: 0, leaderId: 0 }] }],
    }),
    ListGroups: () => listed("classic", "Empty"),
    DescribeGroups: () => classic("Dead", []),
    ConsumerGroupDescribe: () => ({ groups: [] }),
    OffsetFetch: () => ({ groups: [{ groupId: "app", errorCode: 0, topics: [] }] }),
    ShareGroupOffsets: () => ({ groups: [] }),
    ListOffsets: () => offset(0n),
    DescribeAcls: () => ({ errorCode: 0, resources: [] }),
    ...changed,
  };
  const call = (_target: unknown, name: string, ...args: never[]) => Promise.resolve(answers[name]?.(...args));
  return { call } as unknown as KafkaClusterClient;
}

async function lookUp(changed: Answers, change: TopicChange | AccessChange = DELETION) {
  const client = clientWith(changed);
  const pods = Promise.resolve((address: string) => (address === "fd00::7" ? "shop/app-0" : undefined));
  const { found, notes } = await (change.kind === "access"
    ? findUserGroups(client, [change], context, pods)
    : findAffectedGroups(client, [change], context));
  const { clients = [], isComplete } = found.get(change) ?? {};
  return { lines: clients.map(({ name, effect }) => `${name}: ${effect}`), isComplete, notes };
}

describe("the writers that a change affects", () => {
  const { READ, WRITE, ALL } = AclOperations;
  const acls = [
    acl("shop", WRITE),
    acl("reader", READ),
    acl("locked", ALL),
    acl("locked", ALL, AclPermissionTypes.DENY),
  ];
  const answers = { DescribeAcls: () => ({ errorCode: 0, resources: [{ acls }] }) };

  it("are the users that may write to a deleted topic, even if no group reads it", async () => {
    assert.deepEqual((await lookUp(answers)).lines, ["shop: may write to the topic"]);
    assert.deepEqual((await lookUp(answers, { ...DELETION, kind: "retention", limits: { ms: 1 } })).lines, []);
    assert.deepEqual((await lookUp(answers, { ...DELETION, subject: "never-created" })).lines, []);
  });

  it("are incomplete if the ACLs cannot be read, but the groups are still listed", async () => {
    const { lines, isComplete } = await lookUp({
      DescribeAcls: () => ({ errorCode: 31 }),
      OffsetFetch: () => committed("orders", 0n),
    });
    assert.deepEqual([lines.length, isComplete], [1, false]);
  });
});

describe("the groups of a user that loses access", () => {
  const { LITERAL, PREFIXED } = ResourcePatternTypes;
  const active = {
    ListGroups: () => listed("classic"),
    DescribeGroups: () => classic("Stable", [{ memberMetadata: Buffer.alloc(0) }]),
  };
  const groupsOf = async (
    subject: string,
    resourceName: string,
    resourcePatternType: number,
    groups: Answers = active,
  ) => {
    const resources = [{ resourceName, resourcePatternType, acls: [acl("billing", AclOperations.READ)] }];
    return (
      await lookUp(
        { ...groups, DescribeAcls: () => ({ errorCode: 0, resources }) },
        { kind: "access", subject, title: "" },
      )
    ).lines;
  };

  it("are the active groups that it may join, with their pods", async () => {
    for (const [name, pattern] of [
      ["app", LITERAL],
      ["*", LITERAL],
      ["ap", PREFIXED],
    ] as const)
      assert.deepEqual(await groupsOf("billing", name, pattern), ["app: 1 active member at shop/app-0"]);
    assert.deepEqual(await groupsOf("billing", "ap", LITERAL), []);
    assert.deepEqual(await groupsOf("other", "app", LITERAL), []);
    assert.deepEqual(await groupsOf("billing", "app", LITERAL, {}), []);
  });
});

describe("the groups that a change affects", () => {
  it("include a share group and a Streams group that have no offsets yet", async () => {
    const group = { errorCode: 0, groupId: "app", members: 2 };
    const share = await lookUp({
      ListGroups: () => listed("share"),
      ShareGroupDescribe: () => ({ groups: [{ ...group, topicsByMember: [["orders"], ["logs"]] }] }),
    });
    const streams = await lookUp({
      ListGroups: () => listed("streams"),
      StreamsGroupDescribe: () => ({ ...group, topicsByMember: [["orders"], ["orders"]] }),
    });
    assert.deepEqual([share.lines, streams.lines], [["app: 1 active member"], ["app: 2 active members"]]);
  });

  it("are incomplete if a coordinator cannot return a group's offsets", async () => {
    const { isComplete, notes } = await lookUp({
      OffsetFetch: () => ({ groups: [{ groupId: "app", errorCode: COORDINATOR_LOAD_IN_PROGRESS, topics: [] }] }),
    });
    assert.deepEqual([isComplete, notes[0]], [false, "The offsets of group app could not be read."]);
  });

  it("are incomplete if a group is rebalancing, unless its offsets show which topics it reads", async () => {
    const rebalancing = {
      ListGroups: () => listed("classic", "PreparingRebalance"),
      DescribeGroups: () => classic("PreparingRebalance", [{ memberMetadata: Buffer.alloc(0) }]),
    };
    const { isComplete, notes } = await lookUp(rebalancing);
    assert.deepEqual([isComplete, notes[0]], [false, "The topics of group app are unknown during a rebalance."]);
    assert.equal((await lookUp({ ...rebalancing, OffsetFetch: () => committed("logs", 1n) })).isComplete, true);
  });

  it("count the records in tiered storage towards a retention by size", async () => {
    // The broker's disk has only the last 100 of 1,000 records, with 10 bytes each.
    const offsetByTime: Readonly<Record<string, bigint>> = { "-2": 0n, "-4": 900n, "-1": 1000n };
    const { lines } = await lookUp(
      {
        OffsetFetch: () => committed("orders", 100n),
        ListOffsets: (_replica: number, _isolation: number, topics: { partitions: { timestamp: bigint }[] }[]) =>
          offset(offsetByTime[String(topics[0]?.partitions[0]?.timestamp)] ?? -1n),
        DescribeLogDirs: () => ({
          results: [{ topics: [{ name: "orders", partitions: [{ partitionIndex: 0, partitionSize: 1000n }] }] }],
        }),
      },
      { kind: "retention", subject: "orders", title: "", limits: { bytes: 5000 } },
    );
    assert.deepEqual(lines, ["app: no active members, loses about 400 unread records"]);
  });

  it("are found quickly if members subscribe to 10,000 topics", async () => {
    const topics = [...Array.from({ length: 10_000 }, (_, index) => `topic-${10_000 + index}`), "orders"];
    const subscription = Writer.create().appendInt16(0);
    subscription.appendArray(topics, (writer, topic) => writer.appendString(topic, false), false, false);
    const member = { memberMetadata: subscription.buffer };
    const start = process.cpuUsage();
    const { lines } = await lookUp({
      ListGroups: () => listed("classic"),
      DescribeGroups: () =>
        classic(
          "Stable",
          Array.from({ length: 50 }, () => member),
        ),
    });
    assert.deepEqual(lines, ["app: 50 active members"]);
    const seconds = process.cpuUsage(start).user / 1e6;
    assert.ok(seconds < 2, `it took ${seconds} s of CPU time`);
  }).timeout(60_000);
});

describe("the clients of all topics", () => {
  it("are listed once each, with the unread records of all topics but Kafka's own", async () => {
    const topics = ["orders", "audit", "__consumer_offsets"].map((name) => ({
      name,
      isInternal: name.startsWith("__"),
      partitions: [{ partitionIndex: 0, leaderId: 0, errorCode: 0, committedOffset: 3n }],
    }));
    const client = clientWith({
      Metadata: () => ({ brokers: [{ nodeId: 0, host: "kafka-0", port: 9092 }], topics }),
      OffsetFetch: () => ({ groups: [{ groupId: "app", errorCode: 0, topics }] }),
      ListOffsets: (...request: unknown[]) => {
        const isEarliest = inspect(request, { depth: null }).includes("timestamp: -2n");
        const partitions = [{ partitionIndex: 0, errorCode: 0, offset: isEarliest ? 0n : 10n }];
        return { topics: topics.map(({ name }) => ({ name, partitions })) };
      },
      DescribeAcls: () => ({ errorCode: 0, resources: [{ acls: [acl("shop", AclOperations.WRITE)] }] }),
    });
    const { clients, isComplete } = await findClientsOfAllTopics(client, context);
    assert.deepEqual(
      clients.map(({ name, effect }) => `${name}: ${effect}`),
      ["app: no active members, 14 unread records, reads audit, orders", "shop: may write to audit, orders"],
    );
    assert.equal(isComplete, true);
  });
});
