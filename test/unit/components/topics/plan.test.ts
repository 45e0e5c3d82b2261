import assert from "node:assert/strict";
import * as fc from "fast-check";
import { formatReconcileAction, formatReconcileSummary } from "../../../../components/topics/job/format.ts";
import {
  type ActualTopic,
  type AllowedTopicChanges,
  isSameConfigValue,
  planTopics,
  type TopicAction,
} from "../../../../components/topics/job/plan.ts";
import type { TopicSpec } from "../../../../kafka/topicFile.ts";
import { topicConfig, topicSpec } from "../../../support/generators/topicSpecs.ts";

const wanted = (spec: Partial<TopicSpec> = {}): TopicSpec => ({
  name: "user.events",
  partitions: 12,
  replicationFactor: 3,
  config: { "retention.ms": "604800000" },
  state: "present",
  recreate: false,
  ...spec,
});
/** The configs that every topic of a stack sets explicitly. */
const OWN = { "cleanup.policy": "delete", "compression.type": "producer", "min.insync.replicas": "2" };
const found = (topic: Partial<ActualTopic> = {}): ActualTopic => ({
  name: "user.events",
  partitions: 12,
  replicationFactor: 3,
  config: { "retention.ms": "604800000" },
  ...topic,
});
const cluster = (...topics: ActualTopic[]) => new Map(topics.map((topic) => [topic.name, topic]));
const lines = (spec: TopicSpec, ...topics: ActualTopic[]) =>
  planTopics([spec], cluster(...topics)).actions.map(formatReconcileAction);

