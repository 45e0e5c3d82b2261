import assert from "node:assert/strict";
import { KafkaTopics, type KafkaTopicsArgs } from "../../../compat/classes/topics.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { shardConfigMapFiles } from "../../../components/shared/shards.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { testAgentRuntime, testIdentity, testTopic } from "../../support/mocks/fixtures.ts";
import { inputAt, type RecordedResource, resolveOutput, runWithMocks } from "../../support/mocks/world.ts";

const BROKERS = "kafka-0.kafka-headless.kafka.svc.cluster.local:9092";
const CLUSTER = "MkU3OEVBNTcwNTJENDM2Qg";
const args = (change: Partial<KafkaTopicsArgs> = {}): KafkaTopicsArgs => ({
  namespace: "kafka",
  labels: platformLabels("kafka-agent", testIdentity),
  name: "kafka-topics-init",
  topics: [testTopic("user.events", { partitions: 12 }), testTopic("audit.events")],
  brokerConfig: { "num.io.threads": "16" },
  metadataVersion: "4.3-IV0",
  clusterId: CLUSTER,
  brokers: BROKERS,
  agent: testAgentRuntime,
  drift: { schedule: "17 * * * *", action: "repair" },
  ...change,
});
const make = (change?: Partial<KafkaTopicsArgs>) => runWithMocks(() => new KafkaTopics("topics", args(change)));
const topicFiles = (resources: readonly RecordedResource[]) =>
  resources.filter(({ name }) => name.startsWith("topics-files"));
const jobName = async (change?: Partial<KafkaTopicsArgs>) =>
  String(inputAt((await make(change)).one("Job"), "metadata.name"));

interface Pod {
  readonly restartPolicy: string;
  readonly containers: readonly [
    { command: string[]; env: object[]; resources: object; securityContext: object; terminationMessagePolicy: string },
  ];
  readonly volumes: readonly { name: string; projected?: object; configMap?: object }[];
}
const podOf = (resource: RecordedResource, path = "spec.template.spec") => inputAt(resource, path) as Pod;

