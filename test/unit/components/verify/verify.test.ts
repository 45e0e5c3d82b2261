import assert from "node:assert/strict";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { VERIFY_CHECKS, type VerifyCheck, type VerifyContext } from "../../../../components/verify/job/checks.ts";
import { runVerifyChecks } from "../../../../components/verify/job/verify.ts";
import { parseVerifySpec, renderVerifySpec, type VerifySpec } from "../../../../components/verify/spec.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";

const SPEC: VerifySpec = {
  mode: "kraft",
  brokers: 3,
  controllers: [0, 1, 2],
  services: [],
  criticalTopics: [{ name: "billing", replicationFactor: 3, minInSyncReplicas: 2 }],
  roundTripTopic: "kafka-platform.verify",
};
const BILLING = { partitions: 2, replicationFactor: 3, config: { "min.insync.replicas": "2" } };

async function run(
  kafka: FakeKafka,
  ids: readonly string[],
  spec: Partial<VerifySpec> = {},
  own?: readonly VerifyCheck[],
) {
  let text = "";
  const out = createReporter(false, { out: { write: (line) => (text += line) }, err: { write: () => "" } });
  const context: VerifyContext = {
    cluster: kafka.cluster,
    options: { brokers: ["kafka:9092"], security: { protocol: "PLAINTEXT" } },
    spec: { ...SPEC, ...spec },
    topics: [{ name: "billing", ...BILLING, state: "present", recreate: false }],
    retry: { deadline: Date.now(), say: () => undefined },
  };
  const checks = own ?? VERIFY_CHECKS.filter((check) => ids.includes(check.id));
  const code = await runVerifyChecks(context, undefined, out, checks);
  return {
    code,
    lines: text
      .trimEnd()
      .split("\n")
      .map((line) => line.replace(/ \(\d+ ms\)$/, "")),
    out,
  };
}

describe("verify", () => {
  it("R-VAL-03 prints one line per check and a summary, and exits with 0", async () => {
    const { code, lines } = await run(fakeKafka({ billing: BILLING }), [
      "R-VAL-03",
      "R-VAL-04",
      "R-VAL-08",
      "R-VAL-09",
      "R-VAL-13",
    ]);
    assert.deepEqual(lines, [
      "ok    brokers registered: 3/3 ",
      "skip  Schema Registry pods: this Job starts only after these pods are ready",
      "ok    topics as declared: 1/1 ",
      "ok    critical topics replicated: billing ",
      "ok    no under-replicated partition: 0 of 2 partitions ",
      "verify: 4 ok, 0 failed, 1 skipped",
    ]);
    assert.equal(code, 0);
  });

  it("continues after a failed check, exits with 1, and puts the failure in the termination message", async () => {
    const { code, lines, out } = await run(fakeKafka({ billing: { ...BILLING, partitions: 1 } }), [
      "R-VAL-08",
      "R-VAL-13",
    ]);
    assert.equal(code, 1);
    assert.match(lines[0] ?? "", /^FAIL {2}topics as declared: 1 difference/);
    assert.match(lines[1] ?? "", /^ +billing: partitions: Kafka has 1, the stack file says 2\./);
    assert.match(lines[2] ?? "", /^ok/);
    assert.deepEqual(
      out.terminationMessage.map((line) => line.slice(0, 24)),
      ["FAIL  topics as declared"],
    );
  });

  it("R-VAL-09 fails if a critical topic has the wrong replication settings", async () => {
    const { lines } = await run(fakeKafka({ billing: { ...BILLING, replicationFactor: 1, config: {} } }), ["R-VAL-09"]);
    assert.match(lines[0] ?? "", /^FAIL .*found replication factor 1, expected 3; billing: found min.insync.replicas/);
  });

  it("R-VAL-16 runs the same checks in ZooKeeper mode, but skips the quorum checks", async () => {
    const ids = ["R-VAL-02", "R-VAL-03", "R-VAL-06", "R-VAL-08"];
    const { code, lines } = await run(fakeKafka({ billing: BILLING }), ids, { mode: "zookeeper", controllers: [] });
    assert.equal(code, 0);
    assert.deepEqual(
      lines.map((line) => line.slice(0, 4)),
      ["skip", "ok  ", "skip", "ok  ", "veri"],
    );
  });

  it("R-VAL-11 queries Connect for its connectors, and lists those that have failed", async () => {
    let state = "RUNNING";
    const server = createServer((_, answer) => {
      const status = { connector: { state: "RUNNING" }, tasks: [{ id: 0, state }] };
      answer.end(JSON.stringify({ shop: { info: { config: {} }, status } }));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    const services = [{ name: "kafka-connect", host: "127.0.0.1", port }];
    const answers = async () => (await run(fakeKafka(), ["R-VAL-11"], { services })).lines[0];
    assert.match((await answers()) ?? "", /^ok .* 1 connector/);
    state = "FAILED";
    assert.match((await answers()) ?? "", /^FAIL .* failed: shop/);
    server.close();
  });

  it("retries a check that fails with a transient error", async () => {
    let left = 1;
    const check: VerifyCheck = {
      id: "R",
      title: "settles",
      run: () => (left-- > 0 ? Promise.reject(new TransientError("not yet")) : Promise.resolve("now")),
    };
    assert.equal((await run(fakeKafka(), [], {}, [check])).code, 0);
  });

  it("includes each of the fifteen required basic checks once", () => {
    const ids = Array.from({ length: 15 }, (_, index) => `R-VAL-${String(index + 1).padStart(2, "0")}`);
    assert.deepEqual(
      VERIFY_CHECKS.map((check) => check.id),
      ids,
    );
  });
});

describe("verify spec", () => {
  it("is unchanged after rendering and parsing", () => {
    assert.deepEqual(parseVerifySpec("f", renderVerifySpec(SPEC)), SPEC);
  });

  it("reports every problem with its path, the value found and the value expected", () => {
    const bad = { ...SPEC, mode: "raft", brokers: 0, controllers: [-1], services: [{ name: "a", host: "" }] };
    assert.throws(() => parseVerifySpec("f", JSON.stringify(bad)), {
      message: [
        'f: mode: found "raft", expected kraft or zookeeper',
        "f: brokers: found 0, expected an integer from 1",
        "f: controllers[0]: found -1, expected an integer from 0",
        'f: services[0].host: found "", expected a text that is not empty',
        "f: services[0].port: found nothing, expected an integer from 1",
      ].join("\n"),
    });
    assert.throws(() => parseVerifySpec("f", "{"), { message: /^f: expected JSON/ });
    assert.throws(() => parseVerifySpec("f", "[]"), { message: "f: the file: found [], expected an object" });
  });
});
