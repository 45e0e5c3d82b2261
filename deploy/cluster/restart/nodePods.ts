/** Reads the pods of a stack's Kafka and ZooKeeper nodes for the `restart` command. */
import { type PodJson, readPodStatus } from "../../../components/rollout/job/restart/nodePod.ts";
import { isPodOutdated } from "../../../components/rollout/job/restart/revision.ts";
import { listPodRefs } from "../../../components/rollout/job/restart/target.ts";
import type { NodeRole } from "../../../components/rollout/names.ts";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import { listPodsByApp } from "../cluster.ts";
import type { DeployedNodes } from "./deployedNodes.ts";

export interface ObservedPod {
  readonly name: string;
  readonly role: NodeRole;
  /** Empty if the pod does not exist or is terminating, in which case the restart only waits for its successor. */
  readonly uid: string;
  readonly isReady: boolean;
  /** Completes a sentence about the pod, such as `is Ready` or `cannot be scheduled: …`. */
  readonly condition: string;
  readonly isOutdated: boolean;
}

const APP_BY_ROLE = { zookeeper: "zookeeper", controllers: "kafka-controller", brokers: "kafka" } as const;

/** Returns the pods in the order in which they restart. Within a role, the pods that are not Ready come first. */
export async function readNodePods({ access, settings, groups, statefulSets }: DeployedNodes): Promise<ObservedPod[]> {
  const { core } = createKubernetesClient(access);
  const lists = groups.map(({ role }) => listPodsByApp(core, settings.namespace.name, APP_BY_ROLE[role]));
  const items = (await Promise.all(lists)).flat();
  // The client turns times into dates, while the restart loop reads them as text.
  const pods = new Map(items.map((pod) => [pod.metadata?.name, JSON.parse(JSON.stringify(pod)) as PodJson]));
  return groups.flatMap(({ role, sets }) =>
    listPodRefs(sets)
      .map(({ name, set }): ObservedPod => {
        const pod = pods.get(name);
        const { uid = "", isReady, condition } = readPodStatus(pod);
        const revision = statefulSets.find(({ metadata }) => metadata?.name === set.name)?.status?.updateRevision;
        return { name, role, uid, isReady, condition, isOutdated: uid !== "" && isPodOutdated(pod ?? {}, revision) };
      })
      .sort((a, b) => Number(a.isReady) - Number(b.isReady)),
  );
}
