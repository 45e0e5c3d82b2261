/** Tests which pod rejections stop a deployment, and how the deployment reports them. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { findLastingRefusal, readLastingRefusal } from "../../../../deploy/cluster/diagnosis/forbiddenPods.ts";
import { watchForRefusedPods } from "../../../../deploy/engine/admissionWatch.ts";
import { classifyEngineFailure } from "../../../../deploy/engine/classify.ts";
import { createEngineEventCollector } from "../../../../deploy/engine/collect.ts";
import { ResourceFailedError } from "../../../../deploy/engine/errors.ts";
import { findRemediesForError } from "../../../../deploy/engine/remedies.ts";
import type { KubernetesClient } from "../../../../stacks/apiServer/client.ts";

const forbidden = (why: string): string =>
  `create Pod kafka-0 in StatefulSet kafka failed error: pods "kafka-0" is forbidden: ${why}`;
const SCC = forbidden("unable to validate against any security context constraint: [provider anyuid: Forbidden]");
const QUOTA = forbidden("exceeded quota: kafka, requested: limits.memory=1Gi");
const WEBHOOK = 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: no probe';

const at = (seconds: number): Date => new Date(1_000_000_000_000 + seconds * 1000);
const BROKERS = { kind: "StatefulSet", namespace: "kafka", name: "kafka", since: at(0).getTime() };
const event = (message: string, last = 21, first = 0) => ({
  message,
  count: 12,
  firstTimestamp: at(first),
  lastTimestamp: at(last),
});
const pod = (kind: string, name: string, created: number, more: object = {}, phase = "Running") => ({
  metadata: {
    ownerReferences: [{ apiVersion: "v1", uid: name, kind, name }],
    creationTimestamp: at(created),
    ...more,
  },
  status: { phase, conditions: [{ type: "Ready", status: "True" }] },
});

describe("a rejection of pods at admission", () => {
  it("counts as permanent if it has repeated during the wait", () => {
    assert.equal(findLastingRefusal(BROKERS, [event(SCC)], [pod("StatefulSet", "kafka", -60)]), SCC);
    const ofJob = [0, 7, 31].map((seconds) => event(`(combined from similar events): ${WEBHOOK}`, seconds, seconds));
    assert.equal(findLastingRefusal(BROKERS, ofJob, []), WEBHOOK);
  });

  for (const [what, events, pods] of [
    ["it has lasted only ten seconds, however often it has happened", [event(WEBHOOK, 10)], []],
    [
      "two pods of a rolling restart were each refused for a moment",
      [event(SCC, 2), event(SCC.replaceAll("kafka-0", "kafka-1"), 122, 120)],
      [pod("StatefulSet", "kafka", 5)],
    ],
    [
      "the API server cannot read the LimitRanges",
      [event(forbidden("unable to CREATE pods at this time because"))],
      [],
    ],
    ["it is from an earlier deployment", [event(SCC, -60, -120)], []],
    ["a pod was admitted afterwards", [event(SCC)], [pod("StatefulSet", "kafka", 22)]],
    ["the latest failure has another cause", [event(SCC), event("failed calling webhook: timeout", 22)], []],
    ["the ServiceAccount is missing", [event(forbidden("error looking up service account kafka/kafka"))], []],
    ["the quota has no status yet", [event(forbidden("status unknown for quota: kafka"))], []],
    [
      "a terminating pod will free the quota",
      [event(QUOTA)],
      [pod("ReplicaSet", "ui", -60, { deletionTimestamp: at(30) })],
    ],
    ["a running Job will free the quota", [event(QUOTA)], [pod("Job", "kafka-verify", -60)]],
  ] as const) {
    it(`counts as temporary if ${what}`, () => {
      assert.equal(findLastingRefusal(BROKERS, events, pods), undefined);
    });
  }

  it("counts as permanent if no pod is going to free the quota", () => {
    const pods = [pod("ReplicaSet", "ui", -60), pod("Job", "kafka-verify", -60, {}, "Succeeded")];
    assert.equal(findLastingRefusal(BROKERS, [event(QUOTA)], pods), QUOTA);
  });

  it("counts only for the newest ReplicaSet of a Deployment", async () => {
    const replicaSet = (name: string, revision: string) =>
      pod("Deployment", "ui", 0, { name, annotations: { "deployment.kubernetes.io/revision": revision } });
    const readIfRefused = (refusedSet: string) => {
      const list = (items: object[]) => Promise.resolve({ items });
      const client = {
        apps: { listNamespacedReplicaSet: () => list([replicaSet("ui-old", "9"), replicaSet("ui-new", "10")]) },
        core: {
          listNamespacedPod: () => list([]),
          listNamespacedEventWithHttpInfo: ({ fieldSelector }: { fieldSelector: string }) =>
            Promise.resolve({
              data: { items: fieldSelector.endsWith(`=${refusedSet}`) ? [event(WEBHOOK)] : [] },
              headers: {},
            }),
        },
      };
      return readLastingRefusal(client as unknown as KubernetesClient, { ...BROKERS, kind: "Deployment", name: "ui" });
    };
    assert.deepEqual([await readIfRefused("ui-old"), await readIfRefused("ui-new")], [undefined, WEBHOOK]);
  });

  it("is timed with the cluster's clock, which may differ from the deployer's", async () => {
    const readAfter30Seconds = (refusal: object, clusterTime: Date) => {
      const response = { data: { items: [refusal] }, headers: { date: clusterTime.toUTCString() } };
      const core = {
        listNamespacedPod: () => Promise.resolve({ items: [] }),
        listNamespacedEventWithHttpInfo: () => Promise.resolve(response),
      };
      return readLastingRefusal({ core } as unknown as KubernetesClient, { ...BROKERS, since: Date.now() - 30_000 });
    };
    assert.equal(await readAfter30Seconds(event(SCC), at(30)), SCC);
    const inAnHour = (Date.now() - at(0).getTime()) / 1000 + 3_600;
    assert.equal(await readAfter30Seconds(event(SCC, inAnHour - 60, inAnHour - 120), at(inAnHour)), undefined);
  });

  it("gets exactly one remedy, which mentions the deployer's account only for an RBAC error", () => {
    for (const [refusal, remedy] of [
      [SCC, /Set namespace\.podUser=assigned/],
      [QUOTA, /Raise namespace\.quota/],
      [WEBHOOK, /^A policy of the cluster/],
      [forbidden('violates PodSecurity "restricted:latest"'), /^A policy of the cluster/],
      ['secrets is forbidden: User "tenant" cannot list resource "secrets"', /^The kubeconfig's account/],
    ] as const) {
      const [first = "", ...others] = findRemediesForError(refusal);
      assert.match(first, remedy);
      assert.deepEqual(others, []);
    }
  });
});

describe("the watcher of rejected pods", () => {
  const PERIOD = 2;
  const metadata = {
    op: "create",
    urn: "urn:pulumi:dev::p::kubernetes:apps/v1:StatefulSet::brokers-set",
    type: "kubernetes:apps/v1:StatefulSet",
    new: { inputs: { metadata: { name: "kafka", namespace: "kafka" } } },
  };

  /** @param polls the result of each poll. With "done", the step finishes while the poll finds a rejection. */
  async function refusedAfter(polls: readonly (string | Error | undefined)[]): Promise<string[]> {
    const left = [...polls];
    const watcher = watchForRefusedPods(() => {
      const found = left.shift();
      if (found === "done") watcher.onEvent({ resOutputsEvent: { metadata } } as unknown as EngineEvent);
      return found instanceof Error ? Promise.reject(found) : Promise.resolve(found);
    }, PERIOD);
    watcher.onEvent({ resourcePreEvent: { metadata } } as unknown as EngineEvent);
    while (left.length > 0 && !watcher.signal.aborted) await sleep(PERIOD);
    watcher.stop();
    return watcher.refused().map(({ name, message }) => `${name}: ${message}`);
  }

  it("stops the deployment at the second rejection in a row", async () => {
    assert.deepEqual(await refusedAfter(["first", "second"]), ["brokers-set: second"]);
  });

  it("reports a step that failed before it stopped the deployment, but not the steps that it interrupted", async () => {
    const watcher = watchForRefusedPods(() => Promise.resolve(SCC), PERIOD);
    const collector = createEngineEventCollector(String, () => undefined);
    const fail = (name: string) => {
      const step = { ...metadata, urn: metadata.urn.replace("brokers-set", name) };
      for (const engineEvent of [
        { resourcePreEvent: { metadata: step } },
        { diagnosticEvent: { urn: step.urn, severity: "error", message: `${name} has failed` } },
        { resOpFailedEvent: { metadata: step } },
      ])
        for (const listener of [watcher, collector]) listener.onEvent(engineEvent as unknown as EngineEvent);
    };
    watcher.onEvent({ resourcePreEvent: { metadata } } as unknown as EngineEvent);
    fail("earlier");
    await once(watcher.signal, "abort");
    fail("interrupted");
    const error = classifyEngineFailure(new Error("update canceled"), {
      stack: "dev",
      collected: collector.collected(),
      plans: [],
      refusals: [],
      expectNoChanges: false,
      cancelled: false,
      backend: undefined,
      target: undefined,
      refusedWorkloads: watcher.refused(),
      failedBeforeStop: watcher.failedBeforeStop(),
      clean: String,
    });
    assert.ok(error instanceof ResourceFailedError);
    assert.deepEqual(
      error.resources.map(({ name }) => name),
      ["earlier", "brokers-set"],
    );
  });

  it("leaves a StatefulSet that Pulumi does not wait for to its restart Job", async () => {
    const watcher = watchForRefusedPods(() => Promise.resolve(SCC), PERIOD);
    const annotations = { "pulumi.com/skipAwait": "true" };
    const inputs = { metadata: { ...metadata.new.inputs.metadata, annotations } };
    watcher.onEvent({ resourcePreEvent: { metadata: { ...metadata, new: { inputs } } } } as unknown as EngineEvent);
    for (let poll = 0; poll < 10; poll += 1) await sleep(PERIOD);
    watcher.stop();
    assert.equal(watcher.signal.aborted, false);
  });

  it("keeps waiting if the rejection clears, the events cannot be read, or the step finishes", async () => {
    assert.deepEqual(await refusedAfter(["first", undefined, "again", new Error("403"), "again", "done"]), []);
  });
});
