/** Tests the consumer group commands, from their arguments to the requests that the brokers receive. */
import assert from "node:assert/strict";
import { formatGroupLags, formatNewGroupOffsets, formatOffsetReset } from "../../../../cli/commands/groups.ts";
import { parseResetPosition, parseTopicOption } from "../../../../cli/definitions/consumerGroups.ts";
import { runConsumerGroupAction } from "../../../../components/groups/job/groups.ts";
import type { OffsetResetTarget } from "../../../../components/groups/job/input.ts";
import { parseJobReport } from "../../../../deploy/cluster/adminPod.ts";
import {
  applyOffsetReset,
  type ConsumerGroupsAgent,
  listGroupLags,
  OffsetResetRejectedError,
  planOffsetReset,
} from "../../../../deploy/cluster/groups.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const GROUP = "shop.billing";
const UNKNOWN_MEMBER = 25;
type Asked = readonly {
  name: string;
  partitions: { partitionIndex: number; timestamp: bigint; committedOffset: bigint }[];
}[];

/** One broker with `orders`, whose record at offset n was written at second n. */
function broker() {
  const logs = [
    { start: 10, end: 100, leaderId: 0 },
    { start: 0, end: 50, leaderId: 0 },
    { start: 0, end: 7, leaderId: 0 },
  ];
  const own = { members: 0, offsets: new Map(Object.entries({ 0: 60, 1: 20 })) };
  const groups = new Map([
    ["audit", { members: 2, offsets: new Map([["0", 100]]) }],
    [GROUP, own],
  ]);
  const otherTypes = new Map<string, string>();
  const offsetAt = (partition: number, time: number) => {
    const { start = 0, end = 0 } = logs[partition] ?? {};
    if (time < 0) return time === -1 ? end : start;
    return time / 1000 < end ? Math.max(start, Math.ceil(time / 1000)) : -1;
  };
  const answers: Record<string, (...args: never[]) => unknown> = {
    Metadata: () => ({
      brokers: [{ nodeId: 0, host: "broker", port: 9092 }],
      topics: [
        { name: "orders", partitions: logs.map(({ leaderId }, partitionIndex) => ({ partitionIndex, leaderId })) },
      ],
    }),
    DescribeLogDirs: () => ({ results: [] }),
    FindCoordinator: () => ({ coordinators: [{ errorCode: 0, host: "broker", port: 9092 }] }),
    ListGroups: () => ({
      errorCode: 0,
      groups: [
        ...[...groups].map(([groupId, { members }]) => ({ groupId, groupState: members > 0 ? "Stable" : "Empty" })),
        ...[...otherTypes].map(([groupId, groupType]) => ({ groupId, groupType, groupState: "Empty" })),
      ],
    }),
    DescribeGroups: () => ({
      groups: [...groups].map(([groupId, { members }]) => ({ errorCode: 0, groupId, members: Array(members) })),
    }),
    OffsetFetch: () => ({
      groups: [...groups].map(([groupId, { offsets }]) => {
        const partitions = [...offsets].map(([index, offset]) => ({
          partitionIndex: Number(index),
          committedOffset: BigInt(offset),
          errorCode: 0,
        }));
        return { groupId, errorCode: 0, topics: [{ name: "orders", partitions }] };
      }),
    }),
    ListOffsets: (_replica, _isolation, asked: Asked) => ({
      topics: asked.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => ({
          partitionIndex,
          errorCode: 0,
          offset: BigInt(offsetAt(partitionIndex, Number(timestamp))),
        })),
      })),
    }),
    OffsetCommit: (group: string, _generation, _member, _instance, asked: Asked) => ({
      topics: asked.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, committedOffset }) => {
          // A commit for an unknown group creates that group.
          const target = groups.get(group) ?? { members: 0, offsets: new Map<string, number>() };
          groups.set(group, target);
          if (target.members === 0) target.offsets.set(String(partitionIndex), Number(committedOffset));
          return { partitionIndex, errorCode: target.members === 0 ? 0 : UNKNOWN_MEMBER };
        }),
      })),
    }),
  };
  const hooks: Record<string, () => void> = {};
  const call = (_target: unknown, name: string, ...args: never[]) => {
    hooks[name]?.();
    return Promise.resolve(answers[name]?.(...args));
  };
  const agent: ConsumerGroupsAgent = (order) =>
    runConsumerGroupAction({ call } as KafkaClusterClient, JSON.parse(JSON.stringify(order)) as typeof order);
  const plan = async (to: OffsetResetTarget, ...topics: string[]) =>
    (await planOffsetReset(agent, { group: GROUP, to, topics: topics.flatMap((topic) => parseTopicOption(topic)) }))
      .partitions;
  return { groups, otherTypes, logs, own, hooks, agent, plan, committed: () => Object.fromEntries(own.offsets) };
}

