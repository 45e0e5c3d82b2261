/** Deploys two platforms from a user's own Pulumi program. */
import assert from "node:assert/strict";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { Pods } from "../support/cluster/kube.ts";
import { OwnProject } from "../support/engine/ownProject.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import type { Variant } from "../support/engine/twoPlatformsProgram.ts";

describe("a program with two platforms", function () {
  this.timeout(900_000);
  const NAMESPACES = ["test-east", "test-west"];
  const kubeconfig = new KubeConfig();
  let project: OwnProject;
  const pulumi = (command: string, variant: Omit<Variant, "settings"> = {}) =>
    project.shell(`pulumi ${command}`, { VARIANT: JSON.stringify({ settings: SMALL_STACK_SETTINGS, ...variant }) });

  before(async () => {
    const cluster = await ensureEmbeddedCluster();
    kubeconfig.loadFromFile(cluster.kubeconfig);
    project = await OwnProject.withProgram(cluster.kubeconfig, "twoPlatformsProgram.ts");
  });
  after(async () => {
    const core = kubeconfig.makeApiClient(CoreV1Api);
    for (const name of NAMESPACES) await core.deleteNamespace({ name }).catch(() => undefined);
    project.remove();
  });

  it("deploys both platforms, and has nothing to change in a second deployment", async () => {
    assert.doesNotMatch(await pulumi("up --yes --skip-preview"), /volumes-not-seen/);
    for (const namespace of NAMESPACES) await new Pods(kubeconfig, namespace).untilReady("kafka", 1);
    await pulumi("up --yes --skip-preview --expect-no-changes");
  });

  it("refuses an unsafe change of one platform, and does not change the other platform", async () => {
    const refused = pulumi("up --yes --skip-preview", {
      east: { kafka: { heap: "300m" } },
      west: { kafka: { storage: { data: "512Mi" } } },
    });
    await assert.rejects(refused, ({ message }: Error) => {
      assert.match(message, /Platform "west" is refused:\s+1 problem with the change\s+error: .*\s+\[volume-shrunk\]/);
      assert.doesNotMatch(message, /Platform "east"|kubernetes:|Stash|unhandled/);
      return true;
    });
  });

  it("refuses a new name for a platform, and changes nothing", async () => {
    await assert.rejects(
      pulumi("up --yes --skip-preview", { westName: "north" }),
      /\[platform-moved\] name\s+Found: .*"west"/,
    );
    assert.doesNotMatch(await pulumi("preview"), /kubernetes:|Stash/);
  });

  it("destroys both platforms", async () => {
    await pulumi("destroy --yes --skip-preview");
  });
});
