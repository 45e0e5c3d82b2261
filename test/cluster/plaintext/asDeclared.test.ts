/** Checks the result of deploying SelfMonitor's staging environment on real pods, which has three brokers on KRaft. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { readClusterFromBrokers } from "../../../cli/import/brokers.ts";
import { generateImportedStackFile } from "../../../cli/import/stackFile.ts";
import { VERIFY_CHECKS } from "../../../components/verify/job/checks.ts";
import { EMBEDDED_NODE_ZONE } from "../../../local/layout.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import {
  brokerSettings,
  setTopicConfig,
  topicFacts,
  topicNames,
  untilInSync,
  withAdmin,
} from "../../support/clients/kafkaAdmin.ts";
import { PLAINTEXT_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../../support/settings/selfMonitor.ts";

describe("three brokers: SelfMonitor's staging case", function () {
  this.timeout(900_000);
  const platform = usePlatform(PLAINTEXT_PLATFORM);

  it("R-BRK-01 R-CRD-28 three brokers and three dedicated controllers are Ready", async () => {
    const names = async (app: string) =>
      (await platform().pods.untilReady(app, 3)).map(({ metadata }) => metadata?.name);
    assert.deepEqual(await names("kafka"), ["kafka-0", "kafka-1", "kafka-2"]);
    assert.deepEqual(await names("kafka-controller"), [
      "kafka-controller-0",
      "kafka-controller-1",
      "kafka-controller-2",
    ]);
  });

  it("the broker's JVM uses the image's class archive", async () => {
    const maps = readFileSync(`/proc/${await platform().pods.mainProcess("kafka-0")}/maps`, "utf8");
    assert.match(maps, /\/opt\/kafka\/kafka\.jsa$/m);
  });

  it("R-VAL-01 R-VAL-14 the namespace exists, and every volume claim in it is bound", async () => {
    const { core } = platform().pods;
    const namespace = await core.readNamespace({ name: platform().stack.namespace });
    assert.equal(namespace.status?.phase, "Active");
    const { items } = await core.listNamespacedPersistentVolumeClaim({ namespace: platform().stack.namespace });
    const claims = items.map(({ metadata, status }) => `${metadata?.name ?? ""} ${status?.phase ?? ""}`);
    const nodes = ["kafka", "kafka-controller"].flatMap((set) => [0, 1, 2].map((ordinal) => `${set}-${ordinal}`));
    assert.deepEqual(claims.sort(), nodes.map((node) => `data-${node} Bound`).sort());
  });

  it("R-TOP-03 R-TOP-05 exactly the 11 declared topics exist, with their configs and three replicas each", async () => {
    assert.deepEqual(await topicNames(platform().client), SELFMONITOR_TOPIC_NAMES.toSorted());
    assert.deepEqual(await topicFacts(platform().client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    await untilInSync(platform().client, SELFMONITOR_TOPIC_NAMES);
  });

  it("an import of the running cluster gives a stack file with the same topics", async () => {
    const { text, errors } = generateImportedStackFile(
      await readClusterFromBrokers(platform().client.brokers.map(String), undefined),
    );
    assert.deepEqual(errors, []);
    const { config } = parse(text) as { config: Record<string, unknown> };
    const input = Object.fromEntries(
      Object.entries(config).map(([key, value]) => [key.replace("kafka-platform:", ""), value]),
    );
    const { kafka, topics } = loadSettings(input, { today: "2026-12-01" }).settings;
    assert.equal(kafka.replicas, 3);
    const expected = selfMonitorTopics(3);
    for (const { name, partitions, replicationFactor, config: own } of topics.items) {
      const { partitions: count, config: set } = expected[name] ?? {};
      assert.deepEqual([partitions, replicationFactor], [count, 3], name);
      for (const [key, value] of Object.entries(set ?? {})) assert.equal(own[key], value, `${name} ${key}`);
    }
    assert.deepEqual(topics.items.map(({ name }) => name).sort(), SELFMONITOR_TOPIC_NAMES.toSorted());
  });

  it("R-BRK-09 R-BRK-25 the brokers use three replicas and min.insync.replicas=2, including for offsets and transactions", async () => {
    const wanted = {
      "min.insync.replicas": "2",
      "offsets.topic.replication.factor": "3",
      "transaction.state.log.replication.factor": "3",
      "transaction.state.log.min.isr": "2",
    };
    for (const broker of [0, 1, 2]) {
      assert.deepEqual(await brokerSettings(platform().client, broker, Object.keys(wanted)), wanted);
    }
    // A topic without explicit values shows the effective defaults, wherever they are configured.
    const [made] = await withAdmin(platform().client, (admin) =>
      admin.createTopics({ topics: ["by.default"], partitions: -1, replicas: -1 }),
    );
    assert.deepEqual([made?.partitions, made?.replicas], [4, 3]);
  });

  it("R-VAL-02 R-VAL-03 R-VAL-06 R-VAL-07 R-VAL-15 the deployment's verify Job succeeds, and logs each applicable check as ok", async () => {
    const { succeeded, log } = await platform().pods.jobLog("kafka-verify");
    assert.ok(succeeded, log);
    const ids = ["R-VAL-02", "R-VAL-03", "R-VAL-06", "R-VAL-07", "R-VAL-08", "R-VAL-12", "R-VAL-13", "R-VAL-15"];
    for (const { title } of VERIFY_CHECKS.filter((check) => ids.includes(check.id))) {
      assert.match(log, new RegExp(`^ok +${title}: `, "m"));
    }
    assert.match(log, /^verify: \d+ ok, 0 failed/m);
    assert.doesNotMatch(log, /disks have room|not throttled/, "a deployment must be able to repair a full disk");
  });

  it("`status` reads the nodes, the quorum and the disks through port-forwards", async () => {
    const { health, problems, unseen, nodes, quorums } = await platform().stack.status();
    assert.deepEqual({ health, problems, unseen }, { health: "healthy", problems: [], unseen: [] });
    assert.equal(nodes.filter(({ disk, zone }) => disk && zone).length, 3);
    assert.deepEqual(quorums[0]?.members, ["kafka-controller-0", "kafka-controller-1", "kafka-controller-2"]);
  });

  it("R-VAL-18 `verify` passes on the running stack, and reports a deleted Service and a changed topic config", async () => {
    const { healthy, lines } = await platform().stack.verify();
    assert.ok(healthy, lines.join("\n"));
    for (const title of [
      "disks have room",
      "producers are not throttled",
      "internal topics replicated",
      "data claims have their size",
    ]) {
      assert.match(lines.join("\n"), new RegExp(`^ok +${title}: `, "m"));
    }
    await platform().pods.core.deleteNamespacedService({ namespace: platform().stack.namespace, name: "kafka-1" });
    await setTopicConfig(platform().client, "fraud.alerts", "retention.ms", "1000000");
    const after = await platform().stack.verify();
    const { problems } = await platform().stack.status();
    await setTopicConfig(platform().client, "fraud.alerts", "retention.ms", "7776000000");
    await platform().up({}, { refresh: true });
    await platform().pods.core.readNamespacedService({ namespace: platform().stack.namespace, name: "kafka-1" });
    assert.equal(after.healthy, false);
    assert.equal(problems[0]?.message, "Service kafka-1 is missing.");
    assert.match(after.lines.join("\n"), /^FAIL +Services of the brokers exist: found no Service kafka-1\./m);
    assert.match(
      after.lines.join("\n"),
      /^FAIL +topics as declared: 1 difference.*\n +fraud\.alerts: retention\.ms: Kafka has 1000s, the stack file says 90d\./m,
    );
  });

  it("R-BRK-17 R-BRK-18 each broker's rack is the zone of its Kubernetes node", async () => {
    const racks = await withAdmin(platform().client, async (admin) => {
      const { brokers } = await admin.metadata({ topics: [], forceUpdate: true });
      return [...brokers.values()].map(({ rack }) => rack);
    });
    assert.deepEqual(racks, [EMBEDDED_NODE_ZONE, EMBEDDED_NODE_ZONE, EMBEDDED_NODE_ZONE]);
  });
});
