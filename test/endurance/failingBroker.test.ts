/**
 * Breaks the first and then the last of three brokers under load, and fixes each with an ordinary deployment.
 * pendingBroker.test.ts covers the second broker. The second test needs the settings of the first.
 */
import assert from "node:assert/strict";
import type { V1ConfigMap } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { listRestartsInLog } from "../support/cluster/restarts.ts";
import { runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

/** A container reads the ConfigMap only when it starts, so a change of the ConfigMap breaks one broker at a time. */
const javaOptionsFrom = (name: string, optional: boolean): SettingsInput => ({
  additions: {
    kafka: { env: [{ name: "JDK_JAVA_OPTIONS", valueFrom: { configMapKeyRef: { name, key: "options", optional } } }] },
  },
});

describe("a deployment that fixes a failing broker", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("failing-broker", THREE_BROKERS);
    await platform.up(javaOptionsFrom("bad-options", true));
  });
  after(() => platform.close());

  async function createOptions(name: string, options: string): Promise<void> {
    const body: unknown = { metadata: { name }, data: { options } };
    await platform.pods.core.createNamespacedConfigMap({
      namespace: platform.stack.namespace,
      body: body as V1ConfigMap,
    });
  }

  /** Deletes a pod, and waits until the kubelet reports this reason for the server of its successor. */
  async function breakPod(pod: string, reason: string): Promise<void> {
    await platform.pods.remove(pod);
    await pollUntil(`${pod} is in ${reason}`, 180, async () => {
      const { status } = await platform.pods.get(pod);
      return status?.containerStatuses?.some(
        ({ name, state }) => name === "kafka" && state?.waiting?.reason === reason,
      );
    });
  }

  const restartOrder = async () => listRestartsInLog((await platform.pods.jobLog("kafka-restart-brokers")).log);

  it("replaces a crashing kafka-0 before it stops another broker, and needs no override", () =>
    runUnderLoad(platform, { event: "The first broker crashes, and a deployment fixes it" }, async () => {
      await createOptions("bad-options", "-XX:NoSuchOption=1");
      await breakPod("kafka-0", "CrashLoopBackOff");
      await createOptions("good-options", "-Doptions=good");
      await platform.up(javaOptionsFrom("good-options", false));
      assert.deepEqual(await restartOrder(), ["kafka-0", "kafka-2", "kafka-1"]);
    }));

  it("replaces a kafka-2 that is Pending because its ConfigMap is gone, and needs no override", () =>
    runUnderLoad(platform, { event: "The last broker cannot start, and a deployment fixes it" }, async () => {
      await platform.pods.core.deleteNamespacedConfigMap({ namespace: platform.stack.namespace, name: "good-options" });
      await breakPod("kafka-2", "CreateContainerConfigError");
      await platform.up();
      assert.deepEqual(await restartOrder(), ["kafka-2", "kafka-1", "kafka-0"]);
    }));
});
