/** Tests when an edited pod template is reverted. test/clouds/manualEdits.test.ts tests this with the real provider. */
import assert from "node:assert/strict";
import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../../../components/settings.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import { type EngineView, findManualChanges } from "../../../../stacks/state/manualChanges.ts";
import { type LiveKubernetesObject, listDesiredObjects } from "../../../../stacks/state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { formatRestartPlan, planPodChanges, withRevertedEdits } from "../../../../stacks/state/restartPlan.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const settingsWith = (kafka: object): Settings =>
  loadTestSettings({ preset: "none", kafka: { replicas: 3, ...kafka } }).settings;
const SETTINGS = settingsWith({});
const EXPANDED = settingsWith({ storage: { data: "900Gi" } });
const APPLIED = flattenAppliedSettings(SETTINGS);
const FINISHED: PreviousUpdate = { applied: APPLIED, record: createRolloutRecord(SETTINGS), stepsFinished: 1 };
const UNFINISHED: PreviousUpdate = { ...FINISHED, stepsFinished: 0 };

type Brokers = LiveKubernetesObject & { readonly status?: object };

function edited(edits: Partial<V1PodSpec>, managers = ["kubectl-patch"], settings = SETTINGS): Brokers {
  const desired = listDesiredObjects(settings).find(({ kind, name }) => kind === "StatefulSet" && name === "kafka");
  const set = JSON.parse(JSON.stringify(desired?.manifest)) as {
    metadata: object;
    spec: { template: { spec: object } };
  };
  Object.assign(set.spec.template.spec, edits);
  const fields = Object.fromEntries(Object.keys(edits).map((key) => [`f:${key}`, {}]));
  const fieldsV1 = { "f:spec": { "f:template": { "f:spec": fields } } };
  const managedFields = managers.map((manager) => ({ manager, operation: "Apply", fieldsV1 }));
  const live: unknown = {
    ...set,
    kind: "StatefulSet",
    metadata: { ...set.metadata, name: "kafka", namespace: "kafka", managedFields },
  };
  return live as Brokers;
}
const ADDITION = { runtimeClassName: "other" };
const [ADDED, CHANGED] = [edited(ADDITION), edited({ terminationGracePeriodSeconds: 1 })];

const find = (live: Brokers, next = SETTINGS, previous = FINISHED, view: EngineView = {}) =>
  findManualChanges(previous, next, () => Promise.resolve([live]), { stored: [edited({})], ...view });

describe("a manual edit of the brokers' pod template", () => {
  const REFRESH = { isRefreshing: true };
  const CASES: readonly (readonly ["kept" | "reverted" | "ignored", string, ...Parameters<typeof find>])[] = [
    ["kept", "if nothing updates the StatefulSet", CHANGED],
    ["kept", "by a refresh, which does not see an added field", ADDED, SETTINGS, FINISHED, REFRESH],
    ["reverted", "by a refresh that sees a changed value", CHANGED, SETTINGS, FINISHED, REFRESH],
    ["reverted", "after an earlier refresh", CHANGED, SETTINGS, FINISHED, { stored: [CHANGED] }],
    ["reverted", "when a broker is added", ADDED, settingsWith({ replicas: 4 })],
    ["reverted", "after an unfinished deployment", ADDED, SETTINGS, UNFINISHED],
    [
      "kept",
      "by an expansion, even with a refresh after an unfinished deployment",
      CHANGED,
      EXPANDED,
      UNFINISHED,
      REFRESH,
    ],
    [
      "kept",
      "after the provider has copied it",
      edited({ ...ADDITION, serviceAccount: "kafka" }, ["pulumi-kubernetes-1a"]),
    ],
    ["ignored", "if another manager also owns the added field", edited(ADDITION, ["kubectl", "helm"])],
    ["ignored", "if it only states a default", edited({ dnsPolicy: "ClusterFirst" })],
  ];
  for (const [outcome, when, ...args] of CASES) {
    it(`is ${outcome} ${when}`, async () => {
      const { kept, reverted, warnings } = await find(...args);
      assert.deepEqual(
        [kept.includes("kafka"), reverted.has("kafka"), warnings.length],
        [outcome === "kept", outcome === "reverted", outcome === "ignored" ? 0 : 1],
      );
    });
  }

  it("starts a new rollout each time that it is reverted, and only then", async () => {
    const reverting = await find(CHANGED, SETTINGS, FINISHED, REFRESH);
    const record = createRolloutRecord(SETTINGS, FINISHED, undefined, reverting);
    const previous = { ...FINISHED, record, stepsFinished: 2 };
    assert.deepEqual(createRolloutRecord(SETTINGS, previous, undefined, await find(ADDED)), record);
    assert.equal(createRolloutRecord(SETTINGS, previous, undefined, reverting).manualEdits?.number, 3);
  });

  it("promises no restart of pods that it has not reached, or that already have the new settings", async () => {
    const larger = settingsWith({ resources: { limits: { memory: "9Gi" } } });
    const plan = async (live: Brokers, next: Settings): Promise<string> => {
      const found = await find(live, next, FINISHED, REFRESH);
      return formatRestartPlan(planPodChanges(APPLIED, next).map((change) => withRevertedEdits(change, found))).join();
    };
    const condition = /except for any pod that already has the new template/;
    const status = { replicas: 3, currentRevision: "a", updateRevision: "b" };
    assert.match(await plan({ ...CHANGED, status }, SETTINGS), condition);
    assert.match(await plan(edited({}, undefined, larger), larger), condition);
    assert.doesNotMatch(await plan(CHANGED, larger), condition);
  });
});
