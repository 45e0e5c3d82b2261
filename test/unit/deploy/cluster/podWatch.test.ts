/** Tests the messages about pods that an operation waits for, both pods that are not ready and pods that are stuck. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { SHARED_SERVICES } from "../../../../components/shared/services.ts";
import {
  describeDeadNodes,
  describeUnscheduledPod,
  type PodDiagnosis,
} from "../../../../deploy/cluster/diagnosis/podDiagnosis.ts";
import { watchForStuckPods } from "../../../../deploy/cluster/diagnosis/podWatch.ts";
import type { Message, Step } from "../../../../deploy/engine/results.ts";

const step: Step = {
  op: "create",
  urn: "urn:pulumi:dev::p::kubernetes:batch/v1:Job::settle-run",
  type: "kubernetes:batch/v1:Job",
  name: "settle-run",
  namespace: "kafka",
  diff: [],
  replaceKeys: [],
};
const PERIOD = 20;

describe("deploy: pods that a deployment waits for", () => {
  /** @param looks the result of each poll */
  const told = async (looks: readonly PodDiagnosis[], isLong = true) => {
    const messages: Message[] = [];
    const asked: (readonly string[])[] = [];
    const watch = watchForStuckPods(
      (namespaces) => {
        asked.push(namespaces);
        const found = looks[asked.length - 1];
        return found ? Promise.resolve(found) : Promise.reject(new Error("forbidden"));
      },
      (message) => messages.push(message),
      PERIOD,
    );
    watch.onEvent({ kind: "started", step });
    if (!isLong) watch.onEvent({ kind: "done", step, seconds: 0 });
    while (isLong && asked.length < looks.length + 1) await sleep(PERIOD);
    if (!isLong) await sleep(5 * PERIOD);
    watch.stop();
    const of = (wanted: Message["severity"]) =>
      messages.filter(({ severity }) => severity === wanted).map(({ text }) => text);
    return { messages, warnings: of("warning"), notes: of("info"), asked: asked[0], found: watch.stuckPods() };
  };
  const stuck = (...lines: string[]): PodDiagnosis => ({ stuck: lines, unready: [] });

  it("get one warning if they are stuck in two consecutive polls", async () => {
    assert.deepEqual((await told([stuck("a", "b"), stuck("a"), stuck("a")])).warnings, ["a"]);
  });

  it("get one warning at the first poll if their image is missing or their memory ran out", async () => {
    const failing = { ...stuck("a", "b"), urgent: ["a"] };
    assert.deepEqual((await told([failing])).warnings, ["a"]);
    assert.deepEqual((await told([failing, failing])).warnings, ["a", "b"]);
  });

  it("are listed whenever the set of unready pods changes", async () => {
    const looks = [["kafka/kafka-0"], ["kafka/kafka-0"], ["kafka/kafka-2"], []].map((unready) => ({
      stuck: [],
      unready,
    }));
    const { notes, messages } = await told(looks);
    assert.deepEqual(notes, ["not ready: kafka/kafka-0", "not ready: kafka/kafka-2", "all pods are ready"]);
    assert.equal(messages[0]?.urn, step.urn);
  });

  it("are polled only during a slow step, in that step's namespace, and a failed poll is ignored", async () => {
    const { warnings, asked, found } = await told([stuck("a")]);
    assert.deepEqual([warnings, asked, found], [[], ["kafka"], []]);
    assert.equal((await told([stuck("a")], false)).asked, undefined);
  });

  it("are reported with the scheduler's message and a remedy if they are unschedulable", () => {
    const message =
      "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.";
    const pod = (status: string, more: object) => ({
      metadata: { namespace: "kafka", name: "kafka-settle-0" },
      status: { conditions: [{ type: "PodScheduled", status, ...more }] },
    });
    const [line = ""] = describeUnscheduledPod(pod("False", { reason: "Unschedulable", message }));
    assert.match(
      line,
      /^No node for pod kafka\/kafka-settle-0: 0\/1 nodes are available: 1 Insufficient cpu\. No node has room/,
    );
    assert.deepEqual(describeUnscheduledPod(pod("True", {})), []);
  });

  it("get a remedy for an unbound claim that refers to the setting of their own component", () => {
    const message = "0/6 nodes are available: pod has unbound immediate PersistentVolumeClaims.";
    const status = { conditions: [{ type: "PodScheduled", status: "False", message }] };
    const settings = ["kafka", "kafka-controller", "zookeeper", SHARED_SERVICES.ksqldb.app].map(
      (app) =>
        /(\w+)\.storage\.class\b/.exec(describeUnscheduledPod({ metadata: { labels: { app } }, status }).join())?.[1],
    );
    assert.deepEqual(settings, ["kafka", "controllers", "zookeeper", "ksqldb"]);
  });

  it("are reported with their Kubernetes node and a remedy if that node is dead", () => {
    const pod = (name: string, nodeName: string) => ({
      metadata: { namespace: "kafka", name },
      spec: { nodeName },
    });
    const node = (name: string, status: string) => ({
      metadata: { name },
      status: {
        conditions: [
          {
            type: "Ready",
            status,
            lastTransitionTime: new Date("2026-12-22T08:12:30Z"),
            message: "Kubelet stopped posting node status.",
          },
        ],
      },
    });
    const lines = describeDeadNodes(
      [pod("kafka-1", "a"), pod("kafka-0", "b")],
      [node("a", "True"), node("b", "Unknown")],
    );
    assert.equal(lines.length, 1);
    assert.match(
      lines[0] ?? "",
      /^Kubernetes node b has not been Ready since 2026-12-22T08:12:30Z: Kubelet stopped posting node status\. This affects kafka\/kafka-0\. .*kubectl taint nodes b node\.kubernetes\.io\/out-of-service=nodeshutdown:NoExecute/,
    );
  });
});
