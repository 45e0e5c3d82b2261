/** Tests that a stack which a released commit deployed continues under the current program. */
import assert from "node:assert/strict";
import { listSecretName } from "../../../components/repair/names.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Step } from "../../../deploy/engine/results.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { assertIntactDelivery } from "../clients/deliveryCheck.ts";
import { startLoad } from "../clients/load.ts";
import { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../cluster/restarts.ts";
import { THREE_BROKERS } from "../cluster/threeBrokers.ts";
import { checkOutRelease, type ReleasedProgram } from "./released.ts";

const TOPIC = "user.events";
const STACK: SettingsInput = {
  kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) },
  topics: { items: { sessions: { partitions: 2, retention: "1h" } } },
};

/**
 * Release 0.6.0 overlapped the steps of a first deployment, so its state has fewer dependencies than the current program
 * declares. Its stack gets a dedicated controller, because the update must restart neither kind of Kafka node.
 */
const OVERLAPPING_RELEASE = "b945fad7";

interface StoredResource {
  readonly urn: string;
  readonly dependencies?: readonly string[];
}

/** Earlier releases had separate accounts for the preflight Job and the repair Job. */
const isObsoleteAccount = ({ op, type, objectName = "" }: Step): boolean =>
  op === "delete" &&
  /:(?:ServiceAccount|Role|RoleBinding)$/.test(type) &&
  ["kafka-preflight", "kafka-repair"].includes(objectName);

/** The repair's list of objects is a Secret, which the provider replaces whenever its content changes. */
const isObjectList = ({ type, objectName }: Step): boolean =>
  type.endsWith(":Secret") && objectName === listSecretName(0);

/** Returns the steps that replace or delete an object which the stack still needs. */
const findDestructiveSteps = (steps: readonly Step[]): Step[] =>
  steps
    .filter(({ op, type }) => /replace|delete/.test(op) && !/:(?:Job|ConfigMap)$/.test(type))
    .filter((step) => !isObsoleteAccount(step) && !isObjectList(step));

export function describeReleasedStack(commit: string): void {
  describe(`a stack of the released commit ${commit}`, function () {
    this.timeout(900_000);
    let platform: PlatformUnderTest;
    let release: ReleasedProgram;
    const overlapsSteps = commit === OVERLAPPING_RELEASE;

    before(async () => {
      release = await checkOutRelease(commit);
      platform = await PlatformUnderTest.open(`released-${commit}`, STACK);
      if (overlapsSteps) platform.keep({ controllers: THREE_BROKERS.controllers });
      await platform.up({}, {}, release.deploy);
    });
    after(async () => {
      await platform.close();
      release.remove();
    });

    if (overlapsSteps) {
      it("has a controller, and the dependencies of overlapping steps", async () => {
        assert.equal((await platform.pods.list("kafka-controller")).length, 1);
        const state = JSON.parse(await platform.stack.openState()) as { deployment: { resources: StoredResource[] } };
        const find = (name: string): StoredResource =>
          state.deployment.resources.find(({ urn }) => urn.endsWith(`::${name}`)) ?? assert.fail(`found no ${name}`);
        assert.ok(!find("preflight-check").dependencies?.includes(find("preflight-agent-image").urn));
      });
    }

    const restart = overlapsSteps ? "no restart" : "no unannounced restart";
    it(`continues under the current program with no replaced object, ${restart} and no lost record`, async () => {
      const load = await startLoad({ ...platform.client, topic: TOPIC });
      await load.more(300);
      const listStopped = await trackStoppedPods(platform.pods);
      assert.equal((await platform.stack.status()).deployment, "finished");
      const { steps, restartPlan } = await platform.preview();
      assert.deepEqual(findDestructiveSteps(steps), []);
      await platform.up();
      const stopped = await listStopped();
      if (overlapsSteps) assert.deepEqual(stopped, [], restartPlan.join("\n"));
      assert.equal(
        stopped.length > 0,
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
