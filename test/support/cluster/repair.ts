/** Starts runs of the CronJob that repairs a platform's objects. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BatchV1Api, type KubeConfig, type V1Job } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../../components/repair/names.ts";
import { type Pods, pollUntil } from "./kube.ts";

interface RepairedPlatform {
  readonly stack: { readonly kubeconfig: KubeConfig; readonly namespace: string };
  readonly pods: Pods;
}

/** Runs the repair now, and deletes its Job afterwards. A scheduled run may have done the work already. */
export async function runRepair({ stack, pods }: RepairedPlatform): Promise<{ succeeded: boolean; log: string }> {
  const { namespace, kubeconfig } = stack;
  const batch = kubeconfig.makeApiClient(BatchV1Api);
  const readCronJob = () => batch.readNamespacedCronJob({ namespace, name: REPAIR_NAME });
  // Of two runs that restore the same object at once, one fails. A scheduled run starts at every even minute.
  const untilScheduled = 120_000 - (Date.now() % 120_000);
  if (untilScheduled < 5_000) await sleep(untilScheduled + 1_000);
  await pollUntil("the scheduled run has ended", 60, async () => !(await readCronJob()).status?.active?.length);

  const name = `repair-${randomBytes(4).toString("hex")}`;
  const body: unknown = { metadata: { name }, spec: (await readCronJob()).spec.jobTemplate.spec };
  await batch.createNamespacedJob({ namespace, body: body as V1Job });
  const { metadata, status } = await pollUntil("the repair has ended", 120, async () => {
    const { items } = await pods.core.listNamespacedPod({ namespace, labelSelector: `job-name=${name}` });
    return items.find((pod) => ["Succeeded", "Failed"].includes(pod.status?.phase ?? ""));
  });
  const log = await pods.core.readNamespacedPodLog({ namespace, name: metadata?.name ?? "" });
  await batch.deleteNamespacedJob({ namespace, name, propagationPolicy: "Background" });
  return { succeeded: status?.phase === "Succeeded", log };
}
