/** Tests `deploy preview --release` from release 12e4443, which has no such flag, with the command in docs/upgrading.md. */
import assert from "node:assert/strict";
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { stringify } from "yaml";
import type { ReleasePreview } from "../../cli/release/preview.ts";
import { runGit, runNpm, runSubprocess } from "../../cli/release/run.ts";
import type { OperationResult } from "../../deploy/index.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { EMBEDDED_VERSIONS } from "../../local/versions.ts";
import manifest from "../../package.json" with { type: "json" };
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";

const ROOT = join(import.meta.dirname, "../..");
const ARCHIVE = join(ROOT, "dist", `kafka-platform-${manifest.version}.tgz`);
const RELEASED = "12e4443";
const NAMESPACE = "test-next-release";
const STACK_FILE = "Pulumi.shop.yaml";
const NPX = ["--yes", `--package=${ARCHIVE}`, "kafka-platform"];

type PreviewResult = OperationResult & Pick<ReleasePreview, "release">;

/** Lists every file with its modification time. */
const listFileTimes = (cwd: string): string[] =>
  globSync(["**", "**/.*", "{.git,.pulumi}/**"], { cwd })
    .map((file) => [file, statSync(join(cwd, file))] as const)
    .flatMap(([file, stats]) => (stats.isFile() ? [`${file} ${stats.mtimeMs}`] : []))
    .sort();

/** The engine reports resources in any order. */
const planOf = ({ steps, restartPlan, topicPlan }: OperationResult) => ({
  steps: steps.map(({ op, urn }) => `${op} ${urn}`).sort(),
  restartPlan,
  topicPlan,
});

describe(`the preview of the next release, for a stack of ${RELEASED}`, function () {
  this.timeout(1_200_000);
  const environment = { ...process.env };
  let home: string;
  let [project, checkout, backend] = ["", "", ""];
  let core: CoreV1Api | undefined;
  let projectPreview: PreviewResult;

  const runInstalled = async (...args: string[]): Promise<string> => {
    const command = join("node_modules", "kafka-platform", "deploy", "command.mjs");
    const { code, stdout, stderr } = await runSubprocess({ cwd: project }, process.execPath, [command, ...args]);
    assert.equal(code, 0, stderr);
    return stdout;
  };

  async function previewRelease(cwd: string, release: string): Promise<PreviewResult> {
    const before = [cwd, backend].map(listFileTimes);
    const args = [...NPX, "deploy", "preview", "shop", "--json", "--release", release];
    const { code, stdout, stderr } = await runSubprocess({ cwd }, "npx", args);
    assert.equal(code, 0, stderr);
    assert.deepEqual([cwd, backend].map(listFileTimes), before);
    return JSON.parse(stdout) as PreviewResult;
  }

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "next-release-"));
    [project, checkout, backend] = [join(home, "project"), join(home, "checkout"), join(home, "backend")];
    for (const folder of [project, backend]) mkdirSync(folder);
    await runNpm({ cwd: ROOT }, "run", "pack");
    await runGit({ cwd: home }, "clone", "--no-hardlinks", "--no-checkout", ROOT, checkout);
    await runGit({ cwd: checkout }, "checkout", "--detach", RELEASED);
    // The release compiles only with the versions in its own lock file.
    await runNpm({ cwd: checkout }, "ci", "--ignore-scripts");
    await runNpm({ cwd: checkout }, "pack", "--pack-destination", home);
    rmSync(join(checkout, "node_modules"), { recursive: true });
    // Scripts of Pulumi's packages would download plugins.
    process.env["npm_config_ignore_scripts"] = "true";
    await runNpm({ cwd: project }, "install", join(home, "kafka-platform-0.1.0.tgz"));
    await runInstalled("init", "--stack", "shop");
    // Omit the preset's client namespace, because it would outlast this test and conflict with other stacks.
    const clients = { namespaces: { selfmonitor: null } };
    const overrides = { namespace: { name: NAMESPACE }, clients, kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) } };
    const settings = Object.entries(deepMergeSettings(SMALL_STACK_SETTINGS, overrides));
    const config = Object.fromEntries(settings.map(([key, value]) => [`kafka-platform:${key}`, value]));
    writeFileSync(join(project, STACK_FILE), stringify({ config }));
    assert.equal(
      (await runSubprocess({ cwd: checkout }, "npx", [...NPX, "--version"])).stdout,
      `${manifest.version}\n`,
    );
  });
  after(async () => {
    await core?.deleteNamespace({ name: NAMESPACE }).catch(() => undefined);
    process.env = environment;
    rmSync(home, { recursive: true, force: true });
  });

  it("shows the restarts and the upgrade notes in a project that uses the package, and changes no file", async () => {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: () => undefined });
    const { env } = await ensurePulumiEngine({ progress: () => undefined });
    const access = new KubeConfig();
    access.loadFromFile(kubeconfig);
    core = access.makeApiClient(CoreV1Api);
    const state = { PULUMI_BACKEND_URL: `file://${backend}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    Object.assign(process.env, env, state, { KUBECONFIG: kubeconfig });
    await runSubprocess({ cwd: project }, "pulumi", ["stack", "init", "shop"]);
    await runInstalled("deploy", "up", "shop", "--yes");
    // Change the heap too, because the update alone may restart nothing, and two empty plans would always agree.
    const file = join(project, STACK_FILE);
    writeFileSync(file, readFileSync(file, "utf8").replace("heap: 256m", "heap: 288m"));

    projectPreview = await previewRelease(project, ARCHIVE);
    assert.match(projectPreview.restartPlan.join("\n"), / restarts?, /);
    for (const version of ["0.4.0", manifest.version])
      assert.match(
        projectPreview.release.notes?.find((note) => note.version === version)?.text ?? "",
        /^### What restarts$/m,
      );
  });

  it("shows the same plan in a checkout with an uncommitted stack file", async () => {
    cpSync(join(project, STACK_FILE), join(checkout, STACK_FILE));
    const checkoutPreview = await previewRelease(
      checkout,
      `git+file://${ROOT}#${await runGit({ cwd: ROOT }, "rev-parse", "HEAD")}`,
    );
    // The project keeps its versions of the peer dependencies, whereas the checkout gets those of the lock file.
    const withoutProviders = (preview: OperationResult) =>
      planOf({ ...preview, steps: preview.steps.filter(({ type }) => !type.startsWith("pulumi:providers:")) });
    assert.deepEqual(withoutProviders(checkoutPreview), withoutProviders(projectPreview));
  });

  it("agrees with the preview after the update, so that its fingerprint approves the deployment", async () => {
    await runNpm({ cwd: project }, "install", ARCHIVE);
    const updatedPreview = JSON.parse(await runInstalled("deploy", "preview", "shop", "--json")) as OperationResult;
    assert.deepEqual(planOf(projectPreview), planOf(updatedPreview));
    assert.equal(projectPreview.fingerprint, updatedPreview.fingerprint);
  });
});
