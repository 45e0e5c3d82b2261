import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findInstalledEngine } from "../../../local/engine.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { buildShellEnvironment, formatExports, type ShellTools } from "../../../local/shellEnvironment.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";

describe("local env", function () {
  this.timeout(60_000);
  let root: string;
  let env: NodeJS.ProcessEnv;
  let kubeconfig: string;
  let tools: ShellTools;
  let warnings: string[];

  const build = (overrides: Partial<ShellTools> = {}) =>
    buildShellEnvironment(kubeconfig, (line) => warnings.push(line), { ...tools, ...overrides }, env);
  const runInShell = async (command: string) => {
    const script = [...formatExports(await build()), command].join("\n");
    return spawnSync("/bin/sh", ["-c", script], { cwd: PROJECT_ROOT, env, encoding: "utf8" });
  };

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "it's a shell-"));
    env = { HOME: root, PATH: root, KAFKA_PLATFORM_CACHE: join(root, "cache") };
    kubeconfig = embeddedClusterPaths(join(root, "cache")).kubeconfig;
    const stacks = join(dirname(kubeconfig), "pulumi/backend/.pulumi/stacks/kafka-platform");
    mkdirSync(stacks, { recursive: true });
    for (const file of [kubeconfig, join(stacks, "dev.json")]) writeFileSync(file, "");
    const pulumi = join(root, "pulumi");
    writeFileSync(pulumi, `#!/bin/sh\nprintf '%s|' "$PULUMI_BACKEND_URL" "$@"\nexit 7\n`, { mode: 0o755 });
    tools = {
      engine: () => Promise.resolve({ pulumi, env: { PATH: root, PULUMI_SKIP_UPDATE_CHECK: "true" } }),
      kubectl: () => Promise.resolve("/built/kubectl"),
    };
    warnings = [];
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  it("exports no backend and no passphrase", async () => {
    assert.deepEqual(Object.keys(await build()).sort(), ["KUBECONFIG", "PATH", "PULUMI_SKIP_UPDATE_CHECK"]);
    assert.deepEqual(warnings, []);
  });

  it("warns and exports the rest if kubectl or the engine cannot be provided", async () => {
    const fail = () => Promise.reject(new Error("Go is missing"));
    const withoutKubectl = await build({ kubectl: fail });
    assert.deepEqual([withoutKubectl["KUBECONFIG"], withoutKubectl["PULUMI_SKIP_UPDATE_CHECK"]], [kubeconfig, "true"]);
    assert.deepEqual(await build({ engine: fail }), { KUBECONFIG: kubeconfig, PATH: `${root}:/built` });
    assert.match(
      warnings.join("\n"),
      /^warning: kubectl .*\n {2}Go is missing\nwarning: pulumi .*\n {2}Go is missing$/,
    );
  });

  it("runs pulumi on the local state, with the user's arguments and Pulumi's exit code", async () => {
    const { stdout, stderr, status } = await runInShell(`pulumi stack output -s dev "it's \\$a b"`);
    assert.equal(stdout, `file://${dirname(kubeconfig)}/pulumi/backend|stack|output|-s|dev|it's $a b|`);
    assert.deepEqual([stderr, status], ["Using stack dev of the local cluster.\n", 7]);
  });

  it("does not run pulumi if the command is rejected", async () => {
    const { stdout, stderr, status } = await runInShell("pulumi destroy -s dev --remove");
    assert.deepEqual([stdout, status], ["", 1]);
    assert.match(stderr, /^error: --remove would delete Pulumi\.dev\.yaml/);
  });

  it("leaves pulumi alone for another KUBECONFIG, and for the project's own commands", async () => {
    for (const variable of ["KUBECONFIG=/prod", "PULUMI_AUTOMATION_API=true"])
      assert.equal((await runInShell(`${variable} pulumi stack -s dev`)).stdout, "|stack|-s|dev|", variable);
  });

  it("does not mistake the wrapper for the user's Pulumi when it runs a second time", async () => {
    assert.equal(findInstalledEngine({ ...env, ...(await build()) }).pulumi, join(root, "pulumi"));
  });
});
