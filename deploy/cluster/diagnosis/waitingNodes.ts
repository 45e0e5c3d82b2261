/**
 * Explains why a Kafka or ZooKeeper server has not started, by quoting its startup script's log. Kubernetes shows such
 * pods as running.
 */
import type { CoreV1Api, V1Pod } from "@kubernetes/client-node";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { diagnoseStartup } from "./podProblems.ts";

/** Returns one line for each pod whose server is waiting for an operator to act. */
export async function describeWaitingKafkaNodes(
  access: KubeconfigSource,
  namespaces: readonly string[],
): Promise<string[]> {
  const { core } = createKubernetesClient(access);
  const labelSelector = "app.kubernetes.io/part-of=kafka-platform";
  const lists = await Promise.all(namespaces.map((namespace) => core.listNamespacedPod({ namespace, labelSelector })));
  const lines = lists.flatMap(({ items }) => items).map((pod) => describeWaitingPod(core, pod));
  return (await Promise.all(lines)).flat();
}

async function describeWaitingPod(core: CoreV1Api, pod: V1Pod): Promise<string[]> {
  const [name, namespace] = [pod.metadata?.name ?? "", pod.metadata?.namespace ?? ""];
  const { waitReason } = (await diagnoseStartup(core, pod, namespace)) ?? {};
  return waitReason === undefined ? [] : [`Pod ${namespace}/${name} ${waitReason}`];
}
