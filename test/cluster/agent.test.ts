/**
 * Runs the agent's bundle as its Job does, against real brokers. The test uses the brokers in $KAFKA_BROKERS, or starts
 * one on loopback. Its topics have names that are unique to this run, and are deleted at the end. Everything else in
 * the cluster is only read.
 */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { bundleAgent } from "../../agent/bundle.ts";
import { type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { renderBrokerConfigFile } from "../../components/topics/brokerConfigFile.ts";
import { type ReconcileInput, reconcileCommand } from "../../components/topics/job/index.ts";
import { VERIFY_CHECKS } from "../../components/verify/job/checks.ts";
import { verifyCommand } from "../../components/verify/job/index.ts";
import { renderVerifySpec } from "../../components/verify/spec.ts";
import { extractZoneReport } from "../../components/verify/zoneReport.ts";
import { renderTopicFile, type TopicSpec } from "../../kafka/topicFile.ts";
import { agentArgv } from "../support/agent/commandInputs.ts";

const PREFIX = `agent-test-${process.pid}-${Date.now()}`;

interface Run {
  readonly code: number | null;
  readonly stdout: string;
  readonly lines: readonly string[];
}

describe("agent against real brokers", function () {
  this.timeout(120_000);
  let folder: string;
  let brokers: string;
  let own: LocalBrokers | undefined;

  const declare = (...specs: (Partial<TopicSpec> & { name: string })[]): string => {
    const topics = join(folder, "topics");
    rmSync(topics, { recursive: true, force: true });
    mkdirSync(topics);
    for (const spec of specs) {
      const name = `${PREFIX}.${spec.name}`;
      const base: TopicSpec = {
        name,
        partitions: 3,
        replicationFactor: 1,
        config: {},
        state: "present",
        recreate: false,
      };
      writeFileSync(join(topics, name), renderTopicFile({ ...base, ...spec, name }));
    }
    return topics;
  };
  const agent = async (...args: string[]): Promise<Run> => {
    const log = join(folder, "termination-log");
    const child = spawn(process.execPath, ["agent.mjs", ...args, "--timeout", "60s", "--termination-log", log], {
      cwd: folder,
      env: { KAFKA_BROKERS: brokers },
      stdio: ["ignore", "pipe", "ignore"],
    });
    const [stdout] = await Promise.all([text(child.stdout), once(child, "exit")]);
    return { code: child.exitCode, stdout, lines: stdout.trimEnd().split("\n") };
  };
  const ownLines = ({ lines }: Run) => lines.filter((line) => line.includes(PREFIX) && !line.includes("unmanaged"));
  const reconcile = (topics: string, order: Partial<ReconcileInput> = {}, ...flags: string[]) =>
    agent(...agentArgv(reconcileCommand.withInput({ topics, ...order })), ...flags);

  const BOTH = [{ name: "a", partitions: 2 }, { name: "b" }];
  /** Asserts that the cluster passes every check, and returns the expectations that it was checked against. */
  const verified = async () => {
    const topics = declare(...BOTH);
    assert.equal((await reconcile(topics)).code, 0);
    const [host = "", port = ""] = (brokers.split(",")[0] ?? "").split(":");
    const spec = join(folder, "spec.json");
    const controllers = (process.env["KAFKA_CONTROLLERS"] ?? "0").split(",").map(Number);
    const expected = {
      mode: "kraft",
      brokers: brokers.split(",").length,
      controllers,
      services: [{ name: "bootstrap", host, port: Number(port) }],
      criticalTopics: [{ name: `${PREFIX}.a`, replicationFactor: 1, minInSyncReplicas: 1 }],
      roundTripTopic: `${PREFIX}.b`,
    } as const;
    writeFileSync(spec, renderVerifySpec(expected));
    const trip = ["--round-trip", `${PREFIX}.a`, "--records", "10"];
    // The report covers topics only if there are two zones.
    const brokerZones = { 0: "a", 1: "b" };
    const good = await agent(
      ...agentArgv(verifyCommand.withInput({ spec, topics, roundTrip: `${PREFIX}.b`, brokerZones })),
      ...trip,
    );
    assert.equal(good.code, 0, good.stdout);
    assert.match(good.stdout, new RegExp(`^ok .*wrote 10, read 10 on ${PREFIX}\\.a`, "m"));
    const { outcome } = extractZoneReport(good.stdout.split("\n"));
    assert.ok(outcome && "withoutSpare" in outcome && outcome.withoutSpare.count > 0, good.stdout);
    const ids = ["R-VAL-02", "R-VAL-03", "R-VAL-06", "R-VAL-07", "R-VAL-08", "R-VAL-12", "R-VAL-13", "R-VAL-15"];
    for (const { title } of VERIFY_CHECKS.filter((check) => ids.includes(check.id))) {
      assert.match(good.stdout, new RegExp(`^ok    ${title}: `, "m"));
    }
    return { spec, expected };
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "agent-cluster-"));
    brokers = process.env["KAFKA_BROKERS"] ?? "";
    if (brokers === "") {
      const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
      own = await startLocalBrokers({
        folder: join(folder, "brokers"),
        libs,
        heap: "320m",
        metadataVersion: "3.9-IV0",
      });
      brokers = own.addresses.join(",");
    }
    writeFileSync(join(folder, "agent.mjs"), (await bundleAgent()).code);
    writeFileSync(join(folder, "termination-log"), "");
  });
  after(async () => {
    if (!folder) return;
    const gone = await reconcile(declare({ name: "a", state: "absent" }, { name: "b", state: "absent" }));
    await own?.stop();
    assert.equal(gone.code, 0, gone.stdout);
    rmSync(folder, { recursive: true });
  });

  it("R-TOP-05 creates the declared topics on the brokers in KAFKA_BROKERS, and has nothing to do in a second run", async () => {
    const topics = declare(
      { name: "a", config: { "retention.ms": "604800000", "min.insync.replicas": "1" } },
      { name: "b" },
    );
    const check = await reconcile(topics, { check: true });
    assert.equal(check.code, 2, check.stdout);
    const first = await reconcile(topics);
    assert.equal(first.code, 0, first.stdout);
    assert.deepEqual(ownLines(first), [
      `+ create ${PREFIX}.a  3 partitions × 1  min.insync.replicas=1  retention.ms=604800000`,
      `+ create ${PREFIX}.b  3 partitions × 1`,
    ]);
    const second = await reconcile(topics);
    assert.deepEqual([second.code, ownLines(second)], [0, []]);
    assert.match(second.lines.at(-1) ?? "", /^no drift: 2 topics as declared/);
  });

  it("R-TOP-09 adds partitions, and refuses only the topic that would lose partitions", async () => {
    const grown = await reconcile(declare({ name: "a", partitions: 6, config: {} }, { name: "b" }));
    assert.equal(grown.code, 0, grown.stdout);
    assert.ok(ownLines(grown).includes(`~ grow ${PREFIX}.a  3 → 6 partitions`));
    const refused = await reconcile(declare({ name: "a" }, { name: "b", partitions: 4 }));
    assert.equal(refused.code, 3, refused.stdout);
    assert.match(
      readFileSync(join(folder, "termination-log"), "utf8"),
      /\.a: partitions: Kafka has 6, the stack file says 3\./,
    );
    const after = await reconcile(declare({ name: "a", partitions: 6 }, { name: "b", partitions: 4 }), { check: true });
    assert.equal(after.code, 0, after.stdout);
  });

  it("R-TOP-10 applies changed configs to an existing topic, and resets undeclared configs", async () => {
    const config = { "compression.type": "snappy", "retention.ms": "86400000" };
    const altered = await reconcile(declare({ name: "b", partitions: 4, config }));
    assert.deepEqual(ownLines(altered), [
      `~ alter ${PREFIX}.b  compression.type default → snappy, retention.ms default → 86400000`,
    ]);
    const fewerConfigs = declare({ name: "b", partitions: 4, config: { "retention.ms": "86400000" } });
    const reset = await reconcile(fewerConfigs);
    assert.deepEqual(ownLines(reset), [`~ alter ${PREFIX}.b  compression.type snappy → default`]);
    assert.equal((await reconcile(fewerConfigs, { check: true })).code, 0);
  });

  it("fails with the broker's error message if one topic is invalid, and applies the changes to other topics", async () => {
    const failed = await reconcile(
      declare({ name: "b", partitions: 5, config: {} }, { name: "c", config: { nonsense: "1" } }),
    );
    assert.equal(failed.code, 1, failed.stdout);
    assert.match(failed.stdout, /^x .*\.c {2}INVALID_CONFIG: Unknown topic config name: nonsense$/m);
    assert.match(readFileSync(join(folder, "termination-log"), "utf8"), /Unknown topic config name: nonsense/);
    const document = await reconcile(declare({ name: "b", partitions: 5 }, { name: "c" }), { check: true }, "--json");
    const { plan } = JSON.parse(document.stdout) as { plan: { actions: { kind: string }[] } };
    assert.deepEqual(
      plan.actions.map((action) => action.kind),
      ["create"],
    );
  });

  it("R-TOP-11 keeps a topic that is no longer declared, and recreates or deletes a topic only on request", async () => {
    const undeclared = await reconcile(declare({ name: "a", partitions: 6 }));
    assert.match(undeclared.stdout, new RegExp(`unmanaged, left alone: .*${PREFIX}\\.b`));
    const recreated = await reconcile(declare({ name: "a", partitions: 2, recreate: true }));
    assert.equal(recreated.code, 0, recreated.stdout);
    const deleted = await reconcile(declare({ name: "a", partitions: 2 }, { name: "b", state: "absent" }));
    assert.deepEqual([deleted.code, ownLines(deleted)], [0, [`- delete ${PREFIX}.b  5 partitions and their records`]]);
  });

  it("sets and resets cluster-wide dynamic broker configs, and changes thread counts in steps", async function () {
    // Do not change the configuration of brokers that the test has not started, because others may use them.
    if (own === undefined) this.skip();
    const topics = declare({ name: "a", partitions: 2 });
    const file = join(folder, "broker-config.json");
    const configure = (config: Record<string, string>, order: Partial<ReconcileInput> = {}) => {
      writeFileSync(file, renderBrokerConfigFile(config));
      return reconcile(topics, { brokerConfig: file, ...order });
    };
    const wanted = {
      "min.insync.replicas": "1",
      "num.io.threads": "40",
      "num.network.threads": "2",
      "log.cleaner.threads": "2",
      "log.retention.ms": "3600000",
    };
    const drift = await configure(wanted, { check: true });
    assert.equal(drift.code, 2, drift.stdout);
    const set = await configure(wanted);
    assert.equal(set.code, 0, set.stdout);
    assert.match(set.stdout, /^~ configure brokers .*num\.io\.threads default → 40/m);
    assert.match(set.stdout, /^brokers: num\.io\.threads at 16 as a step towards 40$/m);
    assert.equal((await configure(wanted, { check: true })).code, 0);
    const refused = await configure({ ...wanted, "log.cleaner.threads": "none" });
    assert.equal(refused.code, 1, refused.stdout);
    assert.match(refused.stdout, /^x brokers {2}INVALID_REQUEST: .*log\.cleaner\.threads/m);
    const { "min.insync.replicas": floor } = wanted;
    const reset = await configure({ "min.insync.replicas": floor });
    assert.equal(reset.code, 0, reset.stdout);
    assert.match(reset.stdout, /num\.io\.threads 40 → default/);
    assert.equal((await configure({ "min.insync.replicas": floor }, { check: true })).code, 0);
  });

  it("passes the verification if the metadata version is older than the brokers' release", async function () {
    if (own === undefined) this.skip();
    await verified();
  });

  it("raises the metadata version once, and never lowers it", async function () {
    if (own === undefined) this.skip();
    const topics = declare({ name: "a", partitions: 2 });
    const at = (metadataVersion: string, order: Partial<ReconcileInput> = {}) =>
      reconcile(topics, { metadataVersion, ...order });
    assert.equal((await at("4.2-IV0", { check: true })).code, 2);
    const raised = await at("4.2-IV0");
    assert.equal(raised.code, 0, raised.stdout);
    assert.match(
      raised.stdout,
      /^\^ finalise metadata.version 3.9-IV0 → 4.2-IV0, group.version 0 → 1, transaction.version 0 → 2, eligible.leader/m,
    );
    const again = await at("4.2-IV0");
    assert.deepEqual([again.code, /finalise/.test(again.stdout)], [0, false], again.stdout);
    const lower = await at("4.0-IV3");
    assert.deepEqual([lower.code, /finalise/.test(lower.stdout)], [0, false], lower.stdout);
    assert.equal((await at("4.3-IV0")).code, 0);
  });

  it("R-VAL-08 R-VAL-12 R-VAL-13 verifies the cluster with a round trip of records, and fails if the quorum or a topic differs", async () => {
    const { spec, expected } = await verified();
    writeFileSync(spec, renderVerifySpec({ ...expected, controllers: [9_999] }));
    const bad = await agent(
      ...agentArgv(verifyCommand.withInput({ spec, topics: declare({ name: "a", partitions: 5 }) })),
      "--json",
    );
    assert.equal(bad.code, 1);
    const { checks } = JSON.parse(bad.stdout) as { checks: { id: string; state: string }[] };
    const failed = checks.filter((check) => check.state === "FAIL").map((check) => check.id);
    assert.ok(failed.includes("R-VAL-02") && failed.includes("R-VAL-08"), failed.join());
  });
});
