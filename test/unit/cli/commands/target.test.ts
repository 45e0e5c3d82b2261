import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { selectCluster } from "../../../../cli/commands/target/flags.ts";
import { overrideContext } from "../../../../deploy/engine/context/override.ts";
import { describeStateBackend, findStateBackend, folderHoldsStack } from "../../../../deploy/stateBackend.ts";
import { loadKubeconfig } from "../../../../stacks/apiServer/kubeconfig.ts";

describe("the target of a command", () => {
  let folder: string;
  let kubeconfig: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "target-"));
    kubeconfig = join(folder, "kubeconfig");
    const names = ["dev", "prod"];
    const content = {
      "current-context": "dev",
      clusters: names.map((name) => ({ name, cluster: { server: `https://${name}.invalid` } })),
      users: names.map((name) => ({ name, user: { token: `secret-of-${name}` } })),
      contexts: names.map((name) => ({ name, context: { cluster: name, user: name } })),
    };
    writeFileSync(kubeconfig, JSON.stringify(content));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("is selected by --context even if the stack file specifies another context, without copying credentials", () => {
    const paths = overrideContext({ kubeconfig, context: "prod" }, "dev");
    for (const pinned of [{}, { context: "dev" }])
      assert.equal(
        loadKubeconfig({ kubeconfig: paths, ...pinned }).getCurrentCluster()?.server,
        "https://prod.invalid",
      );
    assert.doesNotMatch(readFileSync(paths.split(delimiter)[0] ?? "", "utf8"), /secret/);
  });

  it("must be chosen if --kubeconfig has both the stack file's context and another current context", () => {
    assert.throws(
      () => selectCluster({ kubeconfig }, { context: "prod" }),
      /Choose one, for example with --context prod/,
    );
    assert.deepEqual(selectCluster({ kubeconfig }, { context: "elsewhere" }), { kubeconfig });
    assert.deepEqual(selectCluster({ kubeconfig, allowsContextMismatch: true }, { context: "prod" }), { kubeconfig });
  });

  it("has the state backend that the Pulumi CLI would use", () => {
    const env = { PULUMI_HOME: folder };
    assert.equal(findStateBackend(env, folder), undefined);
    const selfHosted = { ...env, PULUMI_ACCESS_TOKEN: "token", PULUMI_API: "https://pulumi.invalid" };
    assert.equal(findStateBackend(selfHosted, folder), "https://pulumi.invalid");
    writeFileSync(join(folder, "credentials.json"), '{ "current": "s3://login" }');
    assert.equal(findStateBackend(env, folder), "s3://login");
    writeFileSync(join(folder, "credentials.json"), '{ "$pulumiSecureStore": 1 }');
    writeFileSync(join(folder, "pulumi"), `#!/bin/sh\necho '{ "url": "s3://encrypted" }'\n`, { mode: 0o755 });
    assert.equal(findStateBackend({ ...env, PATH: folder }, folder), "s3://encrypted");
    writeFileSync(join(folder, "Pulumi.yaml"), "backend: { url: s3://project }");
    assert.equal(findStateBackend(env, folder), "s3://project");
    assert.equal(findStateBackend({ ...env, PULUMI_BACKEND_URL: "s3://variable" }, folder), "s3://variable");
  });

  it("is printed without the backend's credentials", () => {
    assert.equal(describeStateBackend("postgres://pulumi:p@ss@db:5432/state?password=x"), "postgres://db:5432/state");
    assert.equal(describeStateBackend("file:///home/a@b/state"), "file:///home/a@b/state");
  });

  it("uses the state folder of `start --kubeconfig` only if that folder contains the stack", () => {
    assert.equal(folderHoldsStack(folder, "shop"), false);
    const stacks = join(folder, "backend/.pulumi/stacks/kafka-platform");
    mkdirSync(stacks, { recursive: true });
    writeFileSync(join(stacks, "shop.json"), "{}");
    assert.deepEqual([folderHoldsStack(folder, "shop"), folderHoldsStack(folder, "hop")], [true, false]);
    writeFileSync(join(stacks, "compressed.json.zst"), "");
    assert.ok(folderHoldsStack(folder, "compressed"));
  });
});