describe("topic plan", () => {
  for (const [what, spec, actual, expected] of [
    ["nothing for a topic that matches its declaration", {}, {}, []],
    [
      "a grow action for a topic that needs more partitions",
      { partitions: 24 },
      {},
      ["~ grow user.events  12 → 24 partitions"],
    ],
    [
      "one alter action for changed, new and undeclared configs",
      { config: { ...OWN, "retention.ms": "86400000", "compression.type": "snappy" } },
      { config: { ...OWN, "retention.ms": "604800000", "max.message.bytes": "1000" } },
      [
        "~ alter user.events  compression.type producer → snappy, max.message.bytes 1000 → default, retention.ms 604800000 → 86400000",
      ],
    ],
    [
      "a refusal to shorten the retention of a topic that was created outside the stack",
      { config: { ...OWN, "retention.ms": "604800000" } },
      { config: { "retention.ms": "-1", "retention.bytes": "1048576", "min.insync.replicas": "2" } },
      [
        "! refuse user.events  retention.ms -1 → 604800000: this topic was created outside the stack, and its older records would be deleted immediately; declare its current retention.ms first, and lower it in a later deployment",
      ],
    ],
    [
      "a refusal to shorten the inherited retention of a topic that was created outside the stack",
      { config: { ...OWN, "retention.ms": "3600000" } },
      { config: {}, defaults: { "retention.ms": "604800000" } },
      [
        "! refuse user.events  retention.ms 604800000 → 3600000: this topic was created outside the stack, and its older records would be deleted immediately; declare its current retention.ms first, and lower it in a later deployment",
      ],
    ],
    [
      "an alter action for a topic that was created outside the stack, if no records are lost",
      { config: { ...OWN, "retention.ms": "-1" } },
      { config: { "retention.ms": "604800000" } },
      [
        "~ alter user.events  cleanup.policy default → delete, compression.type default → producer, min.insync.replicas default → 2, retention.ms 604800000 → -1",
      ],
    ],
    [
      "no reset of a running reassignment's throttle",
      {},
      { config: { "retention.ms": "604800000", "leader.replication.throttled.replicas": "*" } },
      [],
    ],
    [
      "a delete action for a topic that is declared absent",
      { state: "absent" },
      {},
      ["- delete user.events  12 partitions and their records"],
    ],
    [
      "an alter action that ends compaction if records are already deleted by age",
      {},
      { config: { "retention.ms": "604800000", "cleanup.policy": "compact,delete" } },
      ["~ alter user.events  cleanup.policy compact,delete → default"],
    ],
    [
      "a refusal to end compaction that the topic inherits from the brokers",
      { config: { "cleanup.policy": "delete" } },
      { config: {}, defaults: { "cleanup.policy": "compact" } },
      [
        "! refuse user.events  cleanup.policy compact → delete: the latest record of a key could be deleted by age or size; set cleanupPolicy=compact, or allow the rule compaction-ended for one deployment",
      ],
    ],
    [
      "a refusal to expose a compacted topic to the size limit that it inherits from the brokers",
      { config: { "cleanup.policy": "compact,delete", "retention.ms": "-1" } },
      { config: { "cleanup.policy": "compact" }, defaults: { "retention.bytes": "1048576" } },
      [
        "! refuse user.events  cleanup.policy compact → compact,delete: the latest record of a key could be deleted by age or size; set cleanupPolicy=compact, or allow the rule compaction-ended for one deployment",
      ],
    ],
    [
      "a recreate action for fewer partitions if recreate is set",
      { partitions: 6, recreate: true },
      {},
      ["± recreate user.events  12 partitions and their records → 6 partitions × 3  retention.ms=604800000"],
    ],
    [
      "a grow action for more partitions even if recreate is set",
      { partitions: 24, recreate: true },
      {},
      ["~ grow user.events  12 → 24 partitions"],
    ],
  ] as const) {
    it(`contains ${what}`, () => {
      assert.deepEqual(lines(wanted(spec), found(actual)), expected);
    });
  }

  it("rejects a change that lets the brokers' size limit delete records, unless less retention is allowed", () => {
    const limited = { config: { "retention.bytes": "-1" } };
    const kinds = (allowed: AllowedTopicChanges) =>
      planTopics([wanted({ config: OWN })], cluster(found(limited)), allowed).actions.map(({ kind }) => kind);
    assert.deepEqual(kinds({}), ["alter"]);
    assert.deepEqual(kinds({ sizeLimit: "1048576" }), ["refuse"]);
    assert.deepEqual(kinds({ sizeLimit: "1048576", lessRetention: true }), ["alter"]);
  });

  it("R-TOP-08 creates a missing topic with its partitions, replication factor and configs", () => {
    const spec = wanted({ partitions: 3, config: { "retention.ms": "604800000", "min.insync.replicas": "2" } });
    assert.deepEqual(lines(spec), [
      "+ create user.events  3 partitions × 3  min.insync.replicas=2  retention.ms=604800000",
    ]);
  });

  it("R-TOP-09 rejects fewer partitions, and gives a remedy", () => {
    assert.deepEqual(lines(wanted({ partitions: 6 }), found()), [
      "! refuse user.events  partitions 12 → 6: Kafka cannot remove partitions; set partitions=12, or set recreate on this topic, which deletes its data",
    ]);
  });

  it("rejects a different replication factor, even if partitions are added too", () => {
    const actions = planTopics([wanted({ partitions: 24, replicationFactor: 2 })], cluster(found())).actions;
    assert.deepEqual(
      actions.map((action) => [action.kind, action.kind === "refuse" && action.field]),
      [["refuse", "replication.factor"]],
    );
  });

  it("R-TOP-11 lists undeclared topics as unmanaged, except for Kafka's internal topics", () => {
    const names = ["__consumer_offsets", "__debezium-heartbeat.shop", "a"];
    const plan = planTopics([], cluster(found(), ...names.map((name) => found({ name }))));
    assert.deepEqual(plan, { actions: [], unchanged: 0, unmanaged: ["__debezium-heartbeat.shop", "a", "user.events"] });
  });

  it("does nothing for an absent topic that does not exist", () => {
    assert.deepEqual(planTopics([wanted({ state: "absent" })], new Map()).actions, []);
  });

  it("orders actions by topic", () => {
    const names = planTopics([wanted({ name: "b" }), wanted({ name: "a" })], new Map()).actions.map(
      ({ topic }) => topic,
    );
    assert.deepEqual(names, ["a", "b"]);
  });

  for (const [a, b, same] of [
    ["0.50", "0.5", true],
    ["compact, delete", "compact,delete", true],
    ["TRUE", "true", true],
    ["007", "7", true],
    ["9223372036854775807", "9223372036854775806", false],
    ["snappy", "lz4", false],
    ["", "0", false],
    ["compact,delete", "delete,compact", false],
  ] as const) {
    it(`treats the config values ${JSON.stringify(a)} and ${JSON.stringify(b)} as ${same ? "the same" : "different"}`, () => {
      assert.equal(isSameConfigValue(a, b), same);
    });
  }

  it("is summarized with counts and the first 20 unmanaged topics", () => {
    const strays = Array.from({ length: 25 }, (_, index) => found({ name: `stray-${String(index).padStart(2, "0")}` }));
    const [unmanaged, summary] = formatReconcileSummary(
      planTopics([wanted(), wanted({ name: "b" })], cluster(found(), ...strays)),
    );
    assert.match(unmanaged ?? "", /^ {2}unmanaged, left alone: stray-00, .*stray-19 and 5 more$/);
    assert.equal(summary, "plan: 1 to create, 1 unchanged, 25 unmanaged");
  });
});

