/** The zones in the output of `verify`, against an API server on loopback. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { VerifyInput } from "../../../../components/verify/job/index.ts";
import { formatZoneReportLine, type ReplicaZoneOutcome } from "../../../../components/verify/zoneReport.ts";
import { verify } from "../../../../deploy/cluster/verify.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";

const DEDICATED = { controllers: { mode: "dedicated", replicas: 3 }, rackAwareness: { enabled: true } } as const;
const NONE = { count: 0, examples: [] };
const SPREAD = { racks: { 0: "a", 1: "b", 2: "c" }, topics: 7, concentrated: {}, withoutSpare: NONE };

describe("deploy: the zones in verify", () => {
  let folder: string;
  let api: FakeJobs;
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-verify-"));
    api = await startFakeJobs();
    api.jobs.push({
      metadata: { name: "kafka-verify-0a1b2c3d", labels: {} },
      spec: { template: { spec: { containers: [{ name: "verify", command: ["verify", '{"spec":"spec.json"}'] }] } } },
      status: {},
    });
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });

  /** Adds a ready pod for each letter of `zones`. The pod of a `-` has no Kubernetes node. */
  function place(app: string, zones: string, copiesLabel = false, statefulSet = app): void {
    for (const [ordinal, zone] of zones.split("").entries()) {
      const name = `${statefulSet}-${ordinal}`;
      api.nodes.set(`node-${zone}`, { metadata: { labels: { [ZONE_LABEL]: zone } } });
      api.others.push({
        metadata: { name, namespace: "kafka", labels: { app, ...(copiesLabel ? { [ZONE_LABEL]: zone } : {}) } },
        spec: zone === "-" ? {} : { nodeName: `node-${zone}` },
        status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
      });
    }
  }
  function forbidNodes(): void {
    api.disturb = (call) => (call.includes("/nodes/") ? 403 : undefined);
  }
  async function run(settings: SettingsInput, outcome?: ReplicaZoneOutcome): Promise<string> {
    const configFile = join(folder, "Pulumi.dev.yaml");
    const config = Object.entries({ preset: "none", ...settings }).map(([key, value]) => [
      `kafka-platform:${key}`,
      value,
    ]);
    writeFileSync(configFile, JSON.stringify({ config: Object.fromEntries(config) as object }));
    api.log = ["verify: 0 ok, 0 failed, 0 skipped", ...(outcome ? [formatZoneReportLine(outcome)] : [])].join("\n");
    const { healthy, lines } = await verify("dev", { configFile, env: { KUBECONFIG: api.kubeconfig } });
    assert.equal(healthy, true);
    return lines.join("\n");
  }

  it("shows the zones of each StatefulSet, and passes the brokers' zones to the agent", async () => {
    place("kafka", "abc");
    place("kafka-controller", "cab");
    assert.deepEqual((await run(DEDICATED, SPREAD)).split("\n"), [
      "ok    zones of kafka: a (kafka-0), b (kafka-1), c (kafka-2)",
      "ok    zones of kafka-controller: a (kafka-controller-1), b (kafka-controller-2), c (kafka-controller-0)",
      "ok    quorum survives the loss of a zone: at least 2 of 3 voters remain",
      "ok    topics survive the loss of a zone: 7/7",
      "ok    racks match the zones of the nodes: 3/3",
      "verify: 5 ok, 0 failed, 0 skipped",
    ]);
    const input = JSON.parse(api.jobs.at(-1)?.spec.template.spec.containers[0]?.command[1] ?? "") as VerifyInput;
    assert.deepEqual(input, { spec: "spec.json", brokerZones: { 0: "a", 1: "b", 2: "c" } });
  });

  it("shows each pool that has brokers, and identifies its brokers by id", async () => {
    place("kafka", "aa", false, "kafka-a");
    place("kafka", "b", false, "kafka-b");
    place("kafka-controller", "cab");
    const pools = { a: { firstId: 10, replicas: 2 }, b: { firstId: 30, replicas: 1 } };
    const racks = { 10: "a", 11: "c", 30: "b" };
    const lines = (await run({ ...DEDICATED, kafka: { replicas: 0, pools } }, { ...SPREAD, racks })).split("\n");
    assert.deepEqual(lines.slice(0, 5), [
      "ok    zones of kafka-a: a (kafka-a-0, kafka-a-1)",
      "ok    zones of kafka-b: b (kafka-b-0)",
      "ok    zones of kafka-controller: a (kafka-controller-1), b (kafka-controller-2), c (kafka-controller-0)",
      "ok    quorum survives the loss of a zone: at least 2 of 3 voters remain",
      "ok    topics survive the loss of a zone: 7/7",
    ]);
    assert.match(lines[5] ?? "", /^warn {2}racks .*: kafka-a-1 has rack c in zone a\. /);
    const input = JSON.parse(api.jobs.at(-1)?.spec.template.spec.containers[0]?.command[1] ?? "") as VerifyInput;
    assert.deepEqual(input.brokerZones, { 10: "a", 11: "a", 30: "b" });
  });

  it("warns of the quorum, topics and racks without failing", async () => {
    place("kafka", "bab");
    place("kafka-controller", "baa");
    const concentrated = { b: { count: 9, examples: ["audit", "orders", "payments"] } };
    const text = await run(DEDICATED, { ...SPREAD, concentrated, withoutSpare: { count: 1, examples: ["scratch"] } });
    assert.match(text, /^warn {2}quorum .* loss of a \(kafka-controller-1, kafka-controller-2\) would leave 1 of 3 /m);
    assert.match(text, /^warn {2}topics .* loss of b would take 9 topics \(such as audit, orders, payments\) below/m);
    assert.match(text, /^warn {2}topics .* single replica would take 1 topic \(scratch\) below/m);
    assert.match(text, /^warn {2}racks .*: kafka-0 has rack a in zone b, /m);
    assert.match(text, /, correct the racks and add brokers in a third zone, and then run `rebalance`$/m);
    assert.match(text, /, 4 warnings$/);
  });

  it("recommends a rebalance for topics with too many replicas in one zone, once the brokers have racks", async () => {
    place("kafka", "abc");
    place("kafka-controller", "abc");
    const outcome = { ...SPREAD, concentrated: { b: { count: 1, examples: ["orders"] } } };
    assert.match(
      await run(DEDICATED, outcome),
      /below min\.insync\.replicas\. Run `rebalance` to spread the replicas$/m,
    );
    assert.match(await run(DEDICATED, { ...outcome, racks: {} }), /, enable rackAwareness, and then run `rebalance`$/m);
  });

  it("checks ZooKeeper, also without rack awareness", async () => {
    place("kafka", "abc");
    place("zookeeper", "aab");
    const text = await run(
      { coordination: { mode: "zookeeper" }, zookeeper: { replicas: 3 } },
      { ...SPREAD, racks: {} },
    );
    assert.match(text, /^warn {2}ZooKeeper .* loss of a \(zookeeper-0, zookeeper-1\)/m);
    assert.match(text, /^ok {4}topics survive/m);
  });

  it("skips the quorum check if the zone of a voter is unknown", async () => {
    place("kafka", "abc");
    place("kafka-controller", "ab-");
    assert.match(await run(DEDICATED, SPREAD), /^skip {2}quorum .*: no zone is known for kafka-controller-2$/m);
  });

  it("prints one line for a stack in one zone, unless it is a production stack with rack awareness", async () => {
    place("kafka", "aaa");
    place("kafka-controller", "aaa");
    assert.equal(await run(DEDICATED, SPREAD), "ok    zones: all pods are in a\nverify: 1 ok, 0 failed, 0 skipped");
    const text = await run({ ...DEDICATED, environment: "prod" }, SPREAD);
    assert.match(text, /^warn {2}quorum .* would leave 0 of 3 voters/m);
    assert.match(text, /^warn {2}topics .* all running brokers are in one zone/m);
  });

  it("uses the brokers' racks if it may not read nodes, and reports the skipped check", async () => {
    place("kafka", "aab");
    forbidNodes();
    const combined = { controllers: { mode: "combined" }, rackAwareness: { enabled: true } } as const;
    const text = await run(combined, { ...SPREAD, racks: { 0: "a", 1: "a", 2: "b" } });
    assert.match(
      text,
      /^skip {2}zones: this account may not get nodes, so only the brokers' racks are known \(a, b\)/m,
    );
    assert.match(text, /^warn {2}quorum .* loss of a \(kafka-0, kafka-1\)/m);
    assert.doesNotMatch(text, /racks match/);
  });

  it("needs no permission to read nodes if Kubernetes has copied the zone labels to the pods", async () => {
    place("kafka", "abc", true);
    place("kafka-controller", "abb", true);
    forbidNodes();
    assert.match(await run(DEDICATED, SPREAD), /^warn {2}quorum .* loss of b /m);
  });

  it("skips the topics if the agent is too old to report them, or could not read them", async () => {
    place("kafka", "abc");
    assert.match(await run(DEDICATED), /^skip {2}topics .* earlier release/m);
    assert.match(await run(DEDICATED, { error: "no broker answers" }), /^skip {2}topics .*: no broker answers$/m);
  });
});
