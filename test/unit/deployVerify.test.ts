/** `verify` of a stack, against an API server on loopback. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { verify } from "../../deploy/cluster/verify.ts";
import { type FakeJobs, startJobs } from "../support/fakeJobs.ts";

describe("deploy: verify", () => {
  let folder: string;
  let api: FakeJobs;
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-verify-"));
    api = await startJobs();
    const command = ["node", "agent.mjs", "verify", "--timeout", "150s"];
    api.jobs.push({
      metadata: { name: "kafka-verify-0a1b2c3d", labels: {} },
      spec: { template: { spec: { containers: [{ name: "verify", command }] } } },
      status: {},
    });
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });
  const run = async () => {
    const configFile = join(folder, "Pulumi.dev.yaml");
    writeFileSync(configFile, "config: {}\n");
    const { warnings } = await verify("dev", { configFile, env: { KUBECONFIG: api.kubeconfig } });
    return { warnings, command: api.jobs.at(-1)?.spec.template.spec.containers[0]?.command };
  };

  it("runs the checks as the last up did", async () => {
    assert.deepEqual(await run(), { warnings: [], command: ["node", "agent.mjs", "verify", "--timeout", "150s"] });
  });

  it("names a dead node with its pods, and does not wait long for what was there", async () => {
    const condition = (type: string, status: string) => ({ conditions: [{ type, status, message: "it is silent." }] });
    api.others.push({
      metadata: { name: "kafka-0", namespace: "kafka" },
      spec: { nodeName: "b" },
      status: { phase: "Running", ...condition("Ready", "False") },
    });
    api.nodes.set("b", { metadata: { name: "b" }, status: condition("Ready", "Unknown") });
    const { warnings, command } = await run();
    assert.match(
      warnings.join("\n"),
      /^Node b is not Ready since its start, and with it kafka\/kafka-0: it is silent\. /,
    );
    assert.deepEqual(command?.slice(-2), ["--timeout", "10s"]);
  });
});
