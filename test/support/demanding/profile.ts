/** A platform in the demanding profile of the local cluster. docs/tested.md lists what the profile consists of. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AppsV1Api, CoordinationV1Api, type V1Deployment } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../components/schema.ts";
import { pause, resume } from "../../../deploy/index.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { pollUntil } from "../cluster/kube.ts";
import { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { runRepair } from "../cluster/repair.ts";
import { trackStoppedPods } from "../cluster/restarts.ts";
import { installWebhook } from "../cluster/webhook.ts";
import { ADMISSION_RULES, applyPolicy, assignUser, injectProxy, tagMirroredImages } from "./admission.ts";
import { restartApiServer, whileThrottled } from "./apiServer.ts";
import { addPullSecrets, autoscale, runInBackground } from "./controllers.ts";
import { createDocumentedAccount, createRestrictedNamespace } from "./tenant.ts";

const REPAIR_RUNS = 5;

/** What a stack file needs in such a cluster. */
const TENANT_SETTINGS: SettingsInput = {
  preset: "none",
  podDefaults: 2,
  namespace: { create: false, podUser: "assigned", imagePullSecrets: ["company-registry"] },
  // Volumes of this class belong to root until Kubernetes applies the pod's fsGroup.
  kafka: { storage: { class: "gp3" } },
  monitoring: { enabled: true, operator: false },
};

export class DemandingPlatform {
  readonly platform: PlatformUnderTest;
  readonly #folder = mkdtempSync(join(tmpdir(), "demanding-"));
  readonly #cleanups: (() => Promise<void>)[] = [];
  readonly #autoscaled: string;
  #policyRevision: number | undefined;
  #hasNativeSidecars = true;
  #timesScaled = 0;

  private constructor(platform: PlatformUnderTest, autoscaled: string) {
    this.platform = platform;
    this.#autoscaled = autoscaled;
  }

  /**
   * Prepares the namespaces, and starts everything but the policy.
   * @param autoscaled the Deployment that the autoscaler keeps at two replicas
   */
  static async open(name: string, settings: SettingsInput, autoscaled: string): Promise<DemandingPlatform> {
    const platform = await PlatformUnderTest.open(name, deepMergeSettings(settings, TENANT_SETTINGS));
    platform.keep({ clients: { namespaces: { [platform.clientNamespace]: { create: false } } } });
    const demanding = new DemandingPlatform(platform, autoscaled);
    await demanding.#start();
    return demanding;
  }

