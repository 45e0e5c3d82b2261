/** Deploys platforms from a user's own Pulumi program: two platforms in one program, and the example of docs/package.md. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { defaultEngineEnvironment } from "../../deploy/engineEnvironment.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import manifest from "../../package.json" with { type: "json" };
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { Pods } from "../support/cluster/kube.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import type { Variant } from "../support/engine/twoPlatformsProgram.ts";

/** Creates an empty folder with a separate backend and a shell. The namespaces are deleted after the tests of the block. */
function project(namespaces: readonly string[]) {
  const home = mkdtempSync(join(tmpdir(), "kafka-platform-own-"));
  const folder = join(home, "project");
  const kubeconfig = new KubeConfig();
  let env: NodeJS.ProcessEnv;
  before(async () => {
    const [cluster, engine] = [await ensureEmbeddedCluster(), await ensurePulumiEngine()];
    kubeconfig.loadFromFile(cluster.kubeconfig);
    mkdirSync(folder);
    env = {
      ...process.env,
      ...defaultEngineEnvironment(process.env),
      ...engine.env,
      KUBECONFIG: cluster.kubeconfig,
      PULUMI_BACKEND_URL: `file://${home}`,
      PULUMI_CONFIG_PASSPHRASE: "test",
      KAFKA_PLATFORM_FETCH: "false",
    };
  });
  after(async () => {
    const core = kubeconfig.makeApiClient(CoreV1Api);
    for (const name of namespaces) await core.deleteNamespace({ name }).catch(() => undefined);
    rmSync(home, { recursive: true, force: true });
  });
  const shell = async (script: string, extraEnv: NodeJS.ProcessEnv = {}): Promise<string> => {
    const options = { cwd: folder, env: { ...env, ...extraEnv }, maxBuffer: 2 ** 26 };
    const { stdout } = await promisify(execFile)("bash", ["-ec", script], options).catch((error: unknown) => {
      const { stdout: output, stderr } = error as { stdout: string; stderr: string };
      throw new Error(`${script}\n${output}\n${stderr}`);
    });
    return stdout;
  };
  return { folder, kubeconfig, shell };
}

describe("a program with two platforms", function () {
  this.timeout(900_000);
  const NAMESPACES = ["test-east", "test-west"];
  const { folder, kubeconfig, shell } = project(NAMESPACES);
  const pulumi = (command: string, variant: Omit<Variant, "settings"> = {}) =>
    shell(`pulumi ${command}`, { VARIANT: JSON.stringify({ settings: SMALL_STACK_SETTINGS, ...variant }) });

  before(async () => {
    symlinkSync(join(PROJECT_ROOT, "node_modules"), join(folder, "node_modules"));
    const program = JSON.stringify(join(PROJECT_ROOT, "test", "support", "engine", "twoPlatformsProgram.ts"));
    writeFileSync(join(folder, "index.mjs"), `export { default } from ${program};\n`);
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    const runtime = "runtime: { name: nodejs, options: { typescript: false } }";
    writeFileSync(join(folder, "Pulumi.yaml"), `name: two\n${runtime}\nmain: index.mjs\n`);
    await pulumi("stack init dev");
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

describe("the example of a user's own program", function () {
  this.timeout(900_000);
  const { kubeconfig, shell } = project(["shop", "shop-kafka"]);

  it("runs from an empty folder with the commands of its page", async () => {
    await promisify(execFile)("npm", ["run", "--silent", "pack"], { cwd: PROJECT_ROOT });
    const page = readFileSync(join(PROJECT_ROOT, "docs", "package.md"), "utf8");
    const [, commands = ""] = /## In your own program.*?```sh\n(.*?)```/s.exec(page) ?? [];
    const archive = join(PROJECT_ROOT, "dist", `kafka-platform-${manifest.version}.tgz`);
    const output = await shell(commands, { archive });
    assert.match(output, /brokers: "kafka-0\.\S*shop-kafka/);
    const { items } = await kubeconfig.makeApiClient(CoreV1Api).listNamespacedPod({ namespace: "shop" });
    assert.deepEqual(
      items.map(({ status }) => status?.phase),
      ["Succeeded"],
    );
    await shell("pulumi destroy --yes --skip-preview");
  });
});
