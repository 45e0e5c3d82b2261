/** Tests that a stack which a released commit deployed continues under the current program. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Step } from "../../../deploy/engine/results.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { assertIntactDelivery } from "../clients/deliveryCheck.ts";
import { startLoad } from "../clients/load.ts";
import { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { checkOutRelease, type ReleasedProgram } from "./released.ts";

const TOPIC = "user.events";
const STACK: SettingsInput = {
  kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) },
  topics: { items: { sessions: { partitions: 2, retention: "1h" } } },
};

/** Earlier releases had separate accounts for the preflight Job and the repair Job. */
const isObsoleteAccount = ({ op, type, objectName = "" }: Step): boolean =>
  op === "delete" &&
  /:(?:ServiceAccount|Role|RoleBinding)$/.test(type) &&
  ["kafka-preflight", "kafka-repair"].includes(objectName);

/** Returns the steps that replace or delete an object which the stack still needs. */
const findDestructiveSteps = (steps: readonly Step[]): Step[] =>
  steps.filter(
    (step) => /replace|delete/.test(step.op) && !/:(?:Job|ConfigMap)$/.test(step.type) && !isObsoleteAccount(step),
  );

export function describeReleasedStack(commit: string): void {
  describe(`a stack of the released commit ${commit}`, function () {
    this.timeout(900_000);
    let platform: PlatformUnderTest;
    let release: ReleasedProgram;
    const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

    before(async () => {
      release = await checkOutRelease(commit);
      platform = await PlatformUnderTest.open(`released-${commit}`, STACK);
      await platform.up({}, {}, release.deploy);
    });
    after(async () => {
      await platform.close();
      release.remove();
    });

    it("continues under the current program with no replaced object, no unannounced restart and no lost record", async () => {
      const load = await startLoad({ ...platform.client, topic: TOPIC });
      await load.more(300);
      const pods = await uids();
      assert.equal((await platform.stack.status()).deployment, "finished");
      const { steps, restartPlan } = await platform.preview();
      assert.deepEqual(findDestructiveSteps(steps), []);
      await platform.up();
      const restarted = JSON.stringify(await uids()) !== JSON.stringify(pods);
      assert.equal(
        restarted,
        restartPlan.some((line) => / restarts?, .* because of$/.test(line)),
        restartPlan.join("\n"),
      );
      await load.more(300);
      assertIntactDelivery(await load.stop(), 600);
    });

    it("has no changes in the next preview", async () => {
      assert.deepEqual((await platform.preview({}, { expectNoChanges: true })).steps, []);
    });
  });
}
