/**
 * Tests a first deployment that finds brokers in its namespace. They belong either to an interrupted deployment of the
 * same state, or to another state.
 */
import assert from "node:assert/strict";
import { AppsV1Api } from "@kubernetes/client-node";
import { retryWithRefresh } from "../../cli/start/refresh.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError, RefusedByRuleError } from "../../deploy/index.ts";
import { Pods, pollUntil } from "../support/cluster/kube.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";

const ONE: SettingsInput = {
  preset: "none",
  deletionProtection: false,
  verify: { enabled: false },
  kafka: { replicas: 1 },
  controllers: { mode: "combined" },
};
const WITH_TOPIC: SettingsInput = { ...ONE, topics: { items: { orders: {} } } };

describe("a deployment into a namespace where brokers already run", function () {
  this.timeout(600_000);
  let stack: StackUnderTest;
  /** The same stack with an empty state. */
  let lost: StackUnderTest;

  before(async () => {
    [stack, lost] = [await StackUnderTest.open("first-up"), await StackUnderTest.open("first-up")];
  });
  after(async () => {
    await stack.remove();
    await lost.remove();
  });

  const sets = async () =>
    (await stack.kubeconfig.makeApiClient(AppsV1Api).listNamespacedStatefulSet({ namespace: stack.namespace })).items;
  const writers = async () => {
    const { items } = await stack.core.listNamespacedConfigMap({ namespace: stack.namespace });
    return items.map(({ metadata }) => `${metadata?.name} ${metadata?.resourceVersion}`);
  };

  it("succeeds if an interrupted first deployment of the same stack created the brokers", async () => {
    const stop = new AbortController();
    const interrupted = assert.rejects(stack.up(ONE, { signal: stop.signal }), CancelledError);
    await pollUntil("the brokers' StatefulSet", 240, async () => (await sets()).length > 0);
    stop.abort();
    await interrupted;
    assert.deepEqual(await stack.outputs(), {});
    await stack.up(ONE);
    await stack.preview(ONE, { expectNoChanges: true });
  });

  it("is retried with a refresh, as in npm start, if an object in the state was deleted", async () => {
    await stack.core.deleteNamespacedConfigMap({ namespace: stack.namespace, name: "kafka-topics-init" });
    const said: string[] = [];
    await retryWithRefresh(
      (refresh) => stack.up(WITH_TOPIC, { refresh }),
      (line) => said.push(line),
    );
    assert.equal(said.length, 1);
  });

  it("is refused on every attempt if the state is empty, and changes nothing", async () => {
    const before = await writers();
    const isRefusal = (error: unknown) =>
      error instanceof RefusedByRuleError && error.problems[0]?.rule === "platform-runs-already";
    await assert.rejects(lost.preview(ONE), isRefusal);
    await assert.rejects(lost.up(ONE, { dataLoss: "allow" }), isRefusal);
    await assert.rejects(lost.up(ONE), isRefusal);
    await assert.rejects(lost.preview({ ...ONE, names: { brokers: "second" } }), isRefusal);
    await lost.destroy();
    assert.deepEqual(await writers(), before);
  });

  it("adopts the brokers without a restart if PULUMI_K8S_UPSERT_EXISTING_OBJECTS is set", async () => {
    const pod = async () => (await new Pods(stack.kubeconfig, stack.namespace).get("kafka-0")).metadata?.uid;
    const before = await pod();
    const env = { PULUMI_K8S_UPSERT_EXISTING_OBJECTS: "true" };
    Object.assign(process.env, env);
    const { outputs } = await lost.up(WITH_TOPIC).finally(() => {
      for (const name of Object.keys(env)) Reflect.deleteProperty(process.env, name);
    });
    assert.equal(outputs["clusterId"], (await stack.outputs())["clusterId"]);
    assert.equal(await pod(), before);
    await lost.up({ ...ONE, topics: { items: { orders: {}, payments: {} } } });
  });
});
