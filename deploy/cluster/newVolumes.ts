/**
 * The cluster operations behind `next <stack> volumes`. They run the agent's `new-volumes` command and delete the
 * StatefulSet so that it can be recreated.
 */
import { setTimeout as sleep } from "node:timers/promises";
import {
  StorageV1Api,
  type V1PolicyRule,
  type V1Role,
  type V1RoleBinding,
  type V1ServiceAccount,
  type V1StatefulSet,
} from "@kubernetes/client-node";
import { replaceVolumesCommand } from "../../components/newVolumes/job/index.ts";
import {
  brokerPodNames,
  type VolumeReplacementInput,
  type VolumeReplacementReport,
} from "../../components/newVolumes/job/input.ts";
import type { Settings } from "../../components/settings.ts";
import { LEASE_RULES } from "../../components/shared/jobs/operationsLease.ts";
import { JOB_OVERHEAD_MS } from "../../components/shared/jobs/rebalance.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus, retryApiRequest } from "../../stacks/apiServer/retry.ts";
import { buildAdminPodSpec, FULL_LOG_LINES, parseJobReport } from "./adminPod.ts";
import { findIdenticalRunningJob, runOneOffJob, waitForJobResult } from "./cluster.ts";
import { createLineForwarder, splitJobLog } from "./jobReport.ts";

/** The cluster operations that are needed to replace the brokers' volumes. */
export interface VolumeReplacementClient {
  /**
   * Checks whether an earlier command's Job is running with the same input.
   * @throws Error if a Job is running with different input
   */
  isRunning(input: VolumeReplacementInput): Promise<boolean>;
  /** Starts a Job, or follows the Job that is already running. The Job continues after the CLI exits. */
  run(input: VolumeReplacementInput): Promise<VolumeReplacementReport>;
  /** Checks whether a StorageClass exists. Returns true if the account is not allowed to read StorageClasses. */
  hasClass(name: string): Promise<boolean>;
  /** Returns the brokers' StatefulSet, or undefined if it does not exist. */
  readSet(): Promise<V1StatefulSet | undefined>;
  /** Deletes the StatefulSet but leaves its pods running. */
  orphanPods(): Promise<void>;
}

/** Each name is used for the Job, and for the ServiceAccount and Role that exist while the Job runs. */
const JOB_NAMES = { check: "kafka-volume-check", replace: "kafka-new-volumes" } as const;
const CHECK_TIMEOUT_MS = 30_000;
/** A restart of the API server should not interrupt a migration. */
const API_RETRY_MS = 60_000;
const DELETION_TIMEOUT_MS = 60_000;

/** Returns RBAC rules that grant access only to the affected objects, by name. A check gets read-only access. */
export function volumeReplacementRbacRules(input: VolumeReplacementInput): V1PolicyRule[] {
  const pods = brokerPodNames(input);
  const claims = pods.flatMap((pod) => Object.keys(input.sizes).map((volume) => `${volume}-${pod}`));
  const rule = (resource: string, resourceNames: string[], verb: string, group = "") => {
    const plain: unknown = { apiGroups: [group], resources: [resource], resourceNames, verbs: [verb] };
    return plain as V1PolicyRule;
  };
  const leaseRules: unknown = LEASE_RULES;
  const changes = [
    rule("persistentvolumeclaims", claims, "delete"),
    rule("pods/eviction", pods, "create"),
    ...(leaseRules as V1PolicyRule[]),
  ];
  return [
    rule("statefulsets", [input.set], "get", "apps"),
    rule("pods", pods, "get"),
    rule("persistentvolumeclaims", claims, "get"),
    ...(input.action === "replace" ? changes : []),
  ];
}

