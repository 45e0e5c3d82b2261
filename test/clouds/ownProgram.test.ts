/** Uses Pulumi's resource options and command-line flags on a platform in somebody's program. The tests build on each other. */
import assert from "node:assert/strict";
import { chmodSync } from "node:fs";
import { join } from "node:path";
import type { V1ConfigMap, V1Service } from "@kubernetes/client-node";
import { KubeConfig } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { runRepairProgram } from "../support/clouds/repair.ts";
import { installWebhook } from "../support/cluster/webhook.ts";
import type { Variant } from "../support/engine/companyProgram.ts";
import { OwnProject } from "../support/engine/ownProject.ts";

const NAMESPACE = "kafka-own";
const SERVICE = `/api/v1/namespaces/${NAMESPACE}/services/kafka`;
const CLIENT_CONFIG = "/api/v1/namespaces/own-apps/configmaps/kafka-client";
const UP = "up --yes --skip-preview";

const POLICY_PACK = `const { PolicyPack } = require("@pulumi/policy");
const validateResource = ({ type, props }, report) => {
  if (type === "kubernetes:core/v1:Service" && props.metadata.labels.transform === "forbidden") report("The label is forbidden.");
};
new PolicyPack("company", { policies: [{ name: "labels", description: "", enforcementLevel: "mandatory", validateResource }] });`;

