/** `deploy preview --release` for users of 12e4443, which has no such flag: by the commands of docs/upgrading.md. */
import assert from "node:assert/strict";
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { stringify } from "yaml";
import type { OperationResult } from "../../deploy/index.ts";
import type { ReleasePreview } from "../../deploy/release/preview.ts";
import { runGit, runNpm, runSubprocess } from "../../deploy/release/run.ts";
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

type Seen = OperationResult & Pick<ReleasePreview, "release">;

/** Every file with the time of its last change. */
const stamps = (cwd: string): string[] =>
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
  let told: Seen;

  const installed = async (...args: string[]): Promise<string> => {
    const command = join("node_modules", "kafka-platform", "deploy", "command.mjs");
    const { code, stdout, stderr } = await runSubprocess({ cwd: project }, process.execPath, [command, ...args]);
    assert.equal(code, 0, stderr);
    return stdout;
  };

  async function previewed(cwd: string, release: string): Promise<Seen> {
    const before = [cwd, backend].map(stamps);
    const args = [...NPX, "deploy", "preview", "shop", "--json", "--release", release];
    const { code, stdout, stderr } = await runSubprocess({ cwd }, "npx", args);
    assert.equal(code, 0, stderr);
    assert.deepEqual([cwd, backend].map(stamps), before);
    return JSON.parse(stdout) as Seen;
  }

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "next-release-"));
    [project, checkout, backend] = [join(home, "project"), join(home, "checkout"), join(home, "backend")];
    for (const folder of [project, backend]) mkdirSync(folder);
    await runNpm({ cwd: ROOT }, "run", "pack");
    await runGit({ cwd: home }, "clone", "--no-hardlinks", "--no-checkout", ROOT, checkout);
    await runGit({ cwd: checkout }, "checkout", "--detach", RELEASED);
    symlinkSync(join(ROOT, "node_modules"), join(checkout, "node_modules"));
    await runNpm({ cwd: checkout }, "pack", "--pack-destination", home);
    rmSync(join(checkout, "node_modules"));
    // Scripts of Pulumi's packages would download plugins.
    process.env["npm_config_ignore_scripts"] = "true";
    await runNpm({ cwd: project }, "install", join(home, "kafka-platform-0.1.0.tgz"));
    await installed("init", "--stack", "shop");
    // The preset's namespace of applications would outlast this test, and other stacks want it.
    const clients = { namespaces: { selfmonitor: null } };
    const own = { namespace: { name: NAMESPACE }, clients, kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) } };
    const settings = Object.entries(deepMergeSettings(SMALL_STACK_SETTINGS, own));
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

  it("names what restarts, and the upgrade notes, in a project with the package, and touches nothing", async () => {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: () => undefined });
    const { env } = await ensurePulumiEngine({ progress: () => undefined });
    const access = new KubeConfig();
    access.loadFromFile(kubeconfig);
    core = access.makeApiClient(CoreV1Api);
    const state = { PULUMI_BACKEND_URL: `file://${backend}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    Object.assign(process.env, env, state, { KUBECONFIG: kubeconfig });
    await runSubprocess({ cwd: project }, "pulumi", ["stack", "init", "shop"]);
    await installed("deploy", "up", "shop", "--yes");
    // The update by itself may restart nothing, and two empty plans would always agree.
    const file = join(project, STACK_FILE);
    writeFileSync(file, readFileSync(file, "utf8").replace("heap: 256m", "heap: 288m"));

    told = await previewed(project, ARCHIVE);
    assert.match(told.restartPlan.join("\n"), / restarts?, /);
    for (const version of ["0.4.0", manifest.version])
      assert.match(told.release.notes?.find((note) => note.version === version)?.text ?? "", /^### What restarts$/m);
  });

  it("tells the same in a checkout, with a stack file that is not committed", async () => {
    cpSync(join(project, STACK_FILE), join(checkout, STACK_FILE));
    const seen = await previewed(checkout, `git+file://${ROOT}#${await runGit({ cwd: ROOT }, "rev-parse", "HEAD")}`);
    assert.deepEqual(planOf(seen), planOf(told));
  });

  it("agrees with the preview after the update, so that its fingerprint approves the `up`", async () => {
    await runNpm({ cwd: project }, "install", ARCHIVE);
    const real = JSON.parse(await installed("deploy", "preview", "shop", "--json")) as OperationResult;
    assert.deepEqual(planOf(told), planOf(real));
    assert.equal(told.fingerprint, real.fingerprint);
  });
});