describe("KafkaTopics", () => {
  it("R-TOP-05 creates topics with a one-shot Job that gets the brokers from KAFKA_BROKERS", async () => {
    const { inventory, one, result } = await make();
    assert.deepEqual(inventory(), [
      "ConfigMap topics-broker-config",
      "ConfigMap topics-files",
      "CronJob topics-drift",
      "Job topics-reconcile",
      "KafkaTopics topics",
    ]);
    const job = one("Job");
    assert.match(String(inputAt(job, "metadata.name")), /^kafka-topics-init-[0-9a-f]{8}$/);
    const [container] = podOf(job).containers;
    assert.deepEqual(container.command.toSpliced(3, 1), ["node", "/opt/agent/agent.mjs", "reconcile"]);
    assert.deepEqual(readCommandInput(reconcileCommand, job), {
      topics: "/etc/kafka-platform/topics",
      brokerConfig: "/etc/kafka-platform/brokers/broker-config.json",
      metadataVersion: "4.3-IV0",
      endOfCompaction: false,
    });
    assert.deepEqual(container.env, [
      { name: "KAFKA_BROKERS", value: BROKERS },
      { name: "CLUSTER_ID", value: CLUSTER },
    ]);
    assert.equal(await resolveOutput(result.job, "job"), inputAt(job, "metadata.name"));
  });

  it("R-TOP-08 stores one ConfigMap key per topic, so that a review shows which topic changes", async () => {
    const { one } = await make();
    const data = inputAt(one("ConfigMap", "topics-files"), "data") as Record<string, string>;
    assert.deepEqual(Object.keys(data), ["audit.events", "user.events"]);
    assert.equal(data["user.events"], "partitions=12\nreplication.factor=1\nretention.ms=604800000\n");
    assert.deepEqual(podOf(one("Job")).volumes.find(({ name }) => name === "inputs-0")?.projected, {
      sources: [{ configMap: { name: "kafka-topics-init" } }],
    });
  });

  it("R-TOP-06 runs again only if a topic, the broker configuration or the agent changes", async () => {
    const before = await jobName();
    assert.equal(await jobName(), before);
    assert.equal(await jobName({ topics: [...args().topics].reverse() }), before, "order is no change");
    assert.notEqual(
      await jobName({ topics: [testTopic("user.events", { partitions: 24 }), testTopic("audit.events")] }),
      before,
    );
    assert.notEqual(await jobName({ brokerConfig: { "num.io.threads": "24" } }), before);
    assert.notEqual(await jobName({ agent: { ...testAgentRuntime, configMap: "kafka-agent-ffffffff" } }), before);
  });

  it("never expires or repeats a Job, and replaces a failed one at the next run", async () => {
    const job = (await make()).one("Job");
    assert.equal(inputAt(job, "spec.ttlSecondsAfterFinished"), undefined);
    assert.equal(inputAt(job, "spec.backoffLimit"), 0, "the agent retries by itself");
    assert.deepEqual(inputAt(job, "spec.podFailurePolicy.rules"), [
      { action: "Ignore", onPodConditions: [{ type: "DisruptionTarget", status: "True" }] },
    ]);
    assert.equal(inputAt(job, "metadata.annotations[pulumi.com/replaceUnready]"), "true");
    const pod = podOf(job);
    assert.equal(pod.restartPolicy, "Never");
    assert.equal(pod.containers[0].terminationMessagePolicy, "FallbackToLogsOnError");
  });

  it("waits for longer than the Job itself may take", async () => {
    const job = (await make()).one("Job");
    const deadline = Number(inputAt(job, "spec.activeDeadlineSeconds"));
    assert.ok(Number.parseInt(job.options.customTimeouts.create, 10) > deadline);
    assert.match(job.options.dependsOn.join(), /topics-files/);
  });

  it("R-NS-05 R-NS-09 runs hardened pods with requests and limits, and no mesh sidecar", async () => {
    const { one } = await make();
    for (const [resource, path] of [
      [one("Job"), "spec.template"],
      [one("CronJob"), "spec.jobTemplate.spec.template"],
    ] as const) {
      const [container] = podOf(resource, `${path}.spec`).containers;
      assert.deepEqual(container.resources, testAgentRuntime.resources);
      assert.deepEqual(container.securityContext, {
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ["ALL"] },
      });
      assert.equal(inputAt(resource, `${path}.metadata.labels[sidecar.istio.io/inject]`), "false");
      assert.equal(inputAt(resource, `${path}.metadata.annotations[linkerd.io/inject]`), "disabled");
      assert.equal(inputAt(resource, `${path}.metadata.labels.app`), "kafka-agent");
    }
  });

  it("repairs drift, only reports it, or has no drift check, depending on the settings", async () => {
    const repair = (await make()).one("CronJob");
    assert.equal(inputAt(repair, "spec.schedule"), "17 * * * *");
    assert.equal(inputAt(repair, "spec.concurrencyPolicy"), "Forbid");
    const { check, unattended } = readCommandInput(reconcileCommand, repair);
    assert.deepEqual([check, unattended], [undefined, true]);
    const report = (await make({ drift: { schedule: "17 * * * *", action: "report" } })).one("CronJob");
    assert.equal(readCommandInput(reconcileCommand, report).check, true);
    assert.deepEqual((await make({ drift: { schedule: null, action: "repair" } })).all("CronJob"), []);
  });

  it("passes the dynamic broker configuration to the Job in a ConfigMap, with one key per line", async () => {
    const { one } = await make({ brokerConfig: { "num.io.threads": "16", "compression.type": "lz4" } });
    const config = one("ConfigMap", "topics-broker-config");
    const text = String(inputAt(config, "data[broker-config.json]"));
    assert.equal(text, '{\n  "compression.type": "lz4",\n  "num.io.threads": "16"\n}\n');
    assert.deepEqual(podOf(one("Job")).volumes.find(({ name }) => name === "inputs-1")?.projected, {
      sources: [{ configMap: { name: inputAt(config, "metadata.name") } }],
    });
    assert.match(one("Job").options.dependsOn.join(), /topics-broker-config/);
  });

  it("passes no metadata version to the Job if the stack has none, as on ZooKeeper", async () => {
    const without = (await make({ metadataVersion: null })).one("Job");
    assert.equal(readCommandInput(reconcileCommand, without).metadataVersion, undefined);
  });

  it("deletes no resource and marks no topic as absent when a topic is removed from the settings", async () => {
    const before = await make();
    const after = await make({ topics: [testTopic("audit.events")] });
    assert.deepEqual(after.inventory(), before.inventory());
    const files = after.one("ConfigMap", "topics-files");
    assert.deepEqual(Object.keys(inputAt(files, "data") as object), ["audit.events"]);
    assert.ok(!String(inputAt(files, "data[audit.events]")).includes("absent"));
  });

  describe("shards", () => {
    const files = (count: number) => Array.from({ length: count }, (_, n) => [`topic-${n}`, "x".repeat(300)] as const);

    it("contain every topic exactly once, and each stays below the size limit of a ConfigMap", () => {
      const shards = shardConfigMapFiles(files(10_000));
      assert.ok(shards.length > 1);
      assert.equal(shards.flatMap((shard) => Object.keys(shard)).length, 10_000);
      for (const shard of shards) assert.ok(JSON.stringify(shard).length < 2 ** 20);
    });

    it("keep every topic in its shard when a topic is added", () => {
      const before = shardConfigMapFiles(files(9000));
      const after = shardConfigMapFiles(files(9001));
      assert.equal(before.length, after.length);
      for (const [index, shard] of before.entries()) {
        for (const name of Object.keys(shard)) assert.ok(name in (after[index] ?? {}), name);
      }
    });

    it("are all mounted into the Job's topics folder", async () => {
      const many = Array.from({ length: 9000 }, (_, n) =>
        testTopic(`topic-${n}`, { config: { "x.y": "z".repeat(200) } }),
      );
      const { all, one } = await make({ topics: many });
      const names = topicFiles(all("ConfigMap")).map((map) => inputAt(map, "metadata.name"));
      assert.ok(names.length > 1);
      const sources = podOf(one("Job")).volumes.find(({ name }) => name === "inputs-0")?.projected as {
        sources: { configMap: { name: string } }[];
      };
      assert.deepEqual(sources.sources.map(({ configMap }) => configMap.name).sort(), [...names].sort());
    });
  });
});