  async #start(): Promise<void> {
    const { stack, clientNamespace } = this.platform;
    const { kubeconfig, namespace } = stack;
    const namespaces = [namespace, clientNamespace] as const;
    const mutate: Parameters<typeof installWebhook>[1]["mutate"] = (request) => {
      if (request.object.kind === "Pod") {
        assignUser(request);
        injectProxy(request, this.#hasNativeSidecars);
      }
      if (this.#policyRevision !== undefined) applyPolicy(request, this.#policyRevision);
    };
    this.#cleanups.push(await installWebhook(kubeconfig, { namespaces, rules: ADMISSION_RULES, mutate }));
    for (const each of namespaces) await createRestrictedNamespace(kubeconfig, each);
    const deployer = { page: "docs/platforms/permissions.md", role: "kafka-platform-deployer", namespaces };
    await createDocumentedAccount(kubeconfig, { ...deployer, file: join(this.#folder, "deployer") });
    stack.selectContext(join(this.#folder, "deployer"));
    this.#cleanups.push(
      runInBackground(() => addPullSecrets(kubeconfig, namespace)),
      runInBackground(async () => {
        if (await autoscale(kubeconfig, namespace, this.#autoscaled)) this.#timesScaled++;
      }),
    );
  }

  /** Installs the policy, or changes the values that it writes. */
  async advancePolicy(): Promise<void> {
    const revision = (this.#policyRevision ?? 0) + 1;
    await tagMirroredImages(revision);
    this.#policyRevision = revision;
  }

  /** Runs `work` with the kubeconfig of the cluster's administrator instead of the deployer's. */
  async asAdministrator(work: () => Promise<unknown>): Promise<void> {
    const { stack } = this.platform;
    stack.selectContext(embeddedClusterPaths(cacheFolder()).kubeconfig);
    await work().finally(() => {
      stack.selectContext(join(this.#folder, "deployer"));
    });
  }

  /** Previews while the proxy in the pods of Jobs is an ordinary container. The deployer may not dry-run a pod. */
  async previewWithoutNativeSidecars(): Promise<void> {
    this.#hasNativeSidecars = false;
    await this.asAdministrator(() => this.platform.preview()).finally(() => (this.#hasNativeSidecars = true));
  }

  /** Deploys the settings while the API server answers some requests of the deployer and of the Jobs with status 429. */
  async upWhileThrottled(change: SettingsInput): Promise<void> {
    const { kubeconfig, namespace } = this.platform.stack;
    this.platform.keep(change);
    const rejected = await whileThrottled(kubeconfig, namespace, () => this.platform.up());
    assert.ok(rejected > 0, "The API server has rejected no request.");
  }

  /** Deploys settings that restart pods, and restarts the API server as soon as the first pod stops. */
  async upWithOutage(change: SettingsInput): Promise<void> {
    const listStopped = await trackStoppedPods(this.platform.pods);
    const deployment = { isOver: false };
    const outage = async (): Promise<void> => {
      await pollUntil("a pod stops", 600, async () => deployment.isOver || (await listStopped()).length > 0);
      if (!deployment.isOver) await restartApiServer();
    };
    this.platform.keep(change);
    const results = await Promise.allSettled([this.platform.up().finally(() => (deployment.isOver = true)), outage()]);
    for (const result of results) if (result.status === "rejected") throw result.reason;
    assert.notDeepEqual(await listStopped(), []);
  }

  readAutoscaledDeployment(): Promise<V1Deployment> {
    const { kubeconfig, namespace } = this.platform.stack;
    return kubeconfig.makeApiClient(AppsV1Api).readNamespacedDeployment({ namespace, name: this.#autoscaled });
  }

  /** Asserts that neither the repair nor another deployment finds anything to change. */
  async assertSettled(): Promise<void> {
    const isScaled = async () => (await this.readAutoscaledDeployment()).spec?.replicas === 2;
    await pollUntil("the autoscaler has acted", 30, isScaled);
    for (let run = 0; run < REPAIR_RUNS; run++) {
      const { succeeded, log } = await runRepair(this.platform);
      assert.match(log, /^Checked \d+ objects[^\n]*\n$/);
      assert.ok(succeeded, log);
    }
    assert.deepEqual((await this.platform.up({}, { expectNoChanges: true })).steps, []);
    assert.ok(this.#timesScaled <= 1, "A deployment or the repair has undone the work of the autoscaler.");
  }

  /** Runs `work` during a pause of an account that has only the documented Role for `pause`. */
  async whilePaused(work: () => Promise<void>): Promise<void> {
    const { name, namespace, kubeconfig, configFile } = this.platform.stack;
    const file = join(this.#folder, "on-call");
    await createDocumentedAccount(kubeconfig, {
      page: "docs/repair.md",
      role: "kafka-pause",
      namespaces: [namespace],
      file,
    });
    const options = { configFile, env: { KUBECONFIG: file } };
    await pause(name, { ...options, reason: "an incident" });
    await work();
    assert.equal((await resume(name, options)).ended?.reason, "an incident");
  }

  /** Destroys the stack, and asserts that Kubernetes then removes the Lease, which the deployer may not delete. */
  async destroy(): Promise<void> {
    const { kubeconfig, namespace } = this.platform.stack;
    const countLeases = async () =>
      (await kubeconfig.makeApiClient(CoordinationV1Api).listNamespacedLease({ namespace })).items.length;
    assert.equal(await countLeases(), 1);
    await this.platform.destroy();
    await pollUntil("the Lease and the pods are gone", 120, async () => {
      const { items } = await this.platform.pods.core.listNamespacedPod({ namespace });
      return items.length === 0 && (await countLeases()) === 0;
    });
  }

  async close(): Promise<void> {
    for (const cleanup of this.#cleanups.toReversed()) await cleanup();
    await this.platform.close();
    rmSync(this.#folder, { recursive: true });
  }
}
