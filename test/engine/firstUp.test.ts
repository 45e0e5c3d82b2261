/**
 * Tests how a first deployment uses a Stash on the real Pulumi engine to distinguish its own brokers from the brokers
 * of another state. The test needs no cluster.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LocalWorkspace, PulumiCommand } from "@pulumi/pulumi/automation/index.js";
import { ensurePulumiEngine } from "../../local/index.ts";
import { beginPlatformState, type RunningBrokerStatefulSet } from "../../stacks/state/runningPlatform.ts";
import { loadTestSettings } from "../support/settings/load.ts";

describe("a deployment whose state has no outputs, with brokers in its namespace", function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-first-up-"));
  const path = process.env["PATH"];
  after(() => {
    process.env["PATH"] = path;
    rmSync(folder, { recursive: true });
  });

  const REFUSED = /platform-runs-already/;
  const { settings } = loadTestSettings({ preset: "none" });
  let running: RunningBrokerStatefulSet[] = [];
  async function open(stackName: string) {
    const { env } = await ensurePulumiEngine({ progress: () => undefined });
    process.env["PATH"] = env["PATH"] ?? path;
    const program = async () => {
      await beginPlatformState({}, settings, {}, () => Promise.resolve(running));
    };
    const envVars = { ...env, PULUMI_BACKEND_URL: `file://${folder}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    const options = { envVars, workDir: folder, pulumiCommand: await PulumiCommand.get() };
    return LocalWorkspace.createStack({ projectName: "first-up", stackName, program }, options);
  }

  it("continues if the brokers were created after the state", async () => {
    const stack = await open("interrupted");
    running = [];
    await stack.up();
    running = [{ name: "kafka", uid: "own" }];
    await stack.preview();
    await stack.up();
    await stack.up({ expectNoChanges: true });
  });

  it("is refused if the brokers existed before the state, even after an earlier refusal", async () => {
    const stack = await open("lost");
    running = [{ name: "kafka", uid: "others" }];
    await assert.rejects(stack.preview(), REFUSED);
    await assert.rejects(stack.up(), REFUSED);
    await assert.rejects(stack.preview(), REFUSED);
    await assert.rejects(stack.up(), REFUSED);
    // The other brokers have been removed, and an interrupted deployment of this state has created new brokers.
    running = [{ name: "kafka", uid: "own" }];
    await stack.up();
  });
});
