/** Tests deployments outside the maintenance windows whose pods do not simply run the applied settings. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { SHARED_SERVICES } from "../../../../components/shared/services.ts";
import type { WindowDecision } from "../../../../stacks/maintenance/hold.ts";
import { readRolledOutTemplates } from "../../../../stacks/state/livePods/sets.ts";
import { findOutdatedPodWarnings } from "../../../../stacks/state/livePods/warnings.ts";
import type { LiveKubernetesObject } from "../../../../stacks/state/manualEdits/objects.ts";
import { describeManualChange } from "../../../../stacks/state/manualEdits/warnings.ts";
import { planPodWork } from "../../../../stacks/state/podWork.ts";
import { findRemovals } from "../../../../stacks/state/removals.ts";
import { podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import {
  assertRefused,
  held,
  hold,
  liveNodes,
  merge,
  running,
  TUESDAY_NIGHT,
} from "../../../support/maintenance/decisions.ts";
import { begun, settings } from "../../../support/settings/deployments.ts";

const BASE = merge(TUESDAY_NIGHT, {
  preset: "none",
  security: { mode: "scram-tls" },
  kafka: { replicas: 3, heap: "256m", resources: { requests: { memory: "700Mi" }, limits: { memory: "700Mi" } } },
  topics: { items: { orders: { partitions: 3, retention: "7d" } } },
  users: { items: { partner: { roles: [{ role: "consumer", topics: ["orders"] }] } } },
});
const stack = (...changes: SettingsInput[]) => merge(BASE, ...changes);
const HEAP = { kafka: { heap: "288m" } };
const OUTSIDE = "restart-outside-window";
const last = running(BASE);
const old = settings(BASE);

function assertNoRestart({ previous, settings }: WindowDecision, live: readonly LiveKubernetesObject[]): void {
  const { sets = {} } = planPodWork(previous, settings, { rolledOut: readRolledOutTemplates(live) }) ?? {};
  assert.deepEqual([sets["kafka"]?.restart, sets["kafka-controller"]?.restart], ["none", "none"]);
}

describe("a deployment outside the maintenance windows after an unfinished deployment", () => {
  const failed = begun(last, stack(HEAP));
  const templates = settings(stack(HEAP));

  it("waits again if no pod was stopped, even if the StatefulSet has the new template", async () => {
    for (const live of [liveNodes(old), liveNodes(old, { templates })]) {
      const decision = await held(failed, stack(HEAP), live);
      assert.equal(decision.settings.kafka.heap, "256m");
      assertNoRestart(decision, live);
    }
  });

  it("finishes a restart that has begun, but not if the pods cannot be seen", async () => {
    const decision = await hold(failed, stack(HEAP), liveNodes(old, { templates, restarted: 1 }));
    assert.deepEqual([decision.settings.kafka.heap, decision.waiting], ["288m", undefined]);
    assert.equal(decision.restartsOutsideWindow, true);
    await assertRefused(hold(failed, stack(HEAP)), OUTSIDE, /could not be listed/);
  });

  it("holds a second restart at the values of the first, unless a pod is still down", async () => {
    const other = stack({ kafka: { heap: "320m" } });
    const decision = await held(failed, other, liveNodes(templates));
    assert.equal(decision.settings.kafka.heap, "288m");
    assertNoRestart(decision, liveNodes(templates));
    assert.equal((await hold(failed, other, liveNodes(templates, { unready: 1 }))).settings.kafka.heap, "320m");
  });

  it("holds a second restart although ksqlDB is down", async () => {
    const status = { observedGeneration: 1, replicas: 1, readyReplicas: 0, updatedReplicas: 1 };
    const spec = { replicas: 1, template: {} };
    const ksqldb = { kind: "StatefulSet", metadata: { name: SHARED_SERVICES.ksqldb.app, generation: 1 }, spec, status };
    const decision = await held(failed, stack({ kafka: { heap: "320m" } }), [...liveNodes(templates), ksqldb]);
    assert.equal(decision.settings.kafka.heap, "288m");
  });

  for (const more of [{}, { unattended: true, deletionProtection: true }]) {
    it(`keeps a retention that was raised and a user that was locked, with ${JSON.stringify(more)}`, async () => {
      const first = stack(more, { kafka: { retention: "30d" }, users: { items: { partner: { state: "locked" } } } });
      const previous = begun(running(stack(more)), first);
      const { settings } = await held(previous, merge(first, HEAP), liveNodes(old));
      assert.deepEqual(findRemovals(previous, settings).losses, []);
      assert.equal(settings.users.items["partner"]?.state, "locked");
      const tokens: SettingsInput = { security: { tokens: { client: { issuer: "kubernetes" } } } };
      await assertRefused(hold(previous, merge(first, tokens), liveNodes(old)), OUTSIDE, /partner/);
    });
  }

  it("is refused if waiting would lower a retention that the stack file raises", async () => {
    const longer = stack({ kafka: { config: { "offsets.retention.minutes": "525600" } } });
    await assertRefused(hold(begun(last, longer), longer, liveNodes(old)), OUTSIDE, /loses data \(consumer groups/);
  });
});

describe("a deployment outside the maintenance windows after a manual fix", () => {
  const MEMORY = { kafka: { resources: { limits: { memory: "1100Mi" } } } };
  const fixed = settings(stack(MEMORY));

  it("deploys the fix without a restart if the stack file has the same value", async () => {
    const decision = await hold(last, stack(MEMORY), liveNodes(fixed));
    assert.deepEqual([decision.settings.kafka.resources.limits.memory, decision.waiting], ["1100Mi", undefined]);
    assertNoRestart(decision, liveNodes(fixed));
  });

  it("recognises a quantity that the API server has rewritten", async () => {
    const live = liveNodes(settings(stack({ kafka: { resources: { limits: { memory: "1Gi" } } } })));
    const decision = await hold(last, stack({ kafka: { resources: { limits: { memory: "1024Mi" } } } }), live);
    assert.equal(decision.waiting, undefined);
  });

  it("keeps the fix while another restart-only setting waits", async () => {
    const decision = await held(last, stack(MEMORY, HEAP), liveNodes(fixed));
    const { heap, resources } = decision.settings.kafka;
    assert.deepEqual([heap, resources.limits.memory], ["256m", "1100Mi"]);
    assert.doesNotMatch(decision.waiting.change.lines.join(), /memory/);
    assertNoRestart(decision, liveNodes(fixed));
  });

  it("keeps a fix that only one broker has, and warns about the other brokers", async () => {
    const live = liveNodes(old, { templates: fixed, restarted: 1 });
    const decision = await hold(last, stack(MEMORY), live);
    assert.equal(decision.settings.kafka.resources.limits.memory, "1100Mi");
    assertNoRestart(decision, live);
    const [warning] = findOutdatedPodWarnings(decision.previous, decision.settings, live);
    assert.equal(warning?.found, "outdated pods (kafka-1, kafka-2)");
  });

  it("restarts no pod either if the deployment of such a fix has failed", async () => {
    const live = liveNodes(old, { templates: fixed, restarted: 1 });
    const { record = assert.fail() } = begun(last, stack(MEMORY));
    const failed = { ...last, record: { ...record, manualTemplates: podTemplateDigests(fixed) } };
    const decision = await held(failed, stack(MEMORY, HEAP), live);
    assert.equal(decision.settings.kafka.resources.limits.memory, "1100Mi");
    assertNoRestart(decision, live);
  });

  it("does not mistake the pods with and without the fix for the restart of a later deployment that failed", async () => {
    const input = stack(MEMORY, HEAP);
    const live = liveNodes(old, { templates: fixed, restarted: 1 });
    const decision = await held(begun(running(stack(MEMORY)), input), input, live);
    assertNoRestart(decision, live);
  });

  it("waits if no pod has the fix, and then does not advise a restart by day", async () => {
    const live = liveNodes(old, { templates: fixed });
    const { previous, settings, waiting } = await held(last, stack(MEMORY), live);
    assert.deepEqual(findOutdatedPodWarnings(previous, settings, live, waiting.change.nodeSets), []);
    const path = "spec.template.spec.containers[kafka].resources.limits.memory";
    const object = { kind: "StatefulSet", name: "kafka", title: "StatefulSet kafka" };
    const conflict = { path, manager: "kubectl-set", found: "1100Mi", wanted: "700Mi" };
    const { change, warning } = describeManualChange(object, conflict, "waiting");
    assert.match(warning.message ?? "", /but the last deployment specifies "700Mi"/);
    assert.doesNotMatch(warning.remedy, /--outdated/);
    assert.equal(change.keepsPods, false);
  });
});
