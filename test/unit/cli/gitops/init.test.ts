import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { V1ClusterRole, V1PolicyRule } from "@kubernetes/client-node";
import { parseAllDocuments } from "yaml";
import { allowsAccess, deployerRulesByNamespace, PLATFORM_NAMESPACE_RULES } from "../../../../cli/gitops/rules.ts";
import { PRESET_NAMES } from "../../../../components/shared/settings/presetNames.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { accessKey, grantedRights, listRequiredRights } from "../../../../stacks/clusterCheck/rights.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { yamlBlocksOfPage } from "../../../support/clouds/cloudStack.ts";
import { projectPath } from "../../../support/paths.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

type Manifest = V1ClusterRole & { readonly spec?: Readonly<Record<string, unknown>> };

describe("init --gitops", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-gitops-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const init = (words: string, cwd = folder) =>
    runCommandInProcess("init", [...words.split(" "), "--gitops", "--no-workflows"], cwd);
  const read = (file: string): Manifest[] =>
    parseAllDocuments(readFileSync(join(folder, "gitops", file), "utf8")).map(
      (document) => document.toJS() as Manifest,
    );
  const writeStack = (...lines: string[]): void => {
    writeFileSync(
      join(folder, "Pulumi.shop.yaml"),
      `config:\n${lines.map((line) => `  kafka-platform:${line}\n`).join("")}`,
    );
  };

  for (const preset of PRESET_NAMES)
    for (const stack of ["dev", "prod"])
      it(`writes an unattended ${stack} stack of the preset ${preset}, with every right that its first deployment needs`, async () => {
        const { status, stdout, stderr } = await init(`${stack} --preset ${preset}`);
        assert.equal(status, 0, stderr);
        assert.doesNotMatch(stdout, /Before you apply/);
        const { settings } = loadStackSettings(stack, { dir: folder, isNew: true, set: { "repair.enabled": true } });
        assert.equal(settings.unattended, true);
        const rbac = read(`${stack}/rbac.yaml`);
        const rulesIn = (namespace: string) =>
          rbac.flatMap(({ metadata, rules = [] }) => ((metadata?.namespace ?? "") === namespace ? rules : []));
        assert.deepEqual(
          listRequiredRights(settings).filter((right) => !allowsAccess(rulesIn(right.namespace), right)),
          [],
        );
        const metadata = read(`${stack}/stack.yaml`)[0]?.metadata;
        assert.deepEqual(metadata, { name: stack, namespace: `${settings.namespace.name}-deploy` });
      });

  it("writes the namespaces, which Argo CD and Flux never delete", async () => {
    await init("shop");
    const namespaces = read("shop/namespaces.yaml").map(({ metadata }) => metadata);
    assert.deepEqual(
      namespaces.map((metadata) => metadata?.name),
      ["kafka-shop-deploy", "kafka-shop", "shop-apps"],
    );
    assert.equal(namespaces[1]?.labels?.["pod-security.kubernetes.io/enforce"], "restricted");
    for (const metadata of namespaces)
      assert.match(JSON.stringify(metadata?.annotations), /Prune=false,Delete=false.*prune":"disabled/);
  });

  it("says what to change in an existing stack file, and repeats deployments within its shortest window", async () => {
    writeStack(
      "preset: none",
      "kubernetes: { context: eks }",
      'maintenance: { windows: [{ days: [Tue], from: "02:00", to: "02:20" }] }',
    );
    const before = readFileSync(join(folder, "Pulumi.shop.yaml"), "utf8");
    const { stdout, stderr } = await init("shop");
    assert.match(
      stdout,
      /Set unattended[^]*Set deletionProtection[^]*Remove kubernetes\.context[^]*namespace\.create/,
      stderr,
    );
    assert.equal(readFileSync(join(folder, "Pulumi.shop.yaml"), "utf8"), before);
    assert.equal(read("shop/namespaces.yaml").length, 1);
    const spec = read("shop/stack.yaml")[0]?.spec ?? {};
    assert.deepEqual([spec["continueResyncOnCommitMatch"], spec["resyncFrequencySeconds"]], [true, 600]);
  });

  it("keeps existing files, and reports Roles that no longer match the stack file", async () => {
    await init("shop");
    assert.doesNotMatch((await init("shop")).stdout, /wrote|differ/);
    const before = read("shop/rbac.yaml");
    writeStack("preset: none", "clients: { namespaces: { billing: {} } }");
    assert.match((await init("shop")).stdout, /differ.*\n {2}gitops\/shop\/rbac\.yaml\nTo replace/);
    assert.deepEqual(read("shop/rbac.yaml"), before);
  });

  it("names the AWS plugin that the package needs", async () => {
    await init("shop");
    const { dependencies } = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as {
      dependencies: Record<string, string>;
    };
    assert.ok(
      readFileSync(join(folder, "gitops/Dockerfile"), "utf8").includes(`resource aws ${dependencies["@pulumi/aws"]}\n`),
    );
  });

  it("refers to the project's folder within its repository", async () => {
    for (const name of [".git", "kafka"]) mkdirSync(join(folder, name));
    await init("shop", join(folder, "kafka"));
    assert.equal(read("../kafka/gitops/shop/stack.yaml")[0]?.spec?.["repoDir"], "kafka");
    assert.equal(read("../kafka/gitops/flux-shop.yaml")[0]?.spec?.["path"], "./kafka/gitops/shop");
  });

  it("writes nothing for a name that no Stack can have, with a context, or in a clone", async () => {
    for (const name of ["Shop", "1shop", "a".repeat(43)]) assert.match((await init(name)).stderr, /cannot be named/);
    assert.match((await init("shop --context eks")).stderr, /--context/);
    assert.deepEqual(readdirSync(folder), []);
    assert.match((await init("prod", projectPath())).stderr, /clone/);
    assert.equal(existsSync(projectPath("gitops")), false);
  });
});

