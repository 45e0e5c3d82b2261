/**
 * Follows one stack through its lifecycle on a real Pulumi engine and a real API server. A deployment must do what its
 * preview showed, a refused deployment must change nothing, a failed deployment must resume, and resources with data
 * must be kept. The tests in test/cluster cover the behaviour of Kafka itself.
 */
import assert from "node:assert/strict";
import { AppsV1Api, BatchV1Api } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError, RefusedByRuleError, ResourceFailedError, type Step } from "../../deploy/index.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

/**
 * One topic on one broker. The namespace exists before the stack, like a namespace that is shared with applications.
 */
const ADOPTED: SettingsInput = {
  preset: "none",
  namespace: { create: false },
  kafka: { replicas: 1 },
  controllers: { mode: "combined" },
  topics: { items: { "user.events": { partitions: 12 } } },
};

const allowed = (...rules: string[]) => allowUntilTomorrow("nothing but a preview comes of it", ...rules);

/**
 * Edits that a running stack must accept without a new StatefulSet, a new claim or a new cluster id. Compatible edits
 * are combined, because each preview is slow.
 */
const EDITS: readonly {
  readonly what: string;
  readonly change: SettingsInput;
  readonly updates: string;
  /** The expected text about the pods in the preview. */
  readonly pods: RegExp;
}[] = [
  {
    what: "a larger data volume, a larger heap, another image and a broker property that is read at the start",
    change: {
      kafka: {
        storage: { data: "2Gi" },
        heap: "288m",
        image: "mirror.internal/apache/kafka:4.3.1",
        config: { "queued.max.requests": 600 },
      },
    },
    updates: "StatefulSet",
    pods: /^brokers: kafka-0 restarts, with downtime, because of\n[^]*^ {2}kafka\.heap: "256m" → "288m"$/m,
  },
  {
    what: "more brokers, though they are voters,",
    change: { kafka: { replicas: 3 }, ...allowed("voters-changed", "replication-factor-changed") },
    updates: "StatefulSet",
    pods: /^brokers: kafka-1 to kafka-2 are added$/m,
  },
  {
    what: "a broker property that is taken over live",
    change: { kafka: { config: { "num.replica.fetchers": 2 } } },
    updates: "ConfigMap",
    pods: /^brokers: no restart \(dynamic update\)\n {2}num\.replica\.fetchers: Kafka's default → 2$/,
  },
];

const HOLDS_DATA = /:(StatefulSet|PersistentVolumeClaim|Namespace|RandomId)$/;
const kind = (step: Step) => step.type.slice(step.type.lastIndexOf(":") + 1);
const withEdit = (change: SettingsInput): SettingsInput => deepMergeSettings(ADOPTED, change);

