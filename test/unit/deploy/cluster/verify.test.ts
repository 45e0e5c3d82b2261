/** `verify` of a stack, against an API server on loopback. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listWorkloads } from "../../../../components/shared/objects.ts";
import { verify } from "../../../../deploy/cluster/verify.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const SERVICES = ["kafka-headless", "kafka-0", "kafka-1", "kafka-2"];

/** The command of the Job that a deployment runs. */
const { settings } = loadTestSettings({ preset: "none", kafka: { storage: { data: "500Gi" } } });
const job = listWorkloads(componentSpecsForSettings(settings), "Job").find(({ name }) =>
  name.startsWith("kafka-verify-"),
);
const COMMAND = (job?.template.spec.containers[0] as { command?: string[] } | undefined)?.command ?? [];

const claim = (broker: number, requested: string, capacity = requested) => ({
  metadata: { name: `data-kafka-${broker}` },
  spec: { resources: { requests: { storage: requested } } },
  status: { phase: "Bound", capacity: { storage: capacity } },
});

describe("deploy: verify", () => {
  let folder: string;
  let api: FakeJobs;
  const deployed = (command: string[]) => {
    api.jobs.splice(0, 1, {
      metadata: { name: "kafka-verify-0a1b2c3d", labels: {} },
      spec: { template: { spec: { containers: [{ name: "verify", command }] } } },
      status: {},
    });
  };
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-verify-"));
    api = await startFakeJobs();
    deployed(COMMAND);
    api.log = "ok    brokers registered: 3/3\nverify: 1 ok, 0 failed, 0 skipped";
    api.objects.set(
      "services",
      SERVICES.map((name) => ({ metadata: { name } })),
    );
    api.objects.set("persistentvolumeclaims", [claim(0, "500Gi"), claim(1, "500Gi"), claim(2, "750Gi")]);
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });
  const run = async () => {
    const configFile = join(folder, "Pulumi.dev.yaml");
    writeFileSync(configFile, "config: {}\n");
    const { healthy, lines, warnings } = await verify("dev", { configFile, env: { KUBECONFIG: api.kubeconfig } });
    return {
      healthy,
      text: lines.join("\n"),
      warnings,
      command: api.jobs.at(-1)?.spec.template.spec.containers[0]?.command,
    };
  };

  it("runs the checks of the last deployment, and the health checks that the deployment leaves out", async () => {
    const { healthy, text, warnings, command } = await run();
    assert.ok(!COMMAND.includes("--health"));
    assert.deepEqual(
      { healthy, warnings, command },
      { healthy: true, warnings: [], command: [...COMMAND, "--health"] },
    );
    assert.match(text, /\nverify: 3 ok, 0 failed, 1 skipped$/);
  });

  it("turns the Job's finding about network policies into a warning, and stays healthy", async () => {
    const finding = "Network policies are not enforced: the verification reached kafka-0:9080";
    api.log += `\n${finding}`;
    const { healthy, text, warnings } = await run();
    assert.deepEqual([healthy, warnings, text.includes(finding)], [true, [finding], false]);
  });

  it("passes no new flag to the agent of an earlier release, and warns of what was not checked", async () => {
    const earlier = ["node", "agent.mjs", "verify", '{"spec":"spec.json"}', "--timeout", "150s"];
    deployed(earlier);
    const { healthy, warnings, command } = await run();
    assert.deepEqual({ healthy, command }, { healthy: true, command: earlier });
    assert.match(warnings.join(), /were not checked, because an earlier release deployed this stack/);
  });

  it("fails on a missing Service of a broker", async () => {
    api.objects.set("services", api.objects.get("services")?.toSpliced(2, 1) ?? []);
    const { healthy, text } = await run();
    assert.equal(healthy, false);
    assert.match(text, /^FAIL .* found no Service kafka-1\. .*\n.*\n.*\nverify: 2 ok, 1 failed, 1 skipped$/m);
  });

  it("fails on a data claim that is smaller than kafka.storage.data, or has not been expanded yet", async () => {
    api.objects.set("persistentvolumeclaims", [claim(0, "500Gi"), claim(1, "100Gi"), claim(2, "500Gi", "100Gi")]);
    const { healthy, text } = await run();
    assert.equal(healthy, false);
    assert.match(
      text,
      /data-kafka-1: found 100Gi, expected 500Gi .* patch pvc data-kafka-1 .*data-kafka-2: it has 100 GiB/,
    );
  });

  it("says what the account may not list, without failing", async () => {
    api.disturb = (call) => (call.endsWith("/services") ? 403 : undefined);
    const { healthy, text } = await run();
    assert.equal(healthy, true);
    assert.match(text, /^skip .*: this account may not list services$/m);
  });

  it("warns if it could not look for pods that cannot start", async () => {
    let lists = 0;
    api.disturb = (call) => (call.endsWith("/pods") && lists++ === 0 ? 400 : undefined);
    assert.match((await run()).warnings.join(), /were not looked for: the API server answers 400/);
  });

  it("recognizes a dead node by its pods if the account may not read nodes", async () => {
    const unreadyPod = (name: string, nodeName: string, containersReady: string) => ({
      metadata: { name, namespace: "kafka" },
      spec: { nodeName },
      status: {
        conditions: [
          { type: "Ready", status: "False" },
          { type: "ContainersReady", status: containersReady },
        ],
      },
    });
    api.others.push(unreadyPod("kafka-0", "b", "True"), unreadyPod("kafka-1", "c", "False"));
    api.disturb = (call) => (call.includes("/nodes/") ? 403 : undefined);
    const { warnings } = await run();
    assert.match(warnings.join("\n"), /^Node b is not Ready .* kafka\/kafka-0: .* taint nodes b [^\n]+$/);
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
