/** How a plan presents broker pools. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Step } from "../../../../deploy/engine/results.ts";
import { losesData } from "../../../../deploy/plan/dataLoss.ts";
import { describeNewStack } from "../../../../deploy/plan/newStack.ts";
import { formatPodChanges } from "../../../../deploy/plan/podChanges.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planAfter, previewOf } from "../../../support/plans.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { withPools } from "../../../support/settings/poolChanges.ts";

const poolStep = (op: Step["op"], before: number, after: number, diff: string[] = []): Step => ({
  op,
  urn: "urn:pulumi:dev::kafka-platform::kubernetes:apps/v1:StatefulSet::brokers-nodes-big-disks",
  type: "kubernetes:apps/v1:StatefulSet",
  name: "brokers-nodes-big-disks",
  objectName: "kafka-big-disks",
  pods: { before, after },
  diff,
  replaceKeys: [],
});

const withBigDisks = (replicas: number): SettingsInput => withPools({ "big-disks": { firstId: 10, replicas } });

function podLines(before: SettingsInput, after: SettingsInput, step: Step): string[] {
  const plan = planAfter({ applied: flattenAppliedSettings(uncheckedSettings(before)) }, uncheckedSettings(after));
  return formatPodChanges(previewOf(plan, { steps: [step] }));
}

describe("a plan with broker pools", () => {
  it("does not count the deletion of an empty pool as data loss, unlike that of other StatefulSets", () => {
    const empty = poolStep("delete", 0, 0);
    assert.deepEqual(losesData([empty]), []);
    assert.equal(losesData([poolStep("delete", 1, 0)]).length, 1);
    assert.equal(losesData([{ ...empty, name: "brokers-nodes" }]).length, 1);
  });

  it("mentions the predicted changes of a pool once", () => {
    assert.deepEqual(
      podLines({}, withBigDisks(2), poolStep("create", 0, 2)).filter((line) => line.includes("big-disks")),
      ["pool big-disks: kafka-big-disks-0 to kafka-big-disks-1 are added"],
    );
  });

  it('drops the "no restart" line for a pool whose pod template changes', () => {
    const step = poolStep("update", 2, 2, ["spec.template.spec.containers[0].image"]);
    const lines = podLines(withBigDisks(2), { ...withBigDisks(2), controllers: { heap: "256m" } }, step);
    assert.deepEqual(
      lines.slice(2).filter((line) => !line.startsWith("If the restart fails")),
      ["brokers: no restart", "StatefulSet kafka-big-disks: 2 pods restart because of a new image"],
    );
  });

  it("describes each pool of a new stack", () => {
    const pools = {
      a: { firstId: 10, replicas: 2, zone: "x" },
      b: { firstId: 30, replicas: 1, storage: { data: "2Ti" } },
    };
    const settings = uncheckedSettings(withPools(pools, { replicas: 0, storage: { data: "50Gi" } }));
    assert.deepEqual(describeNewStack(flattenAppliedSettings(settings)).slice(1, 4), [
      "3 brokers, replication factor 3",
      "  pool a: 2 brokers with a volume of 50Gi each, in zone x",
      "  pool b: 1 broker with a volume of 2Ti",
    ]);
  });
});
