/** `verify` of a stack, against an API server on loopback. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Settings } from "../../../../components/settings.ts";
import { listWorkloads } from "../../../../components/shared/objects.ts";
import { formatCheckResult } from "../../../../components/verify/job/results.ts";
import { formatVerification } from "../../../../deploy/cluster/verification/format.ts";
import { type VerifyOptions, verify } from "../../../../deploy/cluster/verify.ts";
import { NO_COLORS } from "../../../../deploy/colors.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const SERVICES = ["kafka-headless", "kafka-0", "kafka-1", "kafka-2"];

/** Returns the command of the Job that a deployment runs. */
function commandFor(settings: Settings): string[] {
  const job = listWorkloads(componentSpecsForSettings(settings), "Job").find(({ name }) =>
    name.startsWith("kafka-verify-"),
  );
  return (job?.template.spec.containers[0] as { command?: string[] } | undefined)?.command ?? [];
}
const COMMAND = commandFor(loadTestSettings({ preset: "none", kafka: { storage: { data: "500Gi" } } }).settings);

const claim = (broker: number | string, requested: string, capacity = requested) => ({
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
  const run = async (options: VerifyOptions = {}) => {
    const configFile = join(folder, "Pulumi.dev.yaml");
    writeFileSync(configFile, "config: {}\n");
    const result = await verify("dev", { ...options, configFile, env: { KUBECONFIG: api.kubeconfig } });
    const { healthy, lines, warnings } = result;
    return {
      result,
      healthy,
      shown: formatVerification(result).split("\n"),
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

  it("passes no new flag to the agent of an earlier release, and warns about the skipped checks", async () => {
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

  it("skips a check and reports the reason if the account may not list Services", async () => {
    api.disturb = (call) => (call.endsWith("/services") ? 403 : undefined);
    const { healthy, text } = await run();
    assert.equal(healthy, true);
    assert.match(text, /^skip .*: this account may not list services$/m);
  });

  it("warns if it could not look for pods that cannot start", async () => {
    api.disturb = (call) => (call.endsWith("/pods") && api.jobs.length === 1 ? 400 : undefined);
    assert.match(
      (await run()).warnings.join(),
      /Could not check for pods that cannot start: the API server answers 400/,
    );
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
    assert.match(
      warnings.join("\n"),
      /^Kubernetes node b has not been Ready .* kafka\/kafka-0\. .* taint nodes b [^\n]+$/,
    );
  });

  it("reports a dead Kubernetes node with its pods, and shortens the Job's timeout", async () => {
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
      /^Kubernetes node b has not been Ready since its start: it is silent\. This affects kafka\/kafka-0\. /,
    );
    assert.deepEqual(command?.slice(-2), ["--timeout", "10s"]);
  });

  it("hides checks that do not apply to the stack, but keeps them in its result", async () => {
    api.log = [
      "skip  namespace: the API server knows; this Job runs in it",
      "waiting for brokers registered (1 s): 2/3 brokers, without 0",
      "ok    brokers registered: 3/3  (1200 ms)",
      "skip  Connect reachable: not part of this stack",
      "verify: 1 ok, 0 failed, 2 skipped",
    ].join("\n");
    const { shown, text } = await run();
    assert.deepEqual(shown, [
      "ok    brokers registered: 3/3",
      "ok    Services of the brokers exist: 4/4",
      "ok    data claims have their size: 3 claims of at least 500Gi",
      "verify: 3 ok, 0 failed",
    ]);
    assert.match(text, /^skip {2}Connect reachable: /m);
  });

  it("shows failures with the same cause in one line", async () => {
    const cause = "connect ECONNREFUSED 10.244.0.26:9092";
    const failures = ["a", "b", "c"].map(
      (title, n) => `FAIL  ${title}: ${title}: gave up after ${n} s: ${cause}  (9 ms)`,
    );
    api.log = [...failures, "FAIL  d: 1 difference  (2 ms)", "verify: 0 ok, 4 failed, 0 skipped"].join("\n");
    api.pod = () => ({ phase: "Failed" });
    assert.deepEqual((await run()).shown.slice(2), [
      `FAIL  3 checks (a, b and 1 more): ${cause}`,
      "FAIL  d: 1 difference",
      "verify: 2 ok, 4 failed",
    ]);
  });

  it("shows every line of a result, and completes its commands", async () => {
    const detail = "2 differences\nok  a: Kafka has 1h\nRun `npx kafka-platform up <stack>`.";
    const result = formatCheckResult({ state: "FAIL", title: "topics", detail, milliseconds: 2 });
    api.log = `${result}\nverify: 0 ok, 1 failed, 0 skipped`;
    api.pod = () => ({ phase: "Failed" });
    assert.match(
      (await run()).shown.slice(2).join("\n"),
      /^FAIL {2}topics: 2 differences\n {6}ok {2}a: Kafka has 1h\n {6}Run `npx kafka-platform up \w+.*\nverify: 2 ok, 1 failed$/,
    );
  });

  it("fails with the Job's own message if the Job ends before its summary", async () => {
    api.log = "ok    brokers registered: 3/3\nfailed: out of memory";
    api.pod = () => ({ phase: "Failed" });
    const { healthy, shown } = await run();
    assert.deepEqual([healthy, shown[3]], [false, "FAIL  verification Job: failed: out of memory"]);
  });

  it("expects the claims of each pool to have that pool's size", async () => {
    const pools = { a: { firstId: 10, replicas: 1, storage: { data: "1Ti" } } };
    const kafka = { replicas: 3, storage: { data: "500Gi" }, pools };
    deployed(commandFor(loadTestSettings({ preset: "none", controllers: { mode: "dedicated" }, kafka }).settings));
    const withPoolClaim = (size: string) => {
      api.objects.set("persistentvolumeclaims", [...[0, 1, 2].map((id) => claim(id, "500Gi")), claim("a-0", size)]);
      return run();
    };
    assert.match((await withPoolClaim("1Ti")).text, /: 3 claims of at least 500Gi, 1 claim of at least 1Ti/);
    assert.match(
      (await withPoolClaim("500Gi")).text,
      /size: data-kafka-a-0: found 500Gi, expected 1Ti \(kafka\.pools\.a\.storage\.data\)\. .*"storage":"1Ti"/,
    );
  });

  describe("with a broker down", () => {
    const READY = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
    const CRASHED = {
      containerStatuses: [{ name: "kafka", restartCount: 3, lastState: { terminated: { exitCode: 1 } } }],
    };
    function brokers(statuses: readonly (object | undefined)[], replicas = 3): void {
      api.objects.set("statefulsets", [{ metadata: { name: "kafka" }, spec: { replicas } }]);
      for (const [ordinal, status] of statuses.entries()) {
        const metadata = { name: `kafka-${ordinal}`, namespace: "kafka", labels: { app: "kafka" } };
        if (status) api.others.push({ metadata, spec: { nodeName: "b" }, status });
      }
    }

    it("reports the pod before it starts a Job, and gives that Job less than a minute", async () => {
      brokers([CRASHED, READY, READY]);
      const reported: unknown[] = [];
      const { healthy, command } = await run({ onUnreadyPod: ({ title }) => reported.push([title, api.jobs.length]) });
      assert.deepEqual([healthy, reported], [false, [["kafka-0 is not ready", 1]]]);
      assert.deepEqual(command?.slice(-2), ["--timeout", "1s"]);
      assert.match(command.join(), /"requestTimeoutMs":5000/);
      assert.equal((api.jobs[1]?.spec as { activeDeadlineSeconds?: number } | undefined)?.activeDeadlineSeconds, 45);
    });

    for (const [status, reason, see] of [
      // The fake API server returns the same log for every pod.
      [
        CRASHED,
        "container kafka keeps crashing. Log: verify: 0 ok, 0 failed, 0 skipped",
        "logs kafka-0 -c kafka --previous",
      ],
      [undefined, "the pod does not exist", "describe statefulset kafka"],
    ] as const) {
      it(`gives the reason "${reason}"`, async () => {
        brokers([status, READY, READY]);
        api.log = "verify: 0 ok, 0 failed, 0 skipped";
        const kubectl = `kubectl --kubeconfig ${api.kubeconfig} -n kafka`;
        assert.equal((await run()).shown.at(-2), `FAIL  kafka-0 is not ready: ${reason}. See: ${kubectl} ${see}`);
      });
    }

    it("ends with the pod that it reported first, after any warnings", async () => {
      brokers([CRASHED, READY, READY]);
      api.log += "\nNetwork policies are not enforced: the verification reached kafka-1:9080";
      const { result } = await run();
      const lines = formatVerification(result, NO_COLORS, result.checks.slice(0, 1)).split("\n");
      assert.match(lines.at(-2) ?? "", /^warn {2}Network policies are not enforced/);
      assert.equal(lines.at(-1), "verify: 3 ok, 1 failed, 1 warning (kafka-0 is not ready)");
    });

    it("reports a crash once, and words a failed check as an expectation", () => {
      const down = { title: "kafka-0 is not ready", state: "FAIL", detail: "it keeps crashing" } as const;
      const checks = [down, { title: "no offline partition", state: "FAIL", detail: "found 3" } as const];
      const warnings = ["kafka-0", "kafka-ui-1"].map((pod) => `Container main of pod kafka/${pod} keeps crashing.`);
      const text = formatVerification({ stack: "dev", healthy: false, lines: [], checks, warnings }, NO_COLORS, [down]);
      assert.deepEqual(text.split("\n").slice(0, 2), [
        "warn  Container main of pod kafka/kafka-ui-1 keeps crashing.",
        "FAIL  expected no offline partition: found 3",
      ]);
    });

    it("reports a deployed broker that is missing, but not a pod that is being removed", async () => {
      brokers([READY, READY, undefined, CRASHED], 2);
      const failures = (await run()).shown.filter((line) => line.startsWith("FAIL"));
      assert.match(
        failures.join("\n"),
        /^FAIL {2}kafka-2 is not ready: StatefulSet kafka is scaled to 2 pods\. Run: .* up dev --refresh$/,
      );
    });

    it("checks running pools even if the stack file lacks them, and starts the Job if any pool has a ready broker", async () => {
      brokers([CRASHED, CRASHED, CRASHED]);
      const pool = { metadata: { name: "kafka-a" }, spec: { replicas: 2 } };
      api.objects.set("statefulsets", [...(api.objects.get("statefulsets") ?? []), pool]);
      const metadata = { name: "kafka-a-0", namespace: "kafka", labels: { app: "kafka" } };
      api.others.push({ metadata, spec: { nodeName: "b" }, status: READY });
      const { text } = await run();
      assert.match(text, /^FAIL {2}kafka-a-1 is not ready: the pod does not exist\. .* statefulset kafka-a$/m);
      assert.equal(api.jobs.length, 2);
    });

    it("starts no Job if no broker is ready", async () => {
      brokers([CRASHED, CRASHED, CRASHED]);
      const { shown, text } = await run();
      assert.deepEqual([api.jobs.length, shown[0]], [1, "skip  checks of Kafka: no broker is ready"]);
      assert.match(text, /\nverify: 2 ok, 3 failed, 2 skipped$/);
    });

    it("finds a pod that fails while the Job runs", async () => {
      api.pod = (job) => {
        if (job.startsWith("verify-") && api.others.length === 0) brokers([CRASHED, READY, READY]);
        return { phase: "Failed" };
      };
      assert.match((await run()).text, /^FAIL {2}kafka-0 is not ready: /m);
    });
  });
});