describe("a platform in somebody's program", function () {
  this.timeout(300_000);
  let cloud: ImitatedCloud;
  let project: OwnProject;
  let variant: Variant = {
    label: "first",
    settings: {
      preset: "none",
      environment: "dev",
      namespace: { name: NAMESPACE },
      // Kubernetes writes these quantities differently.
      kafka: { replicas: 1, resources: { requests: { cpu: "0.5", memory: "2048Mi" }, limits: { memory: "2048Mi" } } },
      connect: { enabled: true },
      rackAwareness: { enabled: true },
      security: { mode: "scram-tls", networkPolicies: true },
      clients: { namespaces: { "own-apps": { create: true } } },
    },
  };

  const pulumi = (command: string, change: Partial<Variant> = {}) =>
    project.shell(`pulumi ${command}`, { VARIANT: JSON.stringify({ ...variant, ...change }) });
  const configure = (change: SettingsInput) => {
    variant = { ...variant, settings: deepMergeSettings(variant.settings, change) };
  };
  const assertNoChanges = (flags = "") => pulumi(`preview --expect-no-changes ${flags}`);
  /** After a resumed deployment, the provider may have stored the earlier annotations of a Certificate. */
  const refresh = () => pulumi("refresh --yes --skip-preview");
  const readTopics = async () => (await cloud.api.get<V1ConfigMap>(CLIENT_CONFIG)).data?.["KAFKA_TOPICS"] ?? "";
  const readApplied = () => pulumi("stack output applied");

  before(async () => {
    // A first deployment chooses the pods' user because of OpenShift, and a loose spread because of the single zone.
    cloud = await sharedCloud("openshift", { "zone-a": 3 });
    project = await OwnProject.withProgram(cloud.kubeconfigPath(), "companyProgram.ts");
  });
  after(async () => {
    for (const namespace of [NAMESPACE, "own-apps"]) await cloud.deleteNamespace(namespace);
    project.remove();
  });

  it("keeps to the plan of a first preview in an existing cluster", async () => {
    assert.doesNotMatch(await pulumi("preview --save-plan plan.json", { hasCluster: true }), /volumes-not-seen/);
    await pulumi(`${UP} --plan plan.json`, { hasCluster: true });
    await pulumi("destroy --yes --skip-preview");
    for (const namespace of [NAMESPACE, "own-apps"]) await cloud.deleteNamespace(namespace);
  });

  it("keeps to the plan of a preview that did not know the cluster", async () => {
    assert.match(await pulumi("preview --save-plan plan.json"), /volumes-not-seen/);
    assert.doesNotMatch(await pulumi(`${UP} --plan plan.json`), /volumes-not-seen/);
    assert.match(await readApplied(), /namespace\.podUser.*assigned/);
    await assertNoChanges();
  });

  it("gets a deleted Service back as Pulumi has applied it, after transforms and ignoreChanges", async () => {
    variant = { ...variant, label: "second" };
    await pulumi("preview --save-plan plan.json");
    await pulumi(`${UP} --plan plan.json`);
    assert.match((await runRepairProgram(cloud, NAMESPACE)).log, /^Checked \d+ objects[^\n]*\n$/);
    await cloud.api.delete(SERVICE);
    const { log } = await runRepairProgram(cloud, NAMESPACE);
    const labels = (await cloud.api.get<V1Service>(SERVICE)).metadata?.labels ?? {};
    assert.deepEqual(
      ["transformation", "transform", "of-stack", "ignored"].map((key) => labels[key]),
      ["second", "second", "second", "first"],
      log,
    );
  });

  it("finds no change with --refresh after the brokers were updated, and creates a deleted Service again", async () => {
    configure({ kafka: { heap: "300m" } });
    await pulumi(UP);
    await pulumi(`${UP} --refresh --expect-no-changes`);
    await cloud.api.delete(SERVICE);
    await pulumi(`${UP} --refresh`);
    assert.ok(await cloud.api.exists(SERVICE));
    await assertNoChanges("--refresh");
  });

  it("does not count a deployment with --target as finished", async () => {
    configure({ topics: { items: { targeted: {} } } });
    await pulumi(`${UP} --target '**::a-clients-own-apps-config'`);
    assert.match(await readTopics(), /targeted/);
    assert.doesNotMatch(await readApplied(), /targeted/);
    assert.match(await pulumi(UP), /batch\/v1:Job a-topics-\S+ (?:created|replaced)/);
    assert.match(await readApplied(), /targeted/);
    await refresh();
    await assertNoChanges();
  });

  it("does not count a deployment as finished that has continued after an error, and keeps the repair waiting", async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(cloud.kubeconfigPath());
    const removeWebhook = await installWebhook(kubeconfig, {
      namespaces: ["own-apps"],
      rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["UPDATE"], resources: ["configmaps"] }],
      mutate: () => assert.fail("The webhook rejects the ConfigMap."),
    });
    configure({ topics: { items: { continued: {} } } });
    await assert.rejects(pulumi(`${UP} --continue-on-error`).finally(removeWebhook), ({ message }: Error) => {
      assert.match(message, /The webhook rejects the ConfigMap/);
      assert.doesNotMatch(message, /unhandled|__inputs|unknown resource/);
      return true;
    });
    assert.doesNotMatch(await readApplied(), /continued/);
    assert.match((await runRepairProgram(cloud, NAMESPACE)).log, /deployment/);
    await pulumi(UP);
    assert.match(await readTopics(), /continued/);
    assert.match((await runRepairProgram(cloud, NAMESPACE)).log, /^Checked \d+ objects[^\n]*\n$/);
  });

  it("passes a policy pack, and is stopped in the preview by a mandatory policy", async () => {
    // The language host of the tests is too old to start a policy pack, but the engine also accepts an executable.
    project.write("policy.cjs", POLICY_PACK);
    project.write("PulumiPolicy.yaml", "runtime: nodejs\nversion: 1.0.0\n");
    const runner = "node_modules/@pulumi/pulumi/cmd/run-policy-pack";
    project.write("policy", `#!/bin/sh\nexec "${process.execPath}" ${runner} "$1" "$PWD/policy.cjs"\n`);
    chmodSync(join(project.folder, "policy"), 0o755);
    await refresh();
    await assertNoChanges('--policy-pack "$PWD/policy"');
    await assert.rejects(
      pulumi('up --yes --policy-pack "$PWD/policy"', { label: "forbidden" }),
      /The label is forbidden/,
    );
    await assertNoChanges();
  });

  it("can be changed with protect, but not destroyed", async () => {
    await assert.rejects(pulumi("preview", { protect: true }), /set deletionProtection=true/);
    variant = { ...variant, protect: true };
    configure({ deletionProtection: true });
    await pulumi(UP);
    configure({ topics: { items: { protected: {} } } });
    await pulumi(UP);
    assert.match(await readTopics(), /protected/);
    await assert.rejects(pulumi("destroy --yes"), /protected/);
    await assertNoChanges("--refresh");
  });
});
