/** Tests a deployment whose pods are rejected by admission control, which the preview could not predict. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ResourceFailedError } from "../../deploy/index.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";

describe("a stack with a fixed user id on OpenShift", function () {
  // Pulumi alone would wait for 15 minutes.
  this.timeout(600_000);
  let stack: CloudStack;
  before(async () => {
    stack = await CloudStack.open(await sharedCloud("openshift"), "forbidden", SMALL_STACK_SETTINGS);
    stack.configure({ namespace: { podUser: 1000 } });
  });
  after(() => stack.remove());

  it("fails its deployment with the admission error and a remedy, and leaves no lock or pending operation in the state", async () => {
    await assert.rejects(stack.up({ admissionGraceSeconds: 1 }), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      assert.match(error.message, /is forbidden: .*unable to validate against any security context constraint/);
      assert.match(error.message, /Set namespace\.podUser=assigned/);
      return true;
    });
    // productionStack.test.ts deploys with the remedy. A second deployment here would double the time of this test.
    const backend = fileURLToPath(stack.options.env?.["PULUMI_BACKEND_URL"] ?? "");
    assert.deepEqual(globSync(".pulumi/locks/**/*.json", { cwd: backend }), []);
    const state = readFileSync(join(backend, ".pulumi/stacks/kafka-platform/forbidden.json"), "utf8");
    assert.doesNotMatch(state, /pending_operations/);
  });
});
