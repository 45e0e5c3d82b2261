/** Tests objects that someone has created or changed with kubectl, on a real Pulumi engine and API server. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { exitCodeForError } from "../../cli/commands/failure.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { UnexpectedChangesError } from "../../deploy/index.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const STACK: SettingsInput = {
  preset: "none",
  kafka: { replicas: 1 },
  controllers: { mode: "dedicated", replicas: 1, heap: "128m" },
  verify: { enabled: false },
  deletionProtection: false,
};

describe("changes made with kubectl", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  const kubectl = (...args: string[]) => {
    const place = [
      "--kubeconfig",
      embeddedClusterPaths(cacheFolder()).kubeconfig,
      "--namespace",
      platform.stack.namespace,
    ];
    return execFileSync(findKubectl(cacheFolder()), [...place, ...args], { encoding: "utf8" });
  };
  const replicas = (object: string) => kubectl("get", object, "--output", "jsonpath={.spec.replicas}");
  const GUARD = "deployment/kafka-disk-guard";

  before(async () => {
    platform = await PlatformUnderTest.open("kubectl", STACK);
  });
  after(() => platform.close());

  it("a first deployment adopts an existing empty namespace, which a recovery requires", async () => {
    kubectl("create", "namespace", platform.stack.namespace);
    const { warnings } = await platform.up();
    assert.match(warnings.map(({ text }) => text).join("\n"), /takes over the empty namespace \S+-kubectl, /);
  });

  it("R-OPS-18 drift detection lists every difference and exits with 4, and the stack file wins", async () => {
    kubectl("scale", GUARD, "--replicas=2");
    kubectl("patch", "poddisruptionbudget/kafka", "--patch", '{"spec":{"maxUnavailable":0}}');
    kubectl("delete", "service/kafka-0");
    const detect = () => platform.preview({}, { refresh: true, expectNoChanges: true });
    await assert.rejects(detect(), (error) => {
      assert.ok(error instanceof UnexpectedChangesError, String(error));
      assert.match(
        error.message,
        /kubectl set spec\.replicas of Deployment kafka-disk-guard to 2, but the stack file specifies 1\.$/m,
      );
      assert.match(error.message, /spec\.maxUnavailable of PodDisruptionBudget kafka to 0, .* specifies 1\.$/m);
      assert.match(error.message, /create Service /);
      assert.equal(exitCodeForError(error), 4);
      return true;
    });
    await platform.up({}, { refresh: true });
    assert.equal(replicas(GUARD), "1");
    assert.deepEqual(
      (await detect()).warnings.filter(({ text }) => text.includes("changed-by-hand")),
      [],
    );
  });

  it("a field that was scaled by hand and put back can be changed in the stack file", async () => {
    kubectl("scale", GUARD, "--replicas=2");
    kubectl("scale", GUARD, "--replicas=1");
    platform.keep({ kafka: { diskGuard: null } });
    const { warnings } = await platform.up();
    assert.match(warnings.map(({ text }) => text).join("\n"), /kubectl set .* to 1, but the stack file specifies 0\./);
    assert.equal(replicas(GUARD), "0");
  });

  it("a broker that was added by hand is drained before it is removed", async () => {
    kubectl("scale", "statefulset/kafka", "--replicas=2");
    await platform.pods.untilReady("kafka", 2);
    await withAdmin(platform.client, (admin) =>
      admin.createTopics({
        topics: ["stray"],
        partitions: -1,
        replicas: -1,
        assignments: [{ partition: 0, brokers: [1] }],
      }),
    );
    const { warnings } = await platform.up();
    assert.match(warnings.map(({ text }) => text).join("\n"), /kubectl set .* to 2, [^]*drains the extra nodes/);
    assert.equal(replicas("statefulset/kafka"), "1");
    const { topics } = await withAdmin(platform.client, (admin) => admin.metadata({ topics: ["stray"] }));
    assert.deepEqual(topics.get("stray")?.partitions[0]?.replicas, [0]);
    await platform.preview({}, { expectNoChanges: true });
  });

  it("a deployment that creates a deleted StatefulSet again waits for its pods", async () => {
    kubectl("delete", "statefulset/kafka", "--cascade=foreground");
    await platform.up({}, { refresh: true });
    assert.equal(kubectl("get", "statefulset/kafka", "--output", "jsonpath={.status.readyReplicas}"), "1");
    await platform.preview({}, { expectNoChanges: true });
  });
});
