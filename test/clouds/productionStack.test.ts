/**
 * Deploys the README's production stack on each simulated platform. If the preview refuses the stack, the test first
 * applies the suggested remedies.
 */
import assert from "node:assert/strict";
import { OPENSHIFT_IDS } from "../support/clouds/admission.ts";
import { CloudStack, settingsOfPage } from "../support/clouds/cloudStack.ts";
import { type Deployer, type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import type { PlatformName } from "../support/clouds/platforms.ts";

describe("README's production stack", function () {
  this.timeout(600_000);
  let cloud: ImitatedCloud;
  let stack: CloudStack;

  async function openOn(platform: PlatformName, user: Deployer = "admin"): Promise<void> {
    cloud = await sharedCloud(platform);
    const settings = settingsOfPage("README.md");
    stack = await CloudStack.open(cloud, `readme-${platform}`, settings, user);
    for (const name of Object.keys(settings.clients?.namespaces ?? {})) await cloud.createNamespace(name, user);
    if (user === "tenant") await cloud.createNamespace(stack.namespace, user);
  }

  /** Deploys the stack, and checks that it would survive the loss of a zone and that nothing is left to change. */
  async function assertDeploys(): Promise<void> {
    await stack.up();
    const zones = await cloud.podZones(stack.namespace);
    for (const set of ["kafka", "kafka-controller"]) {
      const used = [0, 1, 2].map((ordinal) => zones[`${set}-${ordinal}`] ?? "none");
      assert.deepEqual(used.sort(), ["zone-a", "zone-b", "zone-c"], set);
    }
    const { steps, isUpToDate } = await stack.preview();
    assert.deepEqual({ steps, isUpToDate }, { steps: [], isUpToDate: true });
  }

  afterEach(async () => {
    // Each test creates this Secret anew, and a stack does not take over the object of another stack.
    await cloud.api.delete("/api/v1/namespaces/billing/secrets");
    await cloud.api.delete("/api/v1/namespaces/billing/configmaps");
    await stack.remove();
  });

  it("is refused on EKS because there is no default StorageClass, and deploys with the remedy", async () => {
    await openOn("eks");
    const problems = await stack.refusedPreview();
    assert.deepEqual(
      problems.map(({ rule }) => rule),
      ["storage-class-missing"],
    );
    stack.applyRemedies(problems);
    await assertDeploys();
  });

  it("deploys on GKE Autopilot", async () => {
    await openOn("autopilot");
    await assertDeploys();
  });

  it("deploys on OpenShift with assigned user ids, and can change its pull secrets afterwards", async () => {
    await openOn("openshift");
    await assertDeploys();
    const users = (await cloud.pods(stack.namespace)).map(({ spec }) => spec.securityContext?.runAsUser);
    assert.deepEqual([...new Set(users)], [OPENSHIFT_IDS.first]);

    // The preview is a dry run, which reports a conflict if the stack does not take the list back from OpenShift.
    assert.match(
      await cloud.api.send("GET", `/api/v1/namespaces/${stack.namespace}/serviceaccounts/kafka`),
      /dockercfg/,
    );
    stack.configure({ namespace: { imagePullSecrets: ["registry"] } });
    const { steps } = await stack.preview();
    assert.ok(steps.some(({ op, type }) => op === "update" && type.endsWith(":ServiceAccount")));
  });

  it("is refused for a namespace administrator, and deploys with the remedies", async () => {
    await openOn("plain", "tenant");
    const problems = await stack.refusedPreview();
    assert.deepEqual(problems.map(({ rule, path }) => `${rule} ${path}`).sort(), [
      "permission-missing namespace.create",
      "permission-missing rackAwareness.zones",
    ]);
    stack.applyRemedies(problems);
    await assertDeploys();
  });
});
