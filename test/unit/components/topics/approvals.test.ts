import assert from "node:assert/strict";
import { selectApplicableActions } from "../../../../components/topics/job/heldBack.ts";
import { readActualTopics } from "../../../../components/topics/job/observe.ts";
import { REMOTE_LOG_METADATA_TOPIC } from "../../../../components/topics/job/remoteLogMetadata.ts";
import { UNDECLARED_TOPICS } from "../../../../components/topics/losses.ts";
import { passwordRotationUsernames } from "../../../../kafka/access/logins.ts";
import { changes, existing, run, topic } from "../../../support/agent/reconcileRun.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";

const days = (count: number) => String(count * 86_400_000);
const keeping = (count: number, more: Record<string, string> = {}) => ({
  config: { "cleanup.policy": "delete", "retention.ms": days(count), ...more },
});
const approving = (...lines: string[]) => ({ approvals: lines.map((loss) => ({ loss })) });
const suggestedApproval = (lines: readonly string[]) => /add "(.*)" to allowDataLoss/.exec(lines.join("\n"))?.[1] ?? "";
const POLICY_VIOLATION = 44;
const DELETED = "a: deleted, with all its records";

describe("reconcile with the approvals of a plan", () => {
  const manualChanges = {
    "a longer retention": [keeping(30), keeping(1)],
    "an unlimited size": [keeping(1, { "retention.bytes": "-1" }), keeping(1, { "retention.bytes": "1500000" })],
    "a switch to compaction": [keeping(1, { "cleanup.policy": "compact" }), keeping(1)],
    "an end of compaction": [keeping(30), keeping(1, { "cleanup.policy": "compact" })],
    "a compaction lag": [
      keeping(1, { "cleanup.policy": "compact", "min.compaction.lag.ms": "5000" }),
      keeping(1, { "cleanup.policy": "compact" }),
    ],
  };
  for (const [change, [found, declared]] of Object.entries(manualChanges)) {
    it(`leaves ${change} alone with a warning, whose remedy works`, async () => {
      const kafka = fakeKafka({ a: existing(found) });
      const { code, lines } = await run(kafka, [topic("a", declared), topic("b")], approving());
      assert.deepEqual([code, changes(kafka)], [0, ["CreateTopics"]]);
      assert.match(lines.join("\n"), /^warning: a: [\w.]+: Kafka has .*, the stack file says /m);
      await run(kafka, [topic("a", declared)], { ...approving(suggestedApproval(lines)), endOfCompaction: true });
      assert.deepEqual(kafka.topics.get("a")?.config, declared?.config);
    });
  }

  it("repairs the other configs of a topic whose retention is left alone", async () => {
    const kafka = fakeKafka({ a: existing(keeping(30, { "max.message.bytes": "9" })) });
    await run(kafka, [topic("a", keeping(1))], approving());
    assert.deepEqual(kafka.topics.get("a")?.config, keeping(30).config);
  });

  it("refuses a listed loss if Kafka has another value than the plan showed", async () => {
    const kafka = fakeKafka({ a: existing(keeping(30)) });
    const { code, out } = await run(
      kafka,
      [topic("a", keeping(1))],
      approving("a: retention.ms 7d → 1d: older records are deleted"),
    );
    assert.deepEqual([code, changes(kafka)], [3, []]);
    assert.match(out.terminationMessage[0] ?? "", /^a: retention\.ms: Kafka has 30d, the stack file says 1d\./);
  });

  it("does not round the size in an approval", async () => {
    const kafka = fakeKafka({ a: existing(keeping(1, { "retention.bytes": String(2 ** 30 + 1) })) });
    const approval = "a: retention.bytes 1 GiB → 1 KiB: the oldest records of larger partitions are deleted";
    assert.equal(
      (await run(kafka, [topic("a", keeping(1, { "retention.bytes": "1024" }))], approving(approval))).code,
      3,
    );
  });

  it("deletes only the topic that the preview saw", async () => {
    const kafka = fakeKafka({ a: existing() });
    const absent = [topic("a", { state: "absent" })];
    assert.equal((await run(kafka, absent, approving())).code, 0);
    assert.equal((await run(kafka, absent, { approvals: [{ loss: DELETED, topicId: "an earlier topic" }] })).code, 0);
    assert.ok(kafka.topics.has("a"));
    await run(kafka, absent, approving(DELETED));
    assert.ok(!kafka.topics.has("a"));
  });

  it("does not delete a topic that replaces the approved topic during the run", async () => {
    const kafka = fakeKafka({ a: existing() });
    kafka.before = (call) => {
      if (call !== "DeleteTopics") return;
      kafka.topics.set("a", existing());
      kafka.before = () => undefined;
    };
    await run(kafka, [topic("a", { state: "absent" })], approving(DELETED));
    assert.ok(kafka.topics.has("a"));
  });

  it("deletes the topic that the preview saw while another topic is refused", async () => {
    const kafka = fakeKafka({ a: existing(), b: existing({ partitions: 4 }) });
    const declared = [topic("a", { state: "absent" }), topic("b")];
    await run(kafka, declared, { brokerConfig: {}, ...approving(DELETED) });
    assert.ok(kafka.topics.has("a"), "a retry could use an approval without an id for another topic");
    const topicId = (await readActualTopics(kafka.cluster, new Set(["a"]))).topics.get("a")?.topicId ?? assert.fail();
    const { code } = await run(kafka, declared, { brokerConfig: {}, approvals: [{ loss: DELETED, topicId }] });
    assert.deepEqual([code, kafka.topics.has("a")], [3, false]);
  });

  it("keeps a compacted default, because a topic with its own retention would lose records without it", async () => {
    const kafka = fakeKafka();
    kafka.brokerConfig.set("log.cleanup.policy", "compact").set("log.retention.ms", "-1");
    const brokerConfig = { "log.cleanup.policy": "delete", "log.retention.ms": "-1" };
    const { lines } = await run(kafka, [], { brokerConfig, ...approving() });
    assert.equal(kafka.brokerConfig.get("log.cleanup.policy"), "compact");
    await run(kafka, [], { brokerConfig, ...approving(suggestedApproval(lines)) });
    assert.equal(kafka.brokerConfig.get("log.cleanup.policy"), "delete");
  });

  it("refuses to recreate a topic whose partitions were added by hand", async () => {
    const kafka = fakeKafka({ a: existing({ partitions: 4 }) });
    const { code, lines } = await run(kafka, [topic("a", { recreate: true })], approving());
    assert.deepEqual([code, changes(kafka)], [3, []]);
    await run(kafka, [topic("a", { recreate: true })], approving(suggestedApproval(lines)));
    assert.equal(kafka.topics.get("a")?.partitions, 3);
  });

  it("removes a topic's own limit only if the brokers' default keeps as much", async () => {
    const kafka = fakeKafka({
      a: existing(keeping(1, { "retention.bytes": "4096" })),
      b: existing(keeping(1, { "retention.bytes": "1024" })),
    });
    kafka.brokerConfig.set("log.retention.bytes", "2048");
    await run(kafka, [topic("a", keeping(1)), topic("b", keeping(1))], approving());
    assert.deepEqual(
      [...kafka.topics.values()].map(({ config }) => config["retention.bytes"]),
      ["4096", undefined],
    );
  });

  describe("a lower default of the brokers", () => {
    const brokerConfig = { "log.retention.bytes": "1024" };
    const approval = `${UNDECLARED_TOPICS}: retention.bytes unlimited → 1 KiB: the oldest records of larger partitions are deleted`;

    it("needs an approval, unless the brokers already started with it", async () => {
      const [kafka, started] = [fakeKafka(), fakeKafka()];
      started.brokerFile.set("log.retention.bytes", "1024");
      for (const cluster of [kafka, started]) await run(cluster, [], { brokerConfig, ...approving() });
      assert.deepEqual([kafka.brokerConfig.size, started.brokerConfig.size], [0, 1]);
      await run(kafka, [], { brokerConfig, ...approving(approval) });
      assert.equal(kafka.brokerConfig.size, 1);
    });

    it("is applied after a topic has got its own limit", async () => {
      const kafka = fakeKafka({ a: existing(keeping(1)) });
      kafka.before = () => {
        if (kafka.brokerConfig.size > 0) assert.equal(kafka.topics.get("a")?.config["retention.bytes"], "-1");
      };
      await run(kafka, [topic("a", keeping(1, { "retention.bytes": "-1" }))], { brokerConfig, ...approving(approval) });
      assert.equal(kafka.brokerConfig.size, 1);
    });

    it("waits for a refused topic that should get its own limit", async () => {
      const kafka = fakeKafka({ a: existing({ ...keeping(1), partitions: 4 }) });
      const { code } = await run(kafka, [topic("a", keeping(1, { "retention.bytes": "-1" }))], {
        brokerConfig,
        ...approving(approval),
      });
      assert.deepEqual([code, changes(kafka)], [3, []]);
    });

    it("waits for a refused topic that should become compacted, because the plan lists no limit for it", async () => {
      const kafka = fakeKafka({ a: existing({ ...keeping(1), partitions: 4 }) });
      const compaction = "a: cleanup.policy delete → compact: all but the last record of each key are deleted";
      const { code } = await run(kafka, [topic("a", keeping(1, { "cleanup.policy": "compact" }))], {
        brokerConfig,
        ...approving(approval, compaction),
      });
      assert.deepEqual([code, changes(kafka)], [3, []]);
    });

    it("does not wait for a topic that was compacted by hand, to which the limit does not apply", async () => {
      const kafka = fakeKafka({ a: existing(keeping(1, { "cleanup.policy": "compact" })) });
      const { code } = await run(kafka, [topic("a", keeping(1))], { brokerConfig, ...approving(approval) });
      assert.deepEqual([code, kafka.brokerConfig.size], [0, 1]);
    });

    it("waits for the index of tiered storage, if the index cannot get its own limit", async () => {
      const kafka = fakeKafka({ [REMOTE_LOG_METADATA_TOPIC]: existing({ config: { "retention.ms": "-1" } }) });
      kafka.answer = (_call, name) => (name === REMOTE_LOG_METADATA_TOPIC ? POLICY_VIOLATION : 0);
      const { code } = await run(kafka, [], { brokerConfig, ...approving(approval) });
      assert.deepEqual([code, changes(kafka)], [1, []]);
    });

    it("does not fail an adoption, in which the brokers already have the default from their file", async () => {
      const kafka = fakeKafka({ a: existing(keeping(1)) });
      kafka.brokerFile.set("log.retention.bytes", "1024");
      const declared = [topic("a", keeping(1, { "retention.bytes": "512" }))];
      const { code, lines } = await run(kafka, declared, { brokerConfig, ...approving() });
      assert.deepEqual([code, kafka.brokerConfig.size], [0, 1], lines.join("\n"));
      assert.deepEqual(kafka.topics.get("a")?.config, keeping(1).config);
    });
  });
});