const refusal = (text: RegExp) => (error: unknown) =>
  error instanceof OffsetResetRejectedError && text.test(error.message);
const UNTOUCHED = { 0: 60, 1: 20 };

describe("the lag of consumer groups", () => {
  const { settings } = loadTestSettings({ teams: { items: { shop: {} } } });

  it("is listed by team, with groups without a team last", async () => {
    assert.deepEqual(formatGroupLags(await listGroupLags(broker().agent, settings)).split("\n"), [
      "TEAM  GROUP         STATE   MEMBERS  TOPIC   LAG",
      "shop  shop.billing  Empty   0        orders  70",
      "-     audit         Stable  2        orders  0",
    ]);
  });

  it("is unknown if a partition has no leader", async () => {
    const { agent, logs } = broker();
    Object.assign(logs[1] ?? {}, { leaderId: -1 });
    assert.deepEqual((await listGroupLags(agent, settings))[0]?.topics, [{ topic: "orders", lag: null }]);
  });
});

describe("a reset of a consumer group", () => {
  it("shows in its plan how many records will be read twice or skipped, without committing offsets", async () => {
    const { plan, committed } = broker();
    assert.deepEqual(formatOffsetReset(GROUP, await plan({ time: 30_000 })).split("\n"), [
      "TOPIC   PARTITION  OFFSET  NEW OFFSET  READ TWICE  SKIPPED  NEW LAG",
      "orders  0          60      30          30          0        70",
      "orders  1          20      30          0           10       20",
      "orders  2          -       7           0           0        0",
      "Group shop.billing will read up to 30 records twice, and skip up to 10 records.",
      "Not counted: 1 partition without a committed offset.",
    ]);
    assert.deepEqual(committed(), UNTOUCHED);
  });

  it("moves the selected partitions to the earliest offset, the latest offset or a given offset", async () => {
    const { plan } = broker();
    const targets = async (...asked: Parameters<typeof plan>) => (await plan(...asked)).map(({ to }) => to);
    assert.deepEqual(await targets("earliest"), [10, 0, 0]);
    assert.deepEqual(await targets("latest", "orders:1,2", "orders:1"), [50, 7]);
    assert.deepEqual(await targets({ offset: 61 }, "orders:0"), [61]);
  });

  it("does not count records that retention has deleted as skipped", async () => {
    const { plan, own } = broker();
    own.offsets.set("0", 3);
    assert.equal((await plan("latest", "orders:0"))[0]?.skipped, 90);
  });

  it("commits the planned offsets even if new records have arrived, and can be applied twice", async () => {
    const { plan, agent, logs, committed } = broker();
    const shown = await plan("latest");
    Object.assign(logs[0] ?? {}, { end: 500 });
    await applyOffsetReset(agent, GROUP, shown);
    await applyOffsetReset(agent, GROUP, shown);
    assert.deepEqual(committed(), { 0: 100, 1: 50, 2: 7 });
  });

  it("is rejected if the group has members, even if they join just before the commit", async () => {
    const { plan, agent, own, hooks, committed } = broker();
    const shown = await plan("latest");
    own.members = 1;
    await assert.rejects(plan("latest"), refusal(/has active members/));
    await assert.rejects(applyOffsetReset(agent, GROUP, shown), refusal(/has active members/));
    own.members = 0;
    hooks["FindCoordinator"] = () => {
      own.members = 1;
    };
    await assert.rejects(applyOffsetReset(agent, GROUP, shown), /rejected orders\/0: UNKNOWN_MEMBER_ID/);
    assert.deepEqual(committed(), UNTOUCHED);
  });

  it("is rejected if the group has committed offsets since the plan was made", async () => {
    const { plan, agent, own, committed } = broker();
    const shown = await plan("earliest");
    own.offsets.set("1", 21);
    await assert.rejects(applyOffsetReset(agent, GROUP, shown), refusal(/since the plan was made, in orders-1\./));
    assert.deepEqual(committed(), { ...UNTOUCHED, 1: 21 });
  });

  it("is rejected for an unknown group, topic or partition, or for an offset that is out of range", async () => {
    const { plan, agent } = broker();
    const slip = planOffsetReset(agent, { group: "shop.biling", topics: [], to: "latest" });
    await assert.rejects(slip, refusal(/Did you mean shop\.billing\?/));
    await assert.rejects(
      plan("latest", "order"),
      refusal(/"order", expected an existing topic. Did you mean orders\?/),
    );
    await assert.rejects(plan("latest", "orders:3"), refusal(/from 0 to 2/));
    await assert.rejects(plan({ offset: 20 }), refusal(/3 partitions for offset 20/));
    for (const offset of [9, 101]) await assert.rejects(plan({ offset }, "orders:0"), refusal(/from 10 to 100/));
  });

  it("fails with a transient error for a partition without a leader, instead of skipping it", async () => {
    const { plan, logs } = broker();
    Object.assign(logs[1] ?? {}, { leaderId: -1 });
    await assert.rejects(plan("latest"), TransientError);
  });
});

