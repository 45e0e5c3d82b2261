/**
 * Runs the component in an inline program of the Automation API, on a real Pulumi engine. Its provider writes files, so
 * no cluster is needed.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as k8s from "@pulumi/kubernetes";
import { openPulumiStack } from "../../deploy/engine/engine.ts";
import { KafkaPlatform } from "../../index.ts";
import { ensurePulumiEngine } from "../../local/index.ts";

describe("a platform in an inline program that does not await it", function () {
  this.timeout(300_000);
  const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-inline-"));
  after(() => {
    rmSync(workDir, { recursive: true });
  });

  it("is created completely, and keeps all its resources when a change is refused", async () => {
    writeFileSync(join(workDir, "Pulumi.yaml"), "name: inline\nruntime: nodejs\n");
    const state = { PULUMI_BACKEND_URL: `file://${workDir}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    const { stack } = await openPulumiStack("dev", {
      workDir,
      env: { ...(await ensurePulumiEngine()).env, ...state },
      create: true,
    });
    const up = (data: string) => {
      stack.workspace.program = () => {
        // A provider that writes files refuses a kubeconfig, which it would otherwise take from KUBECONFIG.
        const provider = new k8s.Provider("files", { renderYamlToDirectory: join(workDir, "files"), kubeconfig: "" });
        const kafka = { replicas: 1, storage: { data } };
        new KafkaPlatform("a", { preset: "none", environment: "dev", kafka }, { provider });
        return Promise.resolve();
      };
      return stack.up();
    };
    const urns = async () => {
      const { resources } = (await stack.exportStack()).deployment as { resources: { urn: string }[] };
      return resources.map(({ urn }) => urn).sort();
    };
    await up("2Gi");
    const made = await urns();
    assert.ok(made.some((urn) => urn.endsWith("Stash::a-applied")));
    await assert.rejects(up("1Gi"), /\[volume-shrunk\]/);
    assert.deepEqual(await urns(), made);
  });
});
