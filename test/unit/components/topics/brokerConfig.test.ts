import assert from "node:assert/strict";
import * as fc from "fast-check";
import { prepareDynamicQuorum } from "../../../../components/rollout/job/settle/prepareQuorum.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { parseBrokerConfigFile, renderBrokerConfigFile } from "../../../../components/topics/brokerConfigFile.ts";
import {
  isThreadCountKey,
  nextThreadCountStep,
  planBrokerConfig,
} from "../../../../components/topics/job/brokerConfig.ts";
import { reconcileCluster } from "../../../../components/topics/job/reconcile.ts";
import { knownConfigKeys } from "../../../../kafka/catalogue/catalogue.ts";
import { defaultMetadataVersion, finalisedFeatureLevels, metadataVersionLevel } from "../../../../kafka/features.ts";
import { KAFKA_VERSION_LINES } from "../../../../kafka/versions.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";

/** Runs `reconcile` against a fake cluster without topics. */
async function run(
  kafka: FakeKafka,
  brokerConfig: Record<string, string> | undefined,
  check = false,
  metadataVersion?: string,
) {
  const lines: string[] = [];
  let document = "";
  const out = createReporter(true, {
    out: { write: (text: string) => (document += text) },
    err: { write: (text: string) => lines.push(text.trimEnd()) },
  });
  const options = { brokers: ["kafka:9092"], check, unattended: false, wait: true, deadline: Date.now() + 1_500 };
  const code = await reconcileCluster(kafka.cluster, { topics: [], brokerConfig, metadataVersion }, options, out);
  return { code, lines, report: JSON.parse(document) as Record<string, unknown> };
}
const sent = (kafka: FakeKafka) => kafka.calls.filter((call) => call.startsWith("IncrementalAlterConfigs"));