describe("offsets for a group before its first start", () => {
  const request = (group: string) => ({ group, to: "earliest" as const, topics: parseTopicOption("orders") });

  it("are created for the selected topics", async () => {
    const { agent, groups } = broker();
    const { partitions, newGroup } = await planOffsetReset(agent, request("reports"));
    assert.deepEqual([newGroup, groups.has("reports")], [{ similar: [] }, false]);
    await applyOffsetReset(agent, "reports", partitions);
    assert.deepEqual([...(groups.get("reports")?.offsets.values() ?? [])], [10, 0, 0]);
    assert.equal((await planOffsetReset(agent, request("reports"))).newGroup, undefined);
  });

  it("are planned with similar names and the time for which Kafka keeps them", async () => {
    const { partitions, newGroup } = await planOffsetReset(broker().agent, request("shop.biling"));
    const { settings } = loadTestSettings({ kafka: { config: { "offsets.retention.minutes": 2880 } } });
    const text = formatNewGroupOffsets("shop.biling", partitions.slice(0, 1), newGroup?.similar ?? [], settings);
    assert.deepEqual(text.split("\n"), [
      "TOPIC   PARTITION  NEW OFFSET  NEW LAG",
      "orders  0          10          90",
      "Group shop.biling is new: it has no committed offsets. Did you mean the existing group shop.billing?",
      "Start its consumers within 2d (offsets.retention.minutes), because Kafka then deletes unused offsets.",
    ]);
  });

  it("need a topic and a name", async () => {
    const { agent } = broker();
    await assert.rejects(planOffsetReset(agent, { ...request("reports"), topics: [] }), refusal(/add --topic/));
    await assert.rejects(planOffsetReset(agent, request("")), refusal(/an empty name/));
  });

  it("are left to Kafka's own tools for share groups and Streams groups", async () => {
    const { agent, otherTypes } = broker();
    otherTypes.set("queue", "share").set("counts", "streams");
    await assert.rejects(planOffsetReset(agent, request("queue")), refusal(/use kafka-share-groups\.sh/));
    await assert.rejects(planOffsetReset(agent, request("counts")), refusal(/use kafka-streams-groups\.sh/));
  });

  it("do not overwrite the offsets of a group that has started since the plan", async () => {
    const { agent, groups } = broker();
    const { partitions } = await planOffsetReset(agent, request("reports"));
    groups.set("reports", { members: 0, offsets: new Map([["0", 42]]) });
    await assert.rejects(applyOffsetReset(agent, "reports", partitions), refusal(/since the plan was made/));
  });
});

describe("the position of a reset", () => {
  const now = Date.parse("2027-03-31T12:00Z");

  it("can be a keyword, an offset, a time with a time zone, or a duration before now", () => {
    assert.deepEqual(
      ["latest", "0", "2027-03-31T12:00+02:00", "2h"].map((text) => parseResetPosition(text, now)),
      ["latest", { offset: 0 }, { time: now - 7_200_000 }, { time: now - 7_200_000 }],
    );
  });

  it("cannot be a time without a time zone, an invalid date or a future time", () => {
    for (const text of ["2027-03-31T08:00", "2027-02-30T08:00Z", "2027-13-01T08:00Z", "-5", "yesterday", "9999w"])
      assert.throws(() => parseResetPosition(text, now), /Expected earliest/, text);
    assert.throws(() => parseResetPosition("2027-03-31T12:01Z", now), /has passed/);
  });
});

describe("the report of a Job", () => {
  it("is extracted from the Job's log, and the Job's error is thrown if it failed", () => {
    const ended = (log: string, exitCode = 0) => parseJobReport({ succeeded: exitCode === 0, log, exitCode });
    assert.deepEqual(ended('waiting\n{\n  "outcome": "reset"\n}'), { outcome: "reset" });
    assert.throws(() => ended('{\n  "outcome": "failed",\n  "message": "no broker"\n}', 1), /failed: no broker/);
    assert.throws(() => ended("ImagePullBackOff", 1), /ImagePullBackOff/);
    assert.throws(() => ended("error: unknown command 'groups'", 64), /Run `up` first/);
  });
});