describe("the rules of the operator's account", () => {
  const keys = (rules: readonly V1PolicyRule[] = []) =>
    new Set(rules.flatMap((rule) => grantedRights(rule, "")).map(accessKey));
  const clients = { namespaces: { billing: {} } };

  it("are those of the documented role in the platform's namespace", () => {
    const [documented] = yamlBlocksOfPage("docs/platforms/permissions.md") as V1ClusterRole[];
    assert.deepEqual(keys(PLATFORM_NAMESPACE_RULES), keys(documented?.rules));
  });

  it("suffice for a later commit that enables every component", () => {
    const base = { namespace: { name: "kafka", create: false }, clients };
    const rules = deployerRulesByNamespace(loadTestSettings({ preset: "none", ...base }).settings);
    assert.deepEqual([...rules.keys()], ["kafka", "billing"]);
    const later = {
      ...base,
      repair: { enabled: true, createClientSecrets: true },
      clients: { namespaces: { billing: { serviceAccount: "a" } } },
    };
    const rights = listRequiredRights(loadTestSettings(deepMergeSettings(ALL_COMPONENTS_ENABLED, later)).settings);
    const missing = rights.filter(
      (right) => rules.has(right.namespace) && !allowsAccess(rules.get(right.namespace) ?? [], right),
    );
    assert.deepEqual(missing, []);
  });

  it("cannot delete a namespace that the stack has created", () => {
    const { settings } = loadTestSettings({ namespace: { name: "kafka", create: true } });
    const rules = deployerRulesByNamespace(settings).get("kafka") ?? [];
    const allows = (verb: string) =>
      allowsAccess(rules, { verb, group: "", resource: "namespaces", namespace: "kafka" });
    assert.deepEqual(["patch", "delete"].map(allows), [true, false]);
  });

  it("cannot change another ClusterRole or ClusterRoleBinding", () => {
    const { settings } = loadTestSettings({ preset: "none", environment: "prod", rackAwareness: { enabled: true } });
    const writing = (deployerRulesByNamespace(settings).get("") ?? []).filter(({ verbs }) => verbs.includes("delete"));
    assert.deepEqual(
      writing.map(({ resourceNames }) => resourceNames?.length),
      [1, 1],
    );
  });
});
