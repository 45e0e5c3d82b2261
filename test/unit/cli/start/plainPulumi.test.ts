import { strict as assert } from "node:assert";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { prepareLocalPulumiCall } from "../../../../cli/start/plainPulumi.ts";
import { embeddedClusterPaths } from "../../../../local/layout.ts";

describe("plain pulumi on the local cluster", () => {
  const originalEnv = process.env;
  let root: string;
  let project: string;
  let kubeconfig: string;

  const writeKubeconfig = (...names: string[]): void => {
    const clusters = names.map((name) => ({ name, cluster: { server: "https://127.0.0.1:1" } }));
    writeFileSync(kubeconfig, JSON.stringify({ apiVersion: "v1", clusters, users: [], contexts: [] }));
  };
  const prepare = (command: string, cwd = project) =>
    prepareLocalPulumiCall(
      { pulumi: join(root, "pulumi"), project, cwd, args: command.split(" ") },
      () => undefined,
      (stack) => Promise.resolve({ configFile: `copy-of-${stack}` }),
    );
  const argsOf = async (command: string, cwd?: string) => (await prepare(command, cwd))?.args.join(" ");

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "plain-pulumi-"));
    kubeconfig = embeddedClusterPaths(root).kubeconfig;
    process.env = { HOME: root, KAFKA_PLATFORM_CACHE: root, KUBECONFIG: kubeconfig };
    const stacks = join(dirname(kubeconfig), "pulumi/backend/.pulumi/stacks/kafka-platform");
    mkdirSync(stacks, { recursive: true });
    writeFileSync(join(stacks, "dev.json"), "");
    project = join(root, "project");
    mkdirSync(project);
    writeFileSync(join(project, "Pulumi.yaml"), "name: kafka-platform\n");
    writeFileSync(join(project, "Pulumi.dev.yaml"), "config: {}\n");
    writeKubeconfig("local");
    writeFileSync(join(root, "pulumi"), '#!/bin/sh\necho "$PULUMI_STACK"\n', { mode: 0o755 });
  });
  afterEach(() => {
    process.env = originalEnv;
    rmSync(root, { recursive: true });
  });

  it("gives an operation the working copy, however the stack is specified", async () => {
    const commands = [
      "up --stack dev",
      "preview --stack=dev --diff",
      "up -ys dev",
      "refresh -sdev",
      "--color never -v 3 destroy -s organization/kafka-platform/dev",
    ];
    for (const command of commands)
      assert.equal(await argsOf(command), `${command} --stack dev --config-file copy-of-dev`);
    process.env["PULUMI_STACK"] = "dev";
    assert.equal(await argsOf("up --"), "up --stack dev --config-file copy-of-dev --");
    assert.equal(await argsOf("up -ys prod"), undefined);
  });

  it("gives the other commands only the backend and its passphrase", async () => {
    for (const command of [
      "stack output -s dev",
      "stack ls",
      "stack select dev",
      "cancel dev",
      "config set a b -s dev",
    ]) {
      const call = await prepare(command);
      assert.equal(call?.args.join(" "), command);
      assert.equal(call.env["PULUMI_BACKEND_URL"], `file://${dirname(kubeconfig)}/pulumi/backend`);
      assert.equal(call.env["PULUMI_CONFIG_PASSPHRASE"]?.length, 32);
    }
  });

  it("leaves the commands for the user's own backend unchanged", async () => {
    const commands = [
      "login",
      "stack init -s dev",
      "up -s prod",
      "up -s acme/kafka-platform/dev",
      "up",
      "up -s dev -h",
    ];
    for (const command of commands) assert.equal(await argsOf(command), undefined, command);
    process.env["KUBECONFIG"] = "/prod";
    assert.equal(await argsOf("up -s dev"), undefined);
  });

  it("applies in the project's folders, and not to another project's stack of the same name", async () => {
    writeFileSync(join(root, "Pulumi.yaml"), "name: other\n");
    assert.equal(await argsOf("stack -s dev", root), undefined);
    assert.equal(await argsOf(`stack -s dev -C ${root}`), undefined);
    assert.equal(await argsOf("stack -s dev", join(project, "docs")), "stack -s dev");
  });

  it("keeps the checkout's stack file as it is", async () => {
    assert.equal(await argsOf("stack rm dev"), "stack rm dev --preserve-config");
    const commands = [
      "config set --secret a b",
      "config refresh",
      "stack change-secrets-provider passphrase",
      "stack history --show-secrets",
      "destroy --remove",
      "up --config-file other.yaml",
    ];
    for (const command of commands) await assert.rejects(prepare(`${command} -s dev`), /Pulumi\.dev\.yaml/, command);
  });

  it("rejects an operation if another cluster was added to the local kubeconfig", async () => {
    writeKubeconfig("local", "prod");
    await assert.rejects(prepare("up -s dev"), /contains the clusters local, prod/);
  });

  it("rejects an operation if the stack file specifies a cluster", async () => {
    writeFileSync(join(project, "Pulumi.dev.yaml"), "config:\n  kafka-platform:kubernetes: { context: prod }\n");
    await assert.rejects(prepare("up -s dev"), /specifies a cluster/);
  });
});