describe("changes that wait for a successful deployment", () => {
  const user = (name: string) =>
    ({ name, state: "present", logins: [name], accounts: [`cert:${name}:2`], acls: [], quotas: {} }) as const;
  const [first, second] = passwordRotationUsernames("shop");
  const irreversible = [
    { kind: "finalise", features: [] },
    { kind: "delete", topic: "old", partitions: 1 },
  ] as const;
  const switches = [
    { kind: "rights", login: "cert:shop:1", add: [], remove: [] },
    { kind: "rights", login: "cert:shop:2", add: [], remove: [] },
    { kind: "credential", login: first, change: "lock" },
    { kind: "credential", login: second, change: "create" },
  ] as const;
  const revocations = [
    { kind: "credential", login: "billing", change: "lock" },
    { kind: "rights", login: "cert:billing:1", add: [], remove: [] },
  ] as const;
  const select = (refused: string[], isDriftCheck = false) =>
    selectApplicableActions([...irreversible, ...switches, ...revocations], {
      refusedTopics: new Set(refused),
      isConfigRejected: false,
      approvedByName: new Set(["old"]),
      isDriftCheck,
      declared: [],
      actual: new Map(),
      defaults: {},
      users: [user("shop"), user("billing")],
    });

  it("are irreversible changes and switches of credentials, if a topic is refused", () => {
    assert.deepEqual(select(["a"]), { applicable: revocations, waiting: [...irreversible, ...switches] });
    assert.deepEqual(select([]).waiting, []);
  });

  it("are switches of credentials in every drift check", () => {
    assert.deepEqual(select([], true).waiting, switches);
  });
});
