/** What `next <stack> volumes` does in the cluster: runs of the role `new-volumes`, and the StatefulSet that has to be made anew. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  StorageV1Api,
  type V1PolicyRule,
  type V1Role,
  type V1RoleBinding,
  type V1ServiceAccount,
  type V1StatefulSet,
  type V1Volume,
  type V1VolumeMount,
} from "@kubernetes/client-node";
import { newVolumesRole } from "../../components/newVolumes/job.ts";
import { podNames, type VolumesOrder, type VolumesReport } from "../../components/newVolumes/order.ts";
import type { Settings } from "../../components/settings.ts";
import { API_MOUNT, apiAccess } from "../../components/shared/jobs/agentPod.ts";
import { JOB_OVERHEAD_MS } from "../../components/shared/jobs/rebalance.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring } from "../../stacks/apiServer/retry.ts";
import { adminPod, reportOf, WHOLE_LOG } from "./adminRun.ts";
import { runOnce, sameRun, watchRun } from "./cluster.ts";

/** The cluster of a stack, as far as a change of its volumes needs it. */
export interface VolumesCluster {
  /** Whether a Job of an earlier command carries out this order. @throws Error where one carries out another */
  isRunning(order: VolumesOrder): Promise<boolean>;
  /** Starts a Job, or follows the one that runs. It goes on when the command ends. */
  run(order: VolumesOrder): Promise<VolumesReport>;
  /** True where the account may not see StorageClasses. */
  hasClass(name: string): Promise<boolean>;
  /** The brokers' StatefulSet; undefined where there is none. */
  readSet(): Promise<V1StatefulSet | undefined>;
  /** Deletes it, and leaves its pods running. */
  orphanPods(): Promise<void>;
}

/** Of the Job, and of the ServiceAccount with its Role that exist while it runs. */
const NAMES = { check: "kafka-volume-check", replace: "kafka-new-volumes" } as const;
const CHECK_MS = 30_000;
const GONE_MS = 60_000;

/** These objects by name, and nothing else; a check may only read them. */
export function rulesOf(order: VolumesOrder): V1PolicyRule[] {
  const pods = podNames(order);
  const claims = pods.flatMap((pod) => Object.keys(order.sizes).map((volume) => `${volume}-${pod}`));
  const rule = (resource: string, resourceNames: string[], verb: string, group = "") => {
    const plain: unknown = { apiGroups: [group], resources: [resource], resourceNames, verbs: [verb] };
    return plain as V1PolicyRule;
  };
  const changes = [rule("persistentvolumeclaims", claims, "delete"), rule("pods/eviction", pods, "create")];
  return [
    rule("statefulsets", [order.set], "get", "apps"),
    rule("pods", pods, "get"),
    rule("persistentvolumeclaims", claims, "get"),
    ...(order.action === "replace" ? changes : []),
  ];
}

export function volumesCluster(access: ClusterAccess, settings: Settings, say: (line: string) => void): VolumesCluster {
  const { core, apps, rbac, kubeconfig } = apiServer(access);
  const { name: namespace, imagePullSecrets } = settings.namespace;
  const set = { namespace, name: settings.names.brokers };
  const readSet = () => apps.readNamespacedStatefulSet(set).catch(ignoring(404));

  const jobOf = async (order: VolumesOrder) => {
    const name = NAMES[order.action];
    const timeout = order.action === "check" ? CHECK_MS : order.replicas * settings.kafka.rebalance.timeout;
    const pod = await adminPod({ access, settings }, newVolumesRole.order(order, timeout));
    pod.serviceAccountName = name;
    const [volume, mount]: unknown[] = [apiAccess, API_MOUNT];
    pod.volumes?.push(volume as V1Volume);
    pod.containers[0]?.volumeMounts?.push(mount as V1VolumeMount);
    const command = pod.containers[0]?.command ?? [];
    const running = await sameRun(access, { namespace, name, command }, () => "works on other volumes");
    return { namespace, name, pod, running, seconds: (timeout + JOB_OVERHEAD_MS) / 1000 };
  };

  const revoke = async (name: string) => {
    await rbac.deleteNamespacedRoleBinding({ namespace, name }).catch(ignoring(404));
    await rbac.deleteNamespacedRole({ namespace, name }).catch(ignoring(404));
    await core.deleteNamespacedServiceAccount({ namespace, name }).catch(ignoring(404));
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
    await core.createNamespacedServiceAccount({ namespace, body: account as V1ServiceAccount }).catch(ignoring(409));
    await rbac.createNamespacedRole({ namespace, body: role as V1Role }).catch(ignoring(409));
    await rbac.createNamespacedRoleBinding({ namespace, body: binding as V1RoleBinding }).catch(ignoring(409));
  };

  return {
    readSet,
    isRunning: async (order) => (await jobOf(order)).running !== undefined,
    async run(order) {
      const { running, ...job } = await jobOf(order);
      const watch = { ...job, say, heard: newLines(say), tailLines: WHOLE_LOG };
      if (running === undefined) {
        // What a command has left that ended before its Job; no Job replaces volumes while another is started.
        for (const name of Object.values(NAMES)) await revoke(name);
        await grant(job.name, rulesOf(order));
      }
      const ended = await (running === undefined
        ? runOnce(access, { ...watch, remove: order.action === "check" })
        : watchRun(access, { ...watch, job: running }));
      await revoke(job.name);
      watch.heard(ended.log);
      return reportOf(ended) as VolumesReport;
    },
    async hasClass(name) {
      const read = kubeconfig.makeApiClient(StorageV1Api).readStorageClass({ name }).catch(ignoring(404));
      return (await read.then((found) => found !== undefined, ignoring(403))) ?? true;
    },
    async orphanPods() {
      await apps.deleteNamespacedStatefulSet({ ...set, propagationPolicy: "Orphan" }).catch(ignoring(404));
      // It stays until its pods no longer name it as their owner, and an `up` would take it for the new one.
      const limit = Date.now() + GONE_MS;
      while ((await readSet()) !== undefined) {
        if (Date.now() > limit) throw new Error(`StatefulSet ${set.name} is still there a minute after its deletion.`);
        await sleep(250);
      }
    },
  };
}

/** Passes each line of a growing log on once, but for the report and what the kubelet says before the pod has begun. */
function newLines(say: (line: string) => void): (log: string) => void {
  let said = 0;
  return (log) => {
    const lines = log.split("\n").filter((line) => /^(?:waiting:|- claim) /.test(line));
    for (const line of lines.slice(said)) say(line);
    said = Math.max(said, lines.length);
  };
}
