/** Says of nodes whose server is not started yet why, in the words of the script that prepares them: for Kubernetes their pods just run. */
import type { CoreV1Api, V1Pod } from "@kubernetes/client-node";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";

/** Containers in which it runs: a Kafka node's own, and one before a ZooKeeper member's. */
const PREPARING = ["kafka", "prepare"];

/** A line for each pod of the namespaces whose server waits for something that somebody has to do. */
export async function waitingNodes(access: ClusterAccess, namespaces: readonly string[]): Promise<string[]> {
  const { core } = apiServer(access);
  const labelSelector = "app.kubernetes.io/part-of=kafka-platform";
  const lists = await Promise.all(namespaces.map((namespace) => core.listNamespacedPod({ namespace, labelSelector })));
  const lines = lists.flatMap(({ items }) => items).map((pod) => whyWaiting(core, pod));
  return (await Promise.all(lines)).flat();
}

async function whyWaiting(core: CoreV1Api, { metadata, status }: V1Pod): Promise<string[]> {
  const [name, namespace] = [metadata?.name ?? "", metadata?.namespace ?? ""];
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const preparing = containers.find((one) => PREPARING.includes(one.name) && one.state?.running && !one.started);
  if (!preparing) return [];
  const log = await core.readNamespacedPodLog({ name, namespace, container: preparing.name, tailLines: 1 });
  return /^waits /.test(log) ? [`Pod ${namespace}/${name} ${log.trimEnd()}`] : [];
}
