/** Tests the warning about an edited pod template. test/clouds/manualEdits.test.ts tests this with the real provider. */
import assert from "node:assert/strict";
import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../../../components/settings.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import { findManualChanges } from "../../../../stacks/state/manualChanges.ts";
import { type LiveKubernetesObject, listDesiredObjects } from "../../../../stacks/state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const settingsWith = (kafka: object): Settings =>
  loadTestSettings({ preset: "none", kafka: { replicas: 3, ...kafka } }).settings;
const SETTINGS = settingsWith({});
const EXPANDED = settingsWith({ storage: { data: "900Gi" } });
const APPLIED = flattenAppliedSettings(SETTINGS);
const FINISHED: PreviousUpdate = { applied: APPLIED, record: createRolloutRecord(SETTINGS), stepsFinished: 1 };

type Brokers = LiveKubernetesObject & { readonly status?: object };

function edited(edits: Partial<V1PodSpec>, managers = ["kubectl-patch"]): Brokers {
  const desired = listDesiredObjects(SETTINGS).find(({ kind, name }) => kind === "StatefulSet" && name === "kafka");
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

const find = (live: Brokers, next = SETTINGS) =>
  findManualChanges(FINISHED, next, () => Promise.resolve([live]), { stored: [edited({})] });

describe("a manual edit of the brokers' pod template", () => {
  const DEFERRED = /pods that have the change keep it until you run `.* restart <stack> --outdated`$/;
  const copied = edited({ ...ADDITION, serviceAccount: "kafka" }, ["pulumi-kubernetes-1a"]);
  const CASES: readonly (readonly [string, RegExp, ...Parameters<typeof find>])[] = [
    ["stays in the pods if no setting changes", DEFERRED, CHANGED],
    ["stays in the pods during a scale-up", DEFERRED, ADDED, settingsWith({ replicas: 4 })],
    ["stays in the pods during an expansion", DEFERRED, ADDED, EXPANDED],
    ["is reported after the provider has copied it", DEFERRED, copied],
    ["ends with an announced restart", /this deployment removes the field$/, ADDED, settingsWith({ heap: "900m" })],
    ["is ignored if another manager also owns the added field", /^$/, edited(ADDITION, ["kubectl", "helm"])],
    ["is ignored if it only states a default", /^$/, edited({ dnsPolicy: "ClusterFirst" })],
  ];
  for (const [title, expected, ...args] of CASES) {
    it(title, async () => {
      assert.match((await find(...args)).warnings.map(({ remedy }) => remedy).join(), expected);
    });
  }
});