describe("reconciling the broker configuration", () => {
  it("sets declared configs, resets the others, and changes nothing in a second run", async () => {
    const kafka = fakeKafka();
    kafka.brokerConfig.set("message.max.bytes", "5");
    const first = await run(kafka, { "num.io.threads": "16" });
    assert.equal(first.code, 0, first.lines.join("\n"));
    assert.equal(first.lines[0], "~ configure brokers  message.max.bytes 5 → default, num.io.threads default → 16");
    assert.equal(first.lines[1], "plan: 2 broker configs to change, 0 unchanged, 0 unmanaged");
    assert.deepEqual([...kafka.brokerConfig], [["num.io.threads", "16"]]);
    kafka.calls.length = 0;
    const second = await run(kafka, { "num.io.threads": "16" });
    assert.deepEqual([second.code, kafka.calls], [0, ["ListPartitionReassignments", "Metadata", "DescribeConfigs"]]);
  });

  it("rewrites a config whose value brokers hide without reporting drift, and resets it if it is undeclared", () => {
    const found = { "prometheus.metrics.reporter.allowlist": null };
    const wanted = { "prometheus.metrics.reporter.allowlist": "kafka_.*" };
    assert.deepEqual(
      planBrokerConfig(wanted, found).map(({ to }) => to),
      ["kafka_.*"],
    );
    assert.deepEqual(planBrokerConfig(wanted, found, false), []);
    assert.deepEqual(
      planBrokerConfig({}, found, false).map(({ to }) => to),
      [null],
    );
  });

  it("reports drift with --check and changes nothing", async () => {
    const kafka = fakeKafka();
    const { code, lines } = await run(kafka, { "num.io.threads": "9" }, true);
    assert.deepEqual([code, sent(kafka)], [2, []]);
    assert.match(lines.at(-1) ?? "", /^drift: 1 change needed/);
  });

  it("neither reads nor changes broker configs if no configuration is given", async () => {
    const kafka = fakeKafka();
    kafka.brokerConfig.set("message.max.bytes", "5");
    assert.equal((await run(kafka, undefined)).code, 0);
    assert.deepEqual(kafka.calls, ["ListPartitionReassignments", "Metadata"]);
  });

  it("does not reset the throttle of a running reassignment", async () => {
    const kafka = fakeKafka();
    kafka.brokerConfig.set("leader.replication.throttled.rate", "1000");
    assert.equal((await run(kafka, {})).report["outcome"], "unchanged");
  });

  it("changes thread counts in steps that brokers accept, and logs the steps", async () => {
    const kafka = fakeKafka();
    kafka.brokerFile.set("log.cleaner.threads", "16");
    const { code, lines } = await run(kafka, { "num.io.threads": "100", "log.cleaner.threads": "2" });
    assert.equal(code, 0, lines.join("\n"));
    assert.deepEqual(
      [kafka.brokerConfig.get("num.io.threads"), kafka.brokerConfig.get("log.cleaner.threads")],
      ["100", "2"],
    );
    assert.equal(sent(kafka).filter((call) => !call.endsWith("?")).length, 4);
    assert.ok(
      lines.includes(
        "brokers: log.cleaner.threads at 8 as a step towards 2, num.io.threads at 16 as a step towards 100",
      ),
    );
  });

  it("lowers a thread count in steps before it resets the count to the default", async () => {
    const kafka = fakeKafka();
    kafka.brokerConfig.set("num.io.threads", "40");
    const { code, lines } = await run(kafka, {});
    assert.equal(code, 0, lines.join("\n"));
    assert.deepEqual([...kafka.brokerConfig], []);
    assert.ok(lines.includes("brokers: num.io.threads at 10 as a step towards its default"), lines.join("\n"));
  });

  it("sends only the validation request if the brokers reject a config, and reports their error", async () => {
    const kafka = fakeKafka();
    const { code, report } = await run(kafka, { "no.such.key": "1" });
    assert.deepEqual([code, sent(kafka)], [1, ["IncrementalAlterConfigs?"]]);
    assert.deepEqual(report["failures"], [{ topic: "brokers", message: "INVALID_REQUEST: broker says 42" }]);
  });

  it("fails and identifies the broker if a broker does not apply the cluster-wide value", async () => {
    const kafka = fakeKafka();
    type Call = typeof kafka.cluster.call;
    const stubborn = { name: "message.max.bytes", value: "7", configSource: 4, synonyms: [] };
    const cluster = {
      ...kafka.cluster,
      call: ((target, name, ...args) =>
        name === "DescribeConfigs" && JSON.stringify(args).includes('"resourceName":"1"')
          ? Promise.resolve({ results: [{ resourceName: "1", errorCode: 0, configs: [stubborn] }] })
          : kafka.cluster.call(target, name, ...args)) as Call,
    };
    await assert.rejects(run({ ...kafka, cluster }, { "message.max.bytes": "9" }), {
      message: /^broker 1 runs with message.max.bytes=7 although the cluster has 9/,
    });
  });

  it("accepts a per-broker override", async () => {
    const kafka = fakeKafka();
    kafka.brokerOwn.set("2 message.max.bytes", "7");
    assert.equal((await run(kafka, { "message.max.bytes": "9" })).code, 0);
  });

  it("overrides a removed key with Kafka's default while the brokers' file still sets it, and then resets it", async () => {
    const kafka = fakeKafka();
    kafka.brokerFile.set("message.max.bytes", "9");
    kafka.brokerConfig.set("message.max.bytes", "9");
    const removed = await run(kafka, {});
    assert.equal(removed.lines[0], "~ configure brokers  message.max.bytes 9 → 1048588");
    assert.equal((await run(kafka, {}, true)).code, 0, "which is no drift");
    kafka.brokerFile.clear();
    const restarted = await run(kafka, {});
    assert.equal(restarted.lines[0], "~ configure brokers  message.max.bytes 1048588 → default");
    assert.deepEqual([...kafka.brokerConfig], []);
  });

  it("recognizes the keys that set the size of a thread pool", () => {
    const pools = knownConfigKeys("4.3.1", "broker").filter(isThreadCountKey);
    for (const key of [
      "num.io.threads",
      "num.recovery.threads.per.data.dir",
      "num.replica.fetchers",
      "background.threads",
    ])
      assert.ok(pools.includes(key), key);
    assert.ok(pools.includes("remote.log.manager.copier.thread.pool.size"));
    assert.ok(!pools.includes("message.max.bytes"));
  });

  it("reaches any thread count by at most doubling or halving it in each step", async () => {
    const size = fc.integer({ min: 1, max: 5_000 });
    await fc.assert(
      fc.property(size, size, (start, goal) => {
        let now = start;
        for (let step = 0; now !== goal; step += 1) {
          assert.ok(step < 32);
          const next = Number(nextThreadCountStep([{ value: String(now), fallback: null }], String(goal)));
          assert.ok(next <= now * 2 && next >= Math.floor(now / 2) && next !== now);
          now = next;
        }
      }),
    );
    const pool = (value: string | null) => ({ value, fallback: "8" });
    assert.equal(nextThreadCountStep([pool("4"), pool("6")], "32"), "8");
    assert.equal(nextThreadCountStep([pool("x"), pool(null)], "32"), "32");
    assert.deepEqual(
      ["40", "20", "16"].map((value) => nextThreadCountStep([pool(value)], null)),
      ["20", "10", null],
    );
  });

  it("reads back its config file unchanged, and rejects an invalid file with the file's name", () => {
    const config = { b: "1", a: 'x "y"' };
    assert.deepEqual(parseBrokerConfigFile("f", renderBrokerConfigFile(config)), config);
    assert.equal(renderBrokerConfigFile(config), renderBrokerConfigFile({ a: 'x "y"', b: "1" }));
    assert.throws(() => parseBrokerConfigFile("f", "{"), { message: /^f: expected a JSON object/ });
    assert.throws(() => parseBrokerConfigFile("f", "[]"), { message: /^f: found \[\], expected an object/ });
    assert.throws(() => parseBrokerConfigFile("f", '{"a":1}'), {
      message: "f: found a: 1, expected a string, because Kafka's config values are strings",
    });
  });
});

