/** Takes three brokers with TLS, Connect and monitoring through their life in the demanding profile, under load. */
import assert from "node:assert/strict";
import { exec } from "node:child_process";
import { promisify } from "node:util";
import { KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { planParts, RefusedByRuleError, ResourceFailedError } from "../../deploy/index.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { EMBEDDED_VERSIONS } from "../../local/versions.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { runInBackground } from "../support/demanding/controllers.ts";
import { DemandingPlatform } from "../support/demanding/profile.ts";
import { checkOutRelease } from "../support/engine/released.ts";

const RELEASE = "68ae1e10";
const SECURED: SettingsInput = deepMergeSettings(THREE_BROKERS, {
  security: { mode: "scram-tls" },
  controllers: { storage: { class: "gp3" } },
});
const CONNECT: SettingsInput = {
  connect: {
    enabled: true,
    replicas: 1,
    heap: "256m",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "1Gi" } },
    config: { "plugin.discovery": "service_load" },
  },
};

async function underLoad({ platform }: DemandingPlatform, operation: () => Promise<void>): Promise<void> {
  const client = await platform.login("kafka-admin", platform.stack.namespace);
  await runUnderLoad(platform, { client, brokers: 4 }, operation);
}

/** Asserts that only this rule refuses the preview, and runs the kubectl command of its remedy. */
async function applyRemedyOfRefusal({ platform }: DemandingPlatform, rule: string): Promise<void> {
  const error: unknown = await platform.preview().catch((refusal: unknown) => refusal);
  assert.ok(error instanceof RefusedByRuleError, String(error));
  const [problem, ...others] = error.problems;
  assert.deepEqual([problem?.rule, others], [rule, []]);
  const [, args] = /`kubectl (.*)`/.exec(problem?.remedy ?? "") ?? [];
  // Without HOME, kubectl writes its cache to the working directory.
  const env = { ...process.env, KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig };
  await promisify(exec)(`"${findKubectl(cacheFolder())}" ${args}`, { env });
}

describe(`three brokers of the released commit ${RELEASE} in the demanding profile`, function () {
  this.timeout(1_200_000);
  let demanding: DemandingPlatform;

  before(async () => {
    const settings = deepMergeSettings(SECURED, { kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) } });
    demanding = await DemandingPlatform.open("demanding-released", settings, "kafka-exporter");
    const release = await checkOutRelease(RELEASE);
    // That release needed permissions that the documented role no longer has.
    await demanding
      .asAdministrator(() => demanding.platform.up({}, {}, release.deploy))
      .finally(() => {
        release.remove();
      });
  });
  after(() => demanding.close());

  it("are updated after a policy has been installed, and no broker restarts", () =>
    underLoad(demanding, async () => {
      await demanding.advancePolicy();
      const listStopped = await trackStoppedPods(demanding.platform.pods);
      await applyRemedyOfRefusal(demanding, "admission-restarts-pods");
      await demanding.upWhileThrottled({ repair: { enabled: true } });
      await demanding.assertSettled();
      assert.deepEqual(await listStopped(), []);
    }));
});

describe("three brokers with TLS, Connect and monitoring in the demanding profile", function () {
  this.timeout(1_200_000);
  let demanding: DemandingPlatform;

  before(async () => {
    const settings = deepMergeSettings(SECURED, { ...CONNECT, repair: { enabled: true } });
    demanding = await DemandingPlatform.open("demanding", settings, "kafka-connect");
    await demanding.advancePolicy();
  });
  after(() => demanding.close());

  it("are created while the API server rejects some requests", async () => {
    await demanding.upWhileThrottled({});
    await demanding.assertSettled();
  });

  it("restart one at a time during an outage of the API server", () =>
    underLoad(demanding, async () => {
      await demanding.upWithOutage({ kafka: { heap: "232m" } });
      await demanding.assertSettled();
    }));

  it("get a fourth broker after the policy has changed, and the other brokers keep running", () =>
    underLoad(demanding, async () => {
      await demanding.advancePolicy();
      const listStopped = await trackStoppedPods(demanding.platform.pods);
      await demanding.upWhileThrottled({ kafka: { replicas: 4 } });
      await demanding.assertSettled();
      assert.deepEqual(await listStopped(), []);
    }));

  it("drain and remove the fourth broker", () =>
    underLoad(demanding, async () => {
      const listStopped = await trackStoppedPods(demanding.platform.pods);
      await demanding.upWhileThrottled({ kafka: { replicas: 3 } });
      await demanding.assertSettled();
      assert.deepEqual(await listStopped(), ["kafka-3"]);
    }));

  it("get a deleted Service and an edited field back, and Connect keeps its pods", () =>
    underLoad(demanding, async () => {
      const { platform } = demanding;
      const { namespace, kubeconfig } = platform.stack;
      const api = KubernetesObjectApi.makeApiClient(kubeconfig);
      const connect = { apiVersion: "apps/v1", kind: "Deployment", metadata: { namespace, name: "kafka-connect" } };
      const read = async (...path: string[]) => getAtPath(JSON.parse(JSON.stringify(await api.read(connect))), path);
      const edit = { ...connect, metadata: { ...connect.metadata, labels: { app: "other" } } };
      await api.patch(edit, undefined, undefined, "kubectl-label", undefined, PatchStrategy.MergePatch);
      const spec = await read("spec");
      await platform.pods.core.deleteNamespacedService({ namespace, name: "kafka" });
      const { succeeded, log } = await runRepair(platform);
      assert.ok(succeeded, log);
      await platform.pods.core.readNamespacedService({ namespace, name: "kafka" });
      assert.deepEqual([await read("metadata", "labels", "app"), await read("spec")], ["kafka-connect", spec]);
      await demanding.assertSettled();
    }));

  it("keep running in a refresh after the policy has changed, while Connect restarts one worker at a time", () =>
    underLoad(demanding, async () => {
      const { platform } = demanding;
      const listStopped = await trackStoppedPods(platform.pods);
      await demanding.advancePolicy();
      const plan = planParts(await platform.preview({}, { refresh: true })).flatMap(({ lines }) => lines);
      assert.match(plan.join("\n"), /^Deployment kafka-connect: 2 pods restart/m);
      const readyWorkers: number[] = [];
      const stopCounting = runInBackground(async () => {
        readyWorkers.push((await demanding.readAutoscaledDeployment()).status?.readyReplicas ?? 0);
      });
      await platform.up({}, { refresh: true }).finally(stopCounting);
      assert.equal(Math.min(...readyWorkers), 1);
      await demanding.assertSettled();
      assert.deepEqual(await listStopped(), []);
    }));

  it("report a failed Job with its own message, and say that the repair waits", async () => {
    const { platform } = demanding;
    const listStopped = await trackStoppedPods(platform.pods);
    await assert.rejects(platform.up({ kafka: { image: "missing.test/kafka:none" } }), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      assert.match(
        error.message,
        /expected an image that can be pulled[^]*The repair is off until a deployment finishes/,
      );
      return true;
    });
    assert.equal((await platform.stack.status()).repair?.state, "waiting");
    await platform.up();
    assert.equal((await platform.stack.status()).repair?.state, "on");
    await demanding.assertSettled();
    assert.deepEqual(await listStopped(), []);
  });

  it("are destroyed, and leave no Lease behind", () => demanding.destroy());
});