export function createVolumeReplacementClient(
  access: KubeconfigSource,
  settings: Settings,
  say: (line: string) => void,
): VolumeReplacementClient {
  const { core, apps, rbac, kubeconfig } = createKubernetesClient(access, { retryMs: API_RETRY_MS });
  const { name: namespace, imagePullSecrets } = settings.namespace;
  const set = { namespace, name: settings.names.brokers };
  const readSet = () => apps.readNamespacedStatefulSet(set).catch(ignoreStatus(404));

  const prepareJob = async (input: VolumeReplacementInput) => {
    const name = JOB_NAMES[input.action];
    const timeout = input.action === "check" ? CHECK_TIMEOUT_MS : input.replicas * settings.kafka.rebalance.timeout;
    const api = { account: name, usesLease: input.action === "replace" };
    const pod = await buildAdminPodSpec({ access, settings }, replaceVolumesCommand.withInput(input, timeout), api);
    const command = pod.containers[0]?.command ?? [];
    const running = await findIdenticalRunningJob(
      access,
      { namespace, name, command },
      () => "is replacing other volumes",
    );
    return { namespace, name, pod, running, seconds: (timeout + JOB_OVERHEAD_MS) / 1000 };
  };

  const revoke = async (name: string) => {
    await rbac.deleteNamespacedRoleBinding({ namespace, name }).catch(ignoreStatus(404));
    await rbac.deleteNamespacedRole({ namespace, name }).catch(ignoreStatus(404));
    await core.deleteNamespacedServiceAccount({ namespace, name }).catch(ignoreStatus(404));
  };

  const grant = async (name: string, rules: V1PolicyRule[]) => {
    const metadata = { name };
    const account: unknown = {
      metadata,
      automountServiceAccountToken: false,
      imagePullSecrets: imagePullSecrets.map((secret) => ({ name: secret })),
    };
    const role: unknown = { metadata, rules };
    const binding: unknown = {
      metadata,
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    };
    await core
      .createNamespacedServiceAccount({ namespace, body: account as V1ServiceAccount })
      .catch(ignoreStatus(409));
    await rbac.createNamespacedRole({ namespace, body: role as V1Role }).catch(ignoreStatus(409));
    await rbac.createNamespacedRoleBinding({ namespace, body: binding as V1RoleBinding }).catch(ignoreStatus(409));
  };

  return {
    readSet,
    isRunning: async (input) => (await prepareJob(input)).running !== undefined,
    async run(input) {
      const { running, ...job } = await prepareJob(input);
      // A failure is reported by the error that is thrown below.
      const onLog = createLineForwarder(say, (line) => !line.startsWith("failed: "));
      const watch = { ...job, say, onLog, tailLines: FULL_LOG_LINES };
      if (running === undefined) {
        // Removes permissions left by a command that exited before its Job. This is safe because no Job is replacing
        // volumes at this point.
        for (const name of Object.values(JOB_NAMES)) await revoke(name);
        await grant(job.name, volumeReplacementRbacRules(input));
      }
      const result = await (running === undefined
        ? runOneOffJob(access, { ...watch, remove: input.action === "check" })
        : waitForJobResult(access, { ...watch, job: running }));
      await revoke(job.name);
      if (splitJobLog(result.log).report !== undefined) onLog(result.log);
      return parseJobReport(result) as VolumeReplacementReport;
    },
    async hasClass(name) {
      const storage = kubeconfig.makeApiClient(StorageV1Api);
      const read = retryApiRequest(() => storage.readStorageClass({ name })).catch(ignoreStatus(404));
      return (await read.then((found) => found !== undefined, ignoreStatus(403))) ?? true;
    },
    async orphanPods() {
      await apps.deleteNamespacedStatefulSet({ ...set, propagationPolicy: "Orphan" }).catch(ignoreStatus(404));
      // The StatefulSet remains until its pods drop their owner references, and a deployment would mistake it for the
      // new StatefulSet.
      const limit = Date.now() + DELETION_TIMEOUT_MS;
      while ((await readSet()) !== undefined) {
        if (Date.now() > limit) throw new Error(`StatefulSet ${set.name} still exists a minute after it was deleted.`);
        await sleep(250);
      }
    },
  };
}