describe("finalising cluster features", () => {
  /** Creates a cluster that was formatted by Kafka 3.9 and whose brokers run 4.3. */
  const upgraded = () => {
    const kafka = fakeKafka();
    kafka.finalised.set("metadata.version", 21);
    const newest = { ...finalisedFeatureLevels("4.3-IV0"), "kraft.version": 1 };
    for (const [feature, level] of Object.entries(newest)) kafka.supported.set(feature, level);
    return kafka;
  };
  const raise = (kafka: FakeKafka, level: string, check = false) => run(kafka, undefined, check, level);
  const updates = (kafka: FakeKafka) => kafka.calls.filter((call) => call.startsWith("UpdateFeatures"));

  it("raises metadata.version and its dependent features once, but not kraft.version", async () => {
    const kafka = upgraded();
    const { code, lines } = await raise(kafka, "4.1-IV1");
    assert.equal(code, 0, lines.join("\n"));
    assert.equal(
      lines[0],
      "^ finalise metadata.version 3.9-IV0 → 4.1-IV1, group.version 0 → 1, transaction.version 0 → 2, eligible.leader.replicas.version 0 → 1; cannot be undone",
    );
    assert.deepEqual(Object.fromEntries(kafka.finalised), finalisedFeatureLevels("4.1-IV1"));
    kafka.calls.length = 0;
    assert.equal((await raise(kafka, "4.1-IV1")).report["outcome"], "unchanged");
    assert.deepEqual(updates(kafka), []);
  });

  it("never lowers a feature level", async () => {
    const kafka = upgraded();
    kafka.finalised.set("metadata.version", 30);
    kafka.finalised.set("group.version", 1);
    assert.equal((await raise(kafka, "4.0-IV0")).report["outcome"], "unchanged");
    assert.deepEqual([kafka.finalised.get("metadata.version"), updates(kafka)], [30, []]);
  });

  it("reports drift with --check if a feature is not finalised yet", async () => {
    const kafka = upgraded();
    assert.equal((await raise(kafka, "4.3-IV0", true)).code, 2);
    assert.deepEqual(updates(kafka), []);
  });

  it("applies the other changes, and then fails with the controller's error if a node is too old", async () => {
    const kafka = upgraded();
    kafka.supported.set("metadata.version", 29);
    const { code, report, lines } = await run(kafka, { "num.io.threads": "16" }, false, "4.3-IV0");
    assert.deepEqual([code, [...kafka.brokerConfig]], [1, [["num.io.threads", "16"]]]);
    assert.deepEqual(report["failures"], [{ topic: "features", message: "INVALID_UPDATE_VERSION: too old" }]);
    assert.match(
      lines.at(-1) ?? "",
      /^failed: could not finalise the cluster's features; everything else is as declared/,
    );
  });

  it("retries the upgrade to a dynamic quorum if the controller rejects it at first", async () => {
    const answers = [95, 0];
    const asked: string[] = [];
    const call = (_target: unknown, name: string) => {
      asked.push(name);
      if (name === "UpdateFeatures")
        return Promise.resolve({ errorCode: answers.shift(), errorMessage: null, results: [] });
      const replicaDirectoryId = answers.length > 0 ? "00000000-0000-0000-0000-000000000000" : "8a1f";
      return Promise.resolve({ errorCode: 0, topics: [{ partitions: [{ currentVoters: [{ replicaDirectoryId }] }] }] });
    };
    const cluster = { call, close: () => Promise.resolve() } as unknown as FakeKafka["cluster"];
    assert.equal(await prepareDynamicQuorum(cluster, { deadline: Date.now() + 5_000, say: () => undefined }), true);
    assert.deepEqual(asked, ["DescribeQuorum", "UpdateFeatures", "UpdateFeatures", "DescribeQuorum"]);
  });

  it("changes nothing in a cluster without features, such as a ZooKeeper cluster", async () => {
    assert.equal((await raise(fakeKafka(), "3.9-IV0")).report["outcome"], "unchanged");
  });

  it("knows the metadata version level of every Kafka release line", () => {
    const levels = KAFKA_VERSION_LINES.map((line) => metadataVersionLevel(defaultMetadataVersion(`${line}.0`)) ?? 0);
    assert.deepEqual(levels, [21, 25, 27, 29, 30, 33]);
    assert.equal(metadataVersionLevel("4.3"), undefined);
    assert.throws(() => finalisedFeatureLevels("5.0-IV0"), { message: /expected one of 3.9-IV0/ });
  });
});