describe("topic plan, for any desired and actual topics", () => {
  const names = fc.constantFrom("a", "b", "c", "d", "e");
  const desired = fc.uniqueArray(topicSpec(names), { selector: (spec) => spec.name });
  const actual = fc
    .uniqueArray(
      fc.record({
        name: names,
        partitions: fc.integer({ min: 1, max: 64 }),
        replicationFactor: fc.integer({ min: 1, max: 3 }),
        config: topicConfig(),
      }),
      { selector: (topic) => topic.name },
    )
    .map((topics) => cluster(...topics));

  it("produces the desired topics when it is applied, after which the next plan is empty", async () => {
    await fc.assert(
      fc.property(desired, actual, (specs, topics) => {
        const plan = planTopics(specs, topics);
        fc.pre(!plan.actions.some((action) => action.kind === "refuse"));
        const after = applied(plan.actions, topics);
        for (const spec of specs) {
          const topic = after.get(spec.name);
          if (spec.state === "absent") assert.equal(topic, undefined);
          else
            assert.deepEqual([topic?.partitions, topic?.replicationFactor], [spec.partitions, spec.replicationFactor]);
        }
        assert.deepEqual(planTopics(specs, after).actions, []);
      }),
    );
  });

  it("R-TOP-11 never deletes, recreates or shrinks without that topic's opt-in", async () => {
    await fc.assert(
      fc.property(desired, actual, (specs, topics) => {
        const { actions } = planTopics(specs, topics);
        const optIn = new Map(specs.map((spec) => [spec.name, spec]));
        for (const action of actions) {
          if (action.kind === "delete") assert.equal(optIn.get(action.topic)?.state, "absent");
          if (action.kind === "recreate") assert.equal(optIn.get(action.topic)?.recreate, true);
          if (action.kind === "grow") assert.ok(action.to > action.from);
        }
      }),
    );
  });

  it("touches declared topics only", async () => {
    await fc.assert(
      fc.property(desired, actual, (specs, topics) => {
        const { actions, unmanaged } = planTopics(specs, topics);
        const declared = new Set(specs.map((spec) => spec.name));
        assert.ok(actions.every((action) => declared.has(action.topic)));
        assert.deepEqual(unmanaged, [...topics.keys()].filter((name) => !declared.has(name)).sort());
      }),
    );
  });
});

/** Returns the topics after the actions. This is a second, independent implementation of the plan's effect. */
function applied(actions: readonly TopicAction[], before: ReadonlyMap<string, ActualTopic>): Map<string, ActualTopic> {
  const after = new Map(before);
  for (const action of actions) {
    const topic = after.get(action.topic);
    if (action.kind === "delete") after.delete(action.topic);
    if (action.kind === "create" || action.kind === "recreate") {
      const { name, partitions, replicationFactor, config } = action.spec;
      after.set(name, { name, partitions, replicationFactor, config });
    }
    if (action.kind === "grow" && topic) after.set(topic.name, { ...topic, partitions: action.to });
    if (action.kind === "alter" && topic) {
      const config = new Map(Object.entries(topic.config));
      for (const { key, to } of action.changes) {
        if (to === null) config.delete(key);
        else config.set(key, to);
      }
      after.set(topic.name, { ...topic, config: Object.fromEntries(config) });
    }
  }
  return after;
}
