/** Two stacks use the same namespace in two clusters, and one of them is run against the other's cluster. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { KubernetesObject } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { NO_COLORS } from "../../deploy/colors.ts";
import * as deploy from "../../deploy/index.ts";
import { formatDeployPlan } from "../../deploy/plan/progress.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { projectPath } from "../support/paths.ts";

const NAMESPACE = "kafka-twin";
const CORE = `/api/v1/namespaces/${NAMESPACE}`;
const STATEFUL_SETS = `/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets`;
const DEV: SettingsInput = {
  preset: "none",
  environment: "dev",
  deletionProtection: false,
  namespace: { name: NAMESPACE },
  kafka: { replicas: 1 },
  controllers: { mode: "combined" },
  security: { mode: "scram" },
  verify: { enabled: false },
};

function readState({ name, options }: CloudStack): unknown {
  const backend = fileURLToPath(options.env?.["PULUMI_BACKEND_URL"] ?? "");
  return JSON.parse(readFileSync(join(backend, `.pulumi/stacks/kafka-platform/${name}.json`), "utf8"));
}

const listUids = (state: unknown): string[] =>
  JSON.stringify(state)
    .match(/"uid":"[^"]+"/g)
    ?.sort() ?? assert.fail();

/** Calls `work` with the folder of a project that runs this program, and that asks Pulumi to refresh in every operation. */
async function inRefreshingProject(work: (workDir: string) => Promise<void>): Promise<void> {
  const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-refreshing-"));
  const additions = `main: ${projectPath("deploy/program.mjs")}\noptions: { refresh: always }\n`;
  writeFileSync(join(workDir, "Pulumi.yaml"), readFileSync(projectPath("Pulumi.yaml"), "utf8") + additions);
  try {
    await work(workDir);
  } finally {
    rmSync(workDir, { recursive: true });
  }
}

describe("a stack that is run against another stack's cluster", function () {
  this.timeout(600_000);
  let devCloud: ImitatedCloud;
  let prodCloud: ImitatedCloud;
  let dev: CloudStack;
  let prod: CloudStack;

  before(async () => {
    [devCloud, prodCloud] = await Promise.all([ImitatedCloud.start(), sharedCloud("plain")]);
    dev = await CloudStack.open(devCloud, "twin-dev", DEV);
    // Both have the same environment, so that nothing but their identity tells them apart.
    prod = await CloudStack.open(prodCloud, "twin-prod", { ...DEV, deletionProtection: true });
    const stop = new AbortController();
    devCloud.api.watch(STATEFUL_SETS, () => {
      stop.abort();
      return Promise.resolve();
    });
    await Promise.all([prod.up(), assert.rejects(dev.up({ signal: stop.signal }), deploy.CancelledError)]);
  });
  after(() => Promise.all([dev.remove(), prod.remove()]).finally(() => devCloud.stop()));

  const inProd = () => ({ ...dev.options, env: { ...dev.options.env, KUBECONFIG: prodCloud.kubeconfigPath() } });

  async function listProdObjects(): Promise<string[]> {
    const kinds = ["secrets", "configmaps", "services", "persistentvolumeclaims"];
    const lists = await Promise.all(kinds.map((kind) => prodCloud.api.list<KubernetesObject>(`${CORE}/${kind}`)));
    return lists.flat().map(({ metadata }) => `${metadata?.name} ${metadata?.resourceVersion}`);
  }

  async function assertRefused(rule: string, operation: () => Promise<unknown>): Promise<void> {
    const before = await listProdObjects();
    const error = await operation().catch((cause: unknown) => cause);
    assert.deepEqual(await listProdObjects(), before);
    assert.ok(error instanceof deploy.RefusedByRuleError, `not refused: ${String(error)}`);
    assert.deepEqual(
      error.problems.map((problem) => problem.rule),
      [rule],
    );
  }

  it("cannot continue or destroy an unfinished first deployment there", async () => {
    assert.deepEqual(await deploy.outputs(dev.name, dev.options), {});
    await assertRefused("wrong-cluster", () => dev.up(inProd()));
    await assertRefused("wrong-cluster", () => dev.destroy(inProd()));
  });

  it("finishes that deployment in its own cluster, and replaces nothing when the context is set", async () => {
    const { warnings } = await dev.up();
    const [, context] =
      /\[context-not-set\].*\n.*set kubernetes\.context=(\S+)/.exec(warnings.map(({ text }) => text).join("\n")) ?? [];
    assert.ok(context);
    dev.configure({ kubernetes: { context } });
    const plan = await dev.preview().finally(() => {
      dev.configure({ kubernetes: { context: null } });
    });
    assert.deepEqual(
      plan.steps.map(({ op, type }) => `${op} ${type}`),
      ["update pulumi:providers:kubernetes"],
    );
    assert.doesNotMatch(JSON.stringify(plan.warnings), /context-not-set/);
  });

  it("cannot be deployed there, even on a second attempt", async () => {
    dev.configure({ kafka: { terminationGrace: "200s" } });
    await assertRefused("wrong-cluster", () => dev.up(inProd()));
    await assertRefused("wrong-cluster", () => dev.up(inProd()));
  });

  it("cannot be destroyed or refreshed there, and keeps its state", async () => {
    const state = readState(dev);
    await assertRefused("wrong-cluster", () => dev.destroy({ ...inProd(), clusterIsGone: true }));
    await assertRefused("wrong-cluster", () => deploy.refresh(dev.name, inProd()));
    await assertRefused("wrong-cluster", () => dev.up({ ...inProd(), refresh: true }));
    assert.deepEqual(readState(dev), state);
  });

  it("keeps its state there if its project always refreshes", () =>
    inRefreshingProject(async (workDir) => {
      const state = readState(dev);
      await assertRefused("wrong-cluster", () => dev.up({ ...inProd(), workDir }));
      await assertRefused("wrong-cluster", () => dev.up({ ...inProd(), workDir, dataLoss: "refuse" }));
      assert.deepEqual(readState(dev), state);
      // Without the explicit `--refresh=false`, the engine would refresh here, and no guard would run before it.
      await assertRefused("wrong-cluster", () => dev.up({ ...inProd(), workDir, refresh: false }));
      assert.deepEqual(listUids(readState(dev)), listUids(state));
      assert.ok((await dev.preview({ workDir })).steps.length > 0);
    }));

  it("is refused while the other stack has no StatefulSet, which that stack can still recreate", async () => {
    await prodCloud.api.delete(STATEFUL_SETS);
    await assertRefused("wrong-cluster", () => dev.destroy(inProd()));
    await prod.up({ refresh: true });
    assert.ok(await prodCloud.api.exists(`${STATEFUL_SETS}/kafka`));
  });

  it("gets a plan for `destroy` in its own cluster although its brokers do not respond", async () => {
    const plan = await deploy.previewDestroy(dev.name, dev.options);
    const text = formatDeployPlan(plan, { verbose: false, colors: NO_COLORS });
    assert.match(text, /Who is affected.*\n +All topics become unavailable: could not be checked\n.*kafka-0/);
  });

  it("is not forgotten in a cluster without Kafka, and can be destroyed in its own cluster", async () => {
    await dev.destroy();
    assert.equal(await devCloud.api.exists(CORE), false);
    const env = { ...prod.options.env, KUBECONFIG: devCloud.kubeconfigPath() };
    await assertRefused("stack-not-in-cluster", () => deploy.refresh(prod.name, { ...prod.options, env }));
    const state = readState(prod);
    await inRefreshingProject((workDir) => assertRefused("stack-not-in-cluster", () => prod.up({ env, workDir })));
    assert.deepEqual(readState(prod), state);
  });
});
