import assert from "node:assert/strict";
import { NetworkError, ScramMechanisms } from "@platformatic/kafka";
import { changes, existing, run, topic } from "../../../support/agent/reconcileRun.ts";
import { fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { type FakeKafka, type FakeTopic, fakeKafka } from "../../../support/fakes/fakeKafka.ts";

describe("reconcile", () => {
  it("creates missing topics, and changes nothing in a second run", async () => {
    const kafka = fakeKafka();
    const first = await run(kafka, [topic("a"), topic("b")]);
    assert.deepEqual([first.code, first.report["outcome"]], [0, "applied"]);
    assert.deepEqual([...kafka.topics.keys()], ["a", "b"]);
    kafka.calls.length = 0;
    const second = await run(kafka, [topic("a"), topic("b")]);
    assert.deepEqual([second.code, second.report["outcome"]], [0, "unchanged"]);
    assert.deepEqual(changes(kafka), []);
  });

  it("sets, changes and resets configs of an existing topic without touching the rest", async () => {
    const kafka = fakeKafka({ a: existing({ config: { "retention.ms": "1", "max.message.bytes": "9" } }) });
    const { code, lines } = await run(kafka, [
      topic("a", { config: { "retention.ms": "2", "compression.type": "snappy" } }),
    ]);
    assert.equal(code, 0);
    assert.deepEqual(kafka.topics.get("a")?.config, { "retention.ms": "2", "compression.type": "snappy" });
    assert.deepEqual(changes(kafka), ["IncrementalAlterConfigs"]);
    assert.match(lines[0] ?? "", /^~ alter a {2}compression.type default → snappy, max.message.bytes 9 → default/);
  });

  it("grows partitions", async () => {
    const kafka = fakeKafka({ a: existing() });
    assert.equal((await run(kafka, [topic("a", { partitions: 6 })])).code, 0);
    assert.equal(kafka.topics.get("a")?.partitions, 6);
  });

  it("holds back only a refused topic, and exits with code 3", async () => {
    const kafka = fakeKafka({ a: existing({ partitions: 6 }) });
    const { code, report, out } = await run(kafka, [topic("a"), topic("new")]);
    assert.deepEqual([code, report["outcome"]], [3, "refused"]);
    assert.deepEqual(changes(kafka), ["CreateTopics"]);
    assert.match(
      out.terminationMessage[0] ?? "",
      /^a: partitions: Kafka has 6, the stack file says 3\. .*set partitions=6/,
    );
  });

  it("R-USR-14 locks out a removed user even if the plan or the brokers reject a topic", async () => {
    const gone = { name: "gone", state: "absent", logins: [], acls: [], quotas: {} } as const;
    const brokerEndpoint = { brokers: [], security: { protocol: "SASL_PLAINTEXT" as const } };
    const access = { users: [gone], passwords: new Map(), kept: new Set<string>(), brokerEndpoint };
    const withUser = (kafka: FakeKafka): FakeKafka => {
      kafka.credentials.set("gone", { mechanism: ScramMechanisms.SCRAM_SHA_512, iterations: 4096 });
      return kafka;
    };
    const shrunk = withUser(fakeKafka({ a: existing({ partitions: 12 }) }));
    const refused = await run(shrunk, [topic("a", { partitions: 6 })], { access });
    assert.match(refused.lines.at(-1) ?? "", /^refused: 1 change; applied: 1 change/);
    const unacceptable = withUser(fakeKafka());
    const failed = await run(unacceptable, [topic("a", { config: { "no.such": "key" } })], { access });
    assert.match(failed.lines.at(-1) ?? "", /^failed: the brokers do not accept 1 change; applied: 1 change/);
    assert.deepEqual([refused.code, failed.code], [3, 1]);
    for (const { calls } of [shrunk, unacceptable]) assert.equal(calls.at(-1), "AlterUserScramCredentials");
    const looked = withUser(fakeKafka({ a: existing({ partitions: 12 }) }));
    await run(looked, [topic("a", { partitions: 6 })], { access, check: true });
    assert.ok(!looked.calls.includes("AlterUserScramCredentials"));
  });

  it("refuses to run against a cluster with a different cluster id, and only reads its metadata", async () => {
    const { cluster, calls } = fakeBrokers(3, {});
    const kafka = { ...fakeKafka(), cluster };
    const { code, lines } = await run(kafka, [topic("a")], { clusterId: "another" });
    assert.equal(code, 3);
    assert.deepEqual(calls, ["Metadata"]);
    assert.match(
      lines.at(-1) ?? "",
      /^refused: Kafka cluster MkU3OEVBNTcwNTJENDM2Qg is running here.*for the stack that owns the running cluster/,
    );
  });

  it("refuses to expose an existing topic to the brokers' size limit, and an unattended run skips only that change", async () => {
    const kafka = fakeKafka({ a: existing({ config: { "retention.bytes": "-1" } }) });
    const desired = [topic("a", { config: { "cleanup.policy": "delete", "min.insync.replicas": "2" } }), topic("new")];
    const brokerConfig = { "log.retention.bytes": "1048576" };
    const { code, lines } = await run(kafka, desired, { brokerConfig });
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /^a: retention\.bytes: Kafka has unlimited, the stack file says 1 MiB\. /m);
    const unattended = await run(kafka, desired, { brokerConfig, unattended: true });
    assert.deepEqual([unattended.code, [...kafka.topics.keys()]], [2, ["a", "new"]]);
    assert.equal(kafka.topics.get("a")?.config["retention.bytes"], "-1");
  });

  it("keeps an existing topic compacted until ending compaction is allowed", async () => {
    const kafka = fakeKafka({ a: existing({ config: { "cleanup.policy": "compact" } }) });
    const desired = [topic("a", { config: { "cleanup.policy": "delete" } }), topic("new")];
    const { code, out } = await run(kafka, desired);
    assert.equal(code, 3);
    assert.deepEqual(changes(kafka), ["CreateTopics"]);
    assert.match(
      out.terminationMessage[0] ?? "",
      /^a: cleanup\.policy: Kafka has compact, the stack file says delete\. .*compaction-ended/,
    );
    const unattended = await run(kafka, desired, { unattended: true });
    assert.deepEqual([unattended.code, [...kafka.topics.keys()]], [2, ["a", "new"]]);
    assert.equal(kafka.topics.get("a")?.config["cleanup.policy"], "compact");
    assert.equal((await run(kafka, desired, { endOfCompaction: true })).code, 0);
    assert.equal(kafka.topics.get("a")?.config["cleanup.policy"], "delete");
  });

  it("changes nothing in an unattended run if the brokers took so long that the declared topics may be outdated", async () => {
    const kafka = fakeKafka({ a: existing() });
    const now = Date.now;
    const begun = now();
    // Half a minute passes between reading the declared topics and the brokers' first response.
    Date.now = () => now() + (kafka.calls.length > 0 ? 30_000 : 0);
    try {
      const grown = [topic("a", { partitions: 6 })];
      const options = { deadline: begun + 90_000 };
      const { code, lines } = await run(kafka, grown, { ...options, unattended: true });
      assert.deepEqual([code, changes(kafka)], [1, []]);
      assert.match(lines.join("\n"), /the declared topics may be out of date/);
      kafka.calls.length = 0;
      assert.equal((await run(kafka, grown, options)).code, 0);
    } finally {
      Date.now = now;
    }
  });

  it("holds back only a topic that the brokers would reject, and reports the reason", async () => {
    const kafka = fakeKafka({ a: existing() });
    const desired = [topic("a", { partitions: 6 }), topic("bad", { config: { nonsense: "1" } }), topic("good")];
    const { code, report } = await run(kafka, desired);
    assert.equal(code, 1);
    assert.deepEqual([[...kafka.topics.keys()], kafka.topics.get("a")?.partitions], [["a", "good"], 6]);
    assert.deepEqual(report["failures"], [{ topic: "bad", message: "INVALID_CONFIG: broker says 40" }]);
  });

  it("validates the new topic before it deletes and recreates a topic", async () => {
    const kafka = fakeKafka({ a: existing({ partitions: 6 }) });
    const bad = await run(kafka, [topic("a", { recreate: true, config: { nonsense: "1" } })]);
    assert.deepEqual([bad.code, kafka.topics.get("a")?.partitions], [1, 6]);
    assert.deepEqual(bad.report["failures"], [{ topic: "a", message: "INVALID_CONFIG: broker says 40" }]);
    const good = await run(kafka, [topic("a", { recreate: true })]);
    assert.deepEqual([good.code, kafka.topics.get("a")?.partitions], [0, 3]);
    assert.deepEqual(changes(kafka), ["DeleteTopics", "CreateTopics"]);
  });

  it("deletes a topic that is declared absent", async () => {
    const kafka = fakeKafka({ a: existing(), b: existing() });
    assert.equal((await run(kafka, [topic("a", { state: "absent" })])).code, 0);
    assert.deepEqual([...kafka.topics.keys()], ["b"]);
  });

  it("deletes topics by name if they have no ids", async () => {
    const kafka = fakeKafka({ a: existing(), b: existing() });
    kafka.hasIds = false;
    assert.equal((await run(kafka, [topic("a", { state: "absent" })])).code, 0);
    assert.deepEqual([...kafka.topics.keys()], ["b"]);
  });

  it("does not delete a recreated topic again if a broker still reports the old topic", async () => {
    const kafka = fakeKafka({ a: existing({ partitions: 6 }) });
    const former = kafka.topics.get("a") ?? assert.fail();
    let lost = false;
    let made: FakeTopic | undefined;
    kafka.before = (call) => {
      if (call === "DeleteTopics" && !lost) {
        lost = kafka.topics.delete("a");
        throw new NetworkError("the answer is lost");
      }
      if (made) {
        kafka.topics.set("a", made);
        kafka.before = () => undefined;
      } else if (call === "Metadata" && lost) {
        made = kafka.topics.get("a");
        kafka.topics.set("a", former);
      }
    };
    assert.equal((await run(kafka, [topic("a", { recreate: true })])).code, 0);
    assert.deepEqual(made, existing());
    assert.equal(kafka.topics.get("a"), made);
  });

  it("--check reports drift with exit 2 and changes nothing", async () => {
    const kafka = fakeKafka();
    const { code, report } = await run(kafka, [topic("a")], { check: true });
    assert.deepEqual([code, report["outcome"]], [2, "drift"]);
    assert.ok(kafka.calls.every((call) => /^Metadata|^Describe|^List/.test(call)));
  });

  it("--check exits with code 0 if there is no drift", async () => {
    assert.equal((await run(fakeKafka({ a: existing() }), [topic("a")], { check: true })).code, 0);
  });

  it("plans again if another client creates the same topic concurrently", async () => {
    const kafka = fakeKafka();
    kafka.before = (call) => {
      if (call === "CreateTopics") kafka.topics.set("a", existing({ partitions: 1 }));
      kafka.before = call === "CreateTopics" ? () => undefined : kafka.before;
    };
    const { code } = await run(kafka, [topic("a")]);
    assert.deepEqual([code, kafka.topics.get("a")], [0, existing()]);
    assert.deepEqual(changes(kafka), ["CreateTopics", "CreatePartitions"]);
  });

  it("retries only the topics that failed with a transient error", async () => {
    const kafka = fakeKafka();
    const NOT_CONTROLLER = 41;
    let left = 2;
    kafka.answer = (call, name) => (call === "CreateTopics" && name === "b" && left-- > 0 ? NOT_CONTROLLER : 0);
    assert.equal((await run(kafka, [topic("a"), topic("b")])).code, 0);
    assert.deepEqual(
      kafka.sizes.filter((_, index) => kafka.calls[index] === "CreateTopics"),
      [2, 1, 1],
    );
    assert.deepEqual([...kafka.topics.keys()], ["a", "b"]);
  });

  it("waits until every broker reports leaders for new partitions, unless waiting is disabled", async () => {
    const kafka = fakeKafka();
    let asked = 0;
    kafka.leader = () => ((asked += 1) > 12 ? 0 : -1);
    assert.equal((await run(kafka, [topic("a")])).code, 0);
    assert.ok(asked > 12);
    kafka.leader = () => -1;
    assert.equal((await run(kafka, [topic("a"), topic("b")], { wait: false })).code, 0);
    await assert.rejects(run(kafka, [topic("a"), topic("b"), topic("c")], { deadline: Date.now() + 200 }), {
      message: /^broker \d at broker:909\d: 1 topic of 1 without a leader for every partition, such as c$/,
    });
  });

  it("fails with the broker's message if a transient error lasts until the deadline", async () => {
    const kafka = fakeKafka();
    kafka.answer = () => 41;
    const { code, report } = await run(kafka, [topic("a")], { deadline: Date.now() + 300 });
    assert.deepEqual([code, report["failures"]], [1, [{ topic: "a", message: "NOT_CONTROLLER: broker says 41" }]]);
  });

  it("reports the topics that failed, and still creates the other topics", async () => {
    const kafka = fakeKafka();
    const POLICY_VIOLATION = 44;
    kafka.answer = (_call, name) => (changes(kafka).length > 0 && name === "b" ? POLICY_VIOLATION : 0);
    const { code, report, lines } = await run(kafka, [topic("a"), topic("b")]);
    assert.deepEqual([code, [...kafka.topics.keys()]], [1, ["a"]]);
    assert.deepEqual(report["failures"], [{ topic: "b", message: "POLICY_VIOLATION: broker says 44" }]);
    assert.match(lines.at(-1) ?? "", /^failed: 1 of 2 changes/);
  });

  it("throws an error that is not retriable", async () => {
    const kafka = fakeKafka();
    kafka.before = () => {
      throw new Error("socket closed");
    };
    await assert.rejects(run(kafka, [topic("a")]), { message: "socket closed" });
  });

  it("creates 1,000 topics in batches within the controller's record limit, and reports progress", async () => {
    const kafka = fakeKafka();
    const desired = Array.from({ length: 1_000 }, (_, index) => topic(`t${index}`, { partitions: 12 }));
    const { code, lines } = await run(kafka, desired);
    assert.equal(code, 0);
    const sizes = kafka.sizes.filter((_, index) => kafka.calls[index] === "CreateTopics");
    assert.equal(
      sizes.reduce((sum, size) => sum + size, 0),
      1_000,
    );
    assert.ok(
      sizes.every((size) => size * 14 <= 5_000),
      `sizes ${sizes.join()}`,
    );
    assert.ok(lines.includes("created 1000/1000 topics"));
  });

  it("R-TOP-09 uses the target replica count if all partitions of a topic are being reassigned", async () => {
    const kafka = fakeKafka({ a: { ...existing(), partitions: 1, replicationFactor: 4 } });
    const move = { partitionIndex: 0, replicas: [0, 1, 2, 3], addingReplicas: [3], removingReplicas: [0] };
    kafka.moving = [{ name: "a", partitions: [move] }];
    const { code, report } = await run(kafka, [topic("a", { partitions: 1, replicationFactor: 3 })]);
    assert.deepEqual([code, report["outcome"]], [0, "unchanged"]);
  });

  it("R-TOP-11 skips changes that delete data in an unattended run, applies the others, and exits with code 2", async () => {
    const own = { "min.insync.replicas": "2" };
    const other = existing({ config: { ...own, "retention.ms": "1000" } });
    const kafka = fakeKafka({ gone: existing(), smaller: existing({ partitions: 12 }), other });
    const desired = [
      topic("gone", { state: "absent" }),
      topic("smaller", { partitions: 6, recreate: true }),
      topic("other", { config: { ...own, "retention.ms": "5", "max.message.bytes": "5" } }),
    ];
    const { code, lines } = await run(kafka, desired, { unattended: true });
    assert.equal(code, 2);
    assert.deepEqual([kafka.topics.has("gone"), kafka.topics.get("smaller")?.partitions], [true, 12]);
    assert.deepEqual(kafka.topics.get("other")?.config, { ...own, "max.message.bytes": "5", "retention.ms": "1000" });
    assert.match(lines.at(-1) ?? "", /^drift: 3 changes that only a deployment may make; applied: 1 change/);
    await run(kafka, desired);
    assert.deepEqual([kafka.topics.has("gone"), kafka.topics.get("smaller")?.partitions], [false, 6]);
  });

  it("checks 10,000 unchanged topics with 22 read-only requests", async () => {
    const desired = Array.from({ length: 10_000 }, (_, index) => topic(`t${index}`));
    const kafka = fakeKafka(Object.fromEntries(desired.map((spec) => [spec.name, existing()])));
    assert.equal((await run(kafka, desired)).code, 0);
    assert.deepEqual([...new Set(kafka.calls)], ["ListPartitionReassignments", "Metadata", "DescribeConfigs"]);
    assert.equal(kafka.calls.length, 22);
  });
});