describe("a stack's lifecycle on the Pulumi engine", function () {
  this.timeout(600_000);
  let stack: StackUnderTest;
  let planned: Readonly<Record<string, number | undefined>>;
  let clusterId: unknown;

  before(async () => {
    stack = await StackUnderTest.open("lifecycle");
    await stack.makeNamespace();
  });
  after(() => stack.remove());

  const statefulSet = () =>
    stack.kubeconfig.makeApiClient(AppsV1Api).readNamespacedStatefulSet({ name: "kafka", namespace: stack.namespace });
  const jobsOf = async (prefix: string) => {
    const jobs = stack.kubeconfig.makeApiClient(BatchV1Api);
    const { items } = await jobs.listNamespacedJob({ namespace: stack.namespace });
    return items.map(({ metadata }) => metadata?.name ?? "").filter((name) => name.startsWith(prefix));
  };

  it("R-PRG-05 a preview of a new stack creates no pods", async () => {
    planned = (await stack.preview(ADOPTED)).changes;
    const pods = await stack.core.listNamespacedPod({ namespace: stack.namespace });
    assert.deepEqual([pods.items.length, (planned["create"] ?? 0) > 10], [0, true]);
  });

  it("R-PRG-06 one deployment creates the whole platform, with exactly the changes of the preview", async () => {
    const result = await stack.up(ADOPTED);
    clusterId = result.outputs["clusterId"];
    assert.deepEqual(result.changes, planned);
    const live = await statefulSet();
    assert.equal(live.status?.readyReplicas, 1);
    assert.match(String(result.outputs["bootstrap"]), /^kafka\.test-lifecycle\.svc\.cluster\.local:9092$/);
  });

  it("R-PRG-15 a preview with a refresh shows no changes for the same settings", async () => {
    const result = await stack.preview(ADOPTED, { refresh: true, expectNoChanges: true });
    // Every preview reads the existing namespace, which is not a change.
    assert.deepEqual(
      Object.keys(result.changes).filter((op) => op !== "read"),
      ["same"],
    );
  });

  it("a deployment with nothing to do ends after its preview, and returns the outputs", async () => {
    const { isUpToDate, outputs } = await stack.up(ADOPTED);
    assert.deepEqual([isUpToDate, outputs["clusterId"]], [true, clusterId]);
    assert.equal((await stack.preview(withEdit({ kafka: { heap: "288m" } }))).isUpToDate, false);
  });

  for (const { what, change, updates, pods } of EDITS) {
    it(`R-PRG-04 ${what} is planned as an update and never as a replacement`, async () => {
      const { steps, restartPlan } = await stack.preview(withEdit(change));
      assert.match(restartPlan.join("\n"), pods);
      const unsafe = steps.filter((step) => HOLDS_DATA.test(step.type) && !["update", "same"].includes(step.op));
      assert.deepEqual(
        unsafe.map((step) => `${step.op} ${step.type}`),
        [],
      );
      const touched = steps.filter((step) => kind(step) === updates).map((step) => step.op);
      assert.ok(
        touched.includes("update"),
        `${updates} is not updated: ${JSON.stringify(steps.map((step) => [step.op, step.name]))}`,
      );
    });
  }

  it("R-PRG-17 a refused setting reports its rule and changes nothing", async () => {
    const before = (await statefulSet()).metadata?.resourceVersion;
    await assert.rejects(stack.up(withEdit({ topics: { items: { "user.events": { partitions: 0 } } } })), (error) => {
      assert.ok(error instanceof RefusedByRuleError, String(error));
      assert.deepEqual([...new Set(error.problems.map(({ rule }) => rule))], ["partitions-not-positive"]);
      return true;
    });
    assert.equal((await statefulSet()).metadata?.resourceVersion, before);
    await stack.preview(ADOPTED, { expectNoChanges: true });
  });

  it("R-PRG-17 a refused change reports its rules in a preview and in a deployment, and changes nothing", async () => {
    const before = (await statefulSet()).metadata?.resourceVersion;
    const smaller = withEdit({ kafka: { storage: { data: "900Mi" } }, names: { headless: "nodes" } });
    for (const refused of [() => stack.preview(smaller), () => stack.up(smaller)]) {
      await assert.rejects(refused(), (error) => {
        assert.ok(error instanceof RefusedByRuleError, String(error));
        assert.deepEqual(error.problems.map(({ rule }) => rule).sort(), ["identity-changed", "volume-shrunk"]);
        return true;
      });
    }
    assert.equal((await statefulSet()).metadata?.resourceVersion, before);
    assert.deepEqual((await stack.preview(ADOPTED, { expectNoChanges: true })).restartPlan, []);
  });

  it("R-PRG-17 the changes that a targeted deployment has skipped still appear in the next plan", async () => {
    const change = withEdit({ kafka: { heap: "288m" }, topics: { items: { "user.events": { retention: "2d" } } } });
    const before = (await statefulSet()).metadata?.resourceVersion;
    await stack.upTarget(change, "topics-files");
    assert.equal((await statefulSet()).metadata?.resourceVersion, before);
    assert.match((await stack.preview(change)).restartPlan.join("\n"), /kafka\.heap: "256m" → "288m"/);
    await stack.up(ADOPTED);
    await stack.preview(ADOPTED, { expectNoChanges: true });
  });

  it("R-TOP-09 a lower partition count fails the deployment with the agent's error if the rule is overridden", async () => {
    const shrunk = withEdit({
      topics: { items: { "user.events": { partitions: 6, retention: "1d" } } },
      ...allowed("partitions-decreased"),
    });
    await assert.rejects(stack.up(shrunk), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      assert.match(error.message, /user\.events[^\n]*partitions/);
      return true;
    });
  });

  it("R-PRG-17 a deployment that continued after a failed Job is recorded as unfinished", async () => {
    const shrunk = withEdit({
      kafka: { heap: "288m" },
      topics: { items: { "user.events": { partitions: 6, retention: "1d" } } },
      ...allowed("partitions-decreased"),
    });
    await assert.rejects(stack.upOnward(shrunk), /user\.events/);
    // A preview that reads Kafka would refuse the topic.
    const { restartPlan } = await stack.preview(shrunk, { lookupSeconds: 0 });
    assert.match(restartPlan.join("\n"), /kafka\.heap: "256m" → "288m"/);
  });

  it("R-PRG-15 the next deployment after a failed deployment succeeds, and leaves nothing to do", async () => {
    await stack.up(ADOPTED);
    await stack.preview(ADOPTED, { expectNoChanges: true });
  });

  it("an approved plan is applied, but is rejected if the settings differ", async () => {
    const change = (retention: string) =>
      withEdit({
        kafka: { config: { "num.replica.fetchers": 2 } },
        topics: { items: { "user.events": { retention } } },
      });
    const apply = await stack.approve(change("3d"));
    const before = await jobsOf("kafka-");
    await assert.rejects(apply(change("4d")), /violates plan/);
    assert.deepEqual(await jobsOf("kafka-"), before);
    await apply(change("3d"));
    await stack.preview(change("3d"), { expectNoChanges: true });
  });

  it("R-PRG-17 after an interrupted deployment, a change is refused unless it is safe from both the old and the new settings", async () => {
    const beside = (client: number) =>
      withEdit({
        security: {
          alongside: {
            mode: "scram",
            listeners: {
              client: { port: client },
              replication: { port: client - 1 },
              controller: { port: client + 1 },
            },
          },
        },
      });
    const generation = async () => (await statefulSet()).metadata?.generation;
    const before = await generation();
    const stop = new AbortController();
    const interrupted = assert.rejects(stack.up(beside(9192), { signal: stop.signal }), CancelledError);
    await pollUntil("nodes are about to change", 240, async () => (await generation()) !== before);
    stop.abort();
    await interrupted;
    await assert.rejects(stack.preview(beside(9292)), (error) => {
      assert.ok(error instanceof RefusedByRuleError, String(error));
      const [problem] = error.problems;
      assert.deepEqual([problem?.rule, problem?.path], ["security-in-one-step", "security.alongside"]);
      assert.match(problem?.found ?? "", /compared with an interrupted deployment$/);
      return true;
    });
    await stack.up(ADOPTED);
    await stack.preview(ADOPTED, { expectNoChanges: true });
    await stack.preview(beside(9292));
  });

  it("R-PRG-15 the next deployment reverts a change that a killed deployment had made but not recorded in the state", async () => {
    const isLarger = async () => JSON.stringify((await statefulSet()).spec?.template).includes("-Xmx288m");
    const killed = assert.rejects(stack.up(withEdit({ kafka: { heap: "288m" } })));
    await pollUntil("the StatefulSet has changed", 240, isLarger);
    await stack.kill();
    await killed;
    await stack.up(ADOPTED);
    assert.equal(await isLarger(), false);
    const pod = await stack.core.readNamespacedPod({ name: "kafka-0", namespace: stack.namespace });
    assert.match(JSON.stringify(pod.spec), /-Xmx256m/);
    await stack.preview(ADOPTED, { expectNoChanges: true });
  });

  it("a protected stack refuses to be destroyed", async () => {
    await stack.up(withEdit({ deletionProtection: true }));
    await assert.rejects(stack.destroy(), /protect/);
    assert.equal((await statefulSet()).status?.readyReplicas, 1);
    await stack.up(ADOPTED);
  });

  it("R-NS-07 destroy keeps the adopted namespace, the data volumes and the identity Secret, but no pods or Services", async () => {
    await stack.destroy();
    const { namespace, core } = stack;
    const claims = await core.listNamespacedPersistentVolumeClaim({ namespace });
    assert.deepEqual(
      claims.items.map(({ metadata }) => metadata?.name),
      ["data-kafka-0"],
    );
    // A Kafka node may use its whole termination grace period.
    await pollUntil(
      "no pod is left",
      330,
      async () => (await core.listNamespacedPod({ namespace })).items.length === 0,
    );
    const [services, secrets] = await Promise.all([
      core.listNamespacedService({ namespace }),
      core.listNamespacedSecret({ namespace }),
    ]);
    assert.deepEqual(services.items, []);
    assert.deepEqual(
      secrets.items.map(({ metadata }) => metadata?.name),
      ["kafka-identity"],
    );
    assert.equal((await core.readNamespace({ name: namespace })).status?.phase, "Active");
  });

  it("the next deployment reuses the retained volumes, as its preview shows", async () => {
    assert.match(
      (await stack.preview(ADOPTED)).volumePlan.join("\n"),
      /^existing claims: data-kafka-0; they are reused/,
    );
    assert.equal((await stack.up(ADOPTED)).outputs["clusterId"], clusterId);
    await stack.preview(ADOPTED, { refresh: true, expectNoChanges: true });
  });
});
