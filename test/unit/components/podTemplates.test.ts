/** Tests that the restart plan and the Jobs use the pod templates from the `objects` of the nodes' components. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import { brokers, controllers } from "../../../components/brokers/index.ts";
import type { NodeContext } from "../../../components/context.ts";
import { restartOutdatedCommand } from "../../../components/rollout/job/index.ts";
import { TEMPLATE_DIGEST_ANNOTATION } from "../../../components/rollout/names.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { shortDigest } from "../../../components/shared/digest.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { zookeeper } from "../../../components/zookeeper/index.ts";
import { platformComponentSpecs } from "../../../stacks/contents.ts";
import { createPlatformContext } from "../../../stacks/context.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planPodWork } from "../../../stacks/state/podWork.ts";
import { planPodChanges, podTemplateDigests } from "../../../stacks/state/restartPlan.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { deployed, settings } from "../../support/settings/deployments.ts";

/** Makes the component add a pull Secret to its pods, whenever `isWanted` returns true. */
function changeTemplate(
  component: typeof brokers | typeof controllers | typeof zookeeper,
  isWanted: (context: NodeContext) => boolean,
): void {
  const original = component.objects;
  mock.method(component, "objects", (context: NodeContext) => {
    const objects = original(context);
    for (const set of isWanted(context) ? filterByKind(objects, "StatefulSet") : [])
      Object.assign(getAtPath(set, ["body", "spec", "template", "spec"]) as object, {
        imagePullSecrets: [{ name: "added-by-component" }],
      });
    return objects;
  });
}

/** Returns a stack with all three roles. The label keeps it apart from those of other tests, whose objects may be cached. */
const stackWith = (test: string, enabled: boolean): SettingsInput => ({
  labels: { test },
  coordination: { mode: "zookeeper", phase: "dual-write" },
  kafka: { version: "3.9.2" },
  verify: { enabled },
});

describe("a pod template that a component's objects change", () => {
  afterEach(() => {
    mock.restoreAll();
  });

  for (const component of [zookeeper, controllers, brokers])
    it(`is announced, stored, checked and restarted for the ${component.id}`, () => {
      changeTemplate(component, ({ stack }) => stack.verify.enabled);
      const [before, after] = [stackWith(component.id, false), stackWith(component.id, true)];
      const next = settings(after);

      const restarts = planPodChanges(flattenAppliedSettings(settings(before)), next).filter(({ restart }) => restart);
      assert.deepEqual(
        restarts.map(({ role, reasons }) => [role, reasons]),
        [[component.id, ["verify.enabled: false → true"]]],
      );

      const rollout = { number: 2, podWork: planPodWork(deployed(before), next), isRendered: true } as const;
      const specs = platformComponentSpecs(createPlatformContext(next, STUB_PROGRAMS, rollout));
      const specsOf = (wanted: string) => specs.filter(({ id }) => id === wanted);
      const set = filterByKind(specsOf(component.id), "StatefulSet")[0] ?? assert.fail();
      const digest = shortDigest(getAtPath(set, ["body", "spec", "template"]));
      assert.equal(podTemplateDigests(next)[set.name], digest);
      assert.equal(set.annotations?.[TEMPLATE_DIGEST_ANNOTATION], digest);
      const { sets } = readCommandInput(restartOutdatedCommand, { inputs: filterByKind(specsOf(component.id), "Job") });
      assert.deepEqual(
        sets.map(({ restart, template }) => [restart, template]),
        [["changed", digest]],
      );
      assert.match(JSON.stringify(specsOf("preflight")), /added-by-component/);
    });

  it("fails the deployment if it depends on the rollout record, which the plan cannot know", () => {
    changeTemplate(brokers, ({ rollout }) => rollout.number > 1);
    const context = createPlatformContext(settings(stackWith("rollout", true)), STUB_PROGRAMS, { number: 2 });
    assert.throws(
      () => platformComponentSpecs(context),
      /"brokers" gives the StatefulSet "kafka" the pod template [0-9a-f]{8}, but the restart plan expects [0-9a-f]{8}/,
    );
  });
});
