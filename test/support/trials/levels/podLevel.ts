/** The level with pods. It runs on the local cluster, which must have no other stack that is being deployed. */
import { randomBytes } from "node:crypto";
import { KubeConfig } from "@kubernetes/client-node";
import { ensureEmbeddedCluster } from "../../../../local/index.ts";
import { EMBEDDED_NETWORK } from "../../../../local/layout.ts";
import { ApiClient, manifestPath, waitUntil } from "../../clouds/apiClient.ts";
import { useClusterDns } from "../../cluster/clusterDns.ts";
import { allowLeaseDeletion } from "../../engine/leaseDeletion.ts";
import { KafkaObserver } from "../observations/kafkaObserver.ts";
import { hasCondition, hasEnded, type LiveObject, listKind, takeSnapshot } from "../observations/snapshot.ts";
import type { Level } from "./level.ts";

/** The level deletes these namespaces, so no other stack may have such a name. */
const OWN_NAMESPACE = /^generated-trial(?:-|$)/;
const CRON_JOB_SECONDS = 900;

const isOwnNamespace = (name: string): boolean => OWN_NAMESPACE.test(name);

async function deleteObjects(api: ApiClient): Promise<void> {
  const snapshot = await takeSnapshot(api, isOwnNamespace);
  for (const object of listKind(snapshot, "Namespace", "ClusterRole", "ClusterRoleBinding")) {
    if (isOwnNamespace(object.metadata.name)) await api.delete(manifestPath(object));
  }
  await waitUntil("the trial's namespaces to be deleted", async () => {
    const namespaces = listKind(await takeSnapshot(api, isOwnNamespace), "Namespace");
    // The pods need no grace period, because they serve no client any more.
    for (const { metadata } of namespaces) await api.delete(`/api/v1/namespaces/${metadata.name}/pods`);
    return namespaces.length === 0;
  });
}

export async function startPodLevel(): Promise<Level> {
  const { kubeconfig } = await ensureEmbeddedCluster({ progress: console.log });
  const api = ApiClient.fromKubeconfig(kubeconfig);
  await deleteObjects(api);
  const restoreDns = useClusterDns(EMBEDDED_NETWORK.node);
  const observer = new KafkaObserver(api);
  return {
    hasContainers: true,
    kubeconfig,
    api,
    patienceSeconds: { command: 900, pods: 120 },
    isOwnNamespace,
    setSlowJobs: () => undefined,
    async runCronJob({ metadata: { name, namespace = "" } }, project) {
      const run = `${name.slice(0, 40)}-by-hand-${randomBytes(2).toString("hex")}`;
      await project.kubectl("-n", namespace, "create", "job", run, `--from=cronjob/${name}`);
      const readJob = () => api.get<LiveObject>(`/apis/batch/v1/namespaces/${namespace}/jobs/${run}`);
      await waitUntil(`Job ${run} to end`, async () => hasEnded(await readJob()), CRON_JOB_SECONDS);
      const { output } = await project.kubectl("-n", namespace, "logs", `job/${run}`);
      return { succeeded: hasCondition(await readJob(), "Complete"), log: output };
    },
    observeKafka: (snapshot) => observer.observe(snapshot),
    async deployRelease(deploy) {
      const config = new KubeConfig();
      config.loadFromFile(kubeconfig);
      const revoke = await allowLeaseDeletion(config);
      return deploy().finally(revoke);
    },
    async close() {
      await observer.stop();
      restoreDns();
      await deleteObjects(api);
      api.close();
    },
  };
}
