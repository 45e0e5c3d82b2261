import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { IMAGE_CHECK_APP } from "../../../../components/shared/labels.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { loadTestSettings, violatedRules } from "../../../support/settings/load.ts";

const placement = (workload: string) => ({
  nodeSelector: { workload },
  tolerations: [{ key: "workload", value: workload }],
});
const SHARED: SettingsInput = { scheduling: placement("brokers") };
const SEPARATE: SettingsInput = { ...SHARED, controllers: placement("quorum") };

function placementOf(input: SettingsInput, kind: string, name: string): unknown {
  const objects = listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings));
  const found = objects.find((object) => object.kind === kind && object.name === name);
  const field = (key: string): unknown => getAtPath(found, ["body", "spec", "template", "spec", key]);
  return { nodeSelector: field("nodeSelector"), tolerations: field("tolerations") };
}

describe("the controllers' own placement", () => {
  it("replaces that of scheduling for the controllers only", () => {
    assert.deepEqual(placementOf(SHARED, "StatefulSet", "kafka-controller"), placement("brokers"));
    assert.deepEqual(placementOf(SEPARATE, "StatefulSet", "kafka-controller"), placement("quorum"));
    assert.deepEqual(placementOf(SEPARATE, "StatefulSet", "kafka"), placement("brokers"));
  });

  it("applies to the image check only if the default pool has no brokers", () => {
    assert.deepEqual(placementOf(SEPARATE, "Deployment", IMAGE_CHECK_APP), placement("brokers"));
    const kafka = { replicas: 0, pools: { fast: { firstId: 10, replicas: 3, ...placement("fast") } } };
    assert.deepEqual(placementOf({ ...SEPARATE, kafka }, "Deployment", IMAGE_CHECK_APP), placement("quorum"));
  });

  it("restarts only the controllers when it is added or removed", () => {
    for (const [from, to] of [
      [SHARED, SEPARATE],
      [SEPARATE, SHARED],
    ] as const) {
      const applied = flattenAppliedSettings(loadTestSettings(from).settings);
      const restarts = planPodChanges(applied, loadTestSettings(to).settings).filter(({ restart }) => restart);
      assert.deepEqual(
        restarts.map(({ role }) => role),
        ["controllers"],
      );
      assert.match(formatRestartPlan(restarts).join("\n"), /controllers\.nodeSelector\.workload/);
    }
  });

  it("is validated, also if a label with dots comes from --set", () => {
    const rulesOf = (pair: string) => violatedRules({}, Object.fromEntries(parseSetOverrides([pair])));
    assert.deepEqual(rulesOf("controllers.nodeSelector.example.com/role=quorum"), []);
    assert.deepEqual(rulesOf("controllers.nodeSelector.role=a b"), ["label-invalid"]);
    assert.deepEqual(rulesOf("controllers.tolerations=[{ key: a, operator: Exists, value: b }]"), [
      "toleration-invalid",
    ]);
  });
});
