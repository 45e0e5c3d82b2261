/** Asks Kafka which topics a restart interrupts, including those that applications have created. */
import { listPodRefs } from "../../../components/rollout/job/restart/target.ts";
import { readClusterState } from "../../../kafka/admin/clusterState.ts";
import { findTopicsWithFewReplicas } from "../../../kafka/admin/fewReplicas.ts";
import type { TopicsWithFewReplicas } from "../../../kafka/admin/restartDowntime.ts";
import { withBrokerClient } from "../direct/brokerClient.ts";
import type { DeployedNodes } from "./deployedNodes.ts";
import type { ObservedPod } from "./nodePods.ts";

const TIMEOUT_MS = 10_000;

/** Returns undefined if Kafka cannot be read, which may be the very reason for the restart. */
export async function readInterruptedTopics(
  nodes: DeployedNodes,
  pods: readonly ObservedPod[],
): Promise<TopicsWithFewReplicas | undefined> {
  const names = new Set(pods.map(({ name }) => name));
  const brokers = nodes.groups.flatMap(({ role, sets }) => (role === "brokers" ? listPodRefs(sets) : []));
  const ids = brokers.flatMap(({ name, set, ordinal }) => (names.has(name) ? (set.firstId ?? 0) + ordinal : []));
  if (ids.length === 0 || brokers.length === 1) return undefined;
  return withBrokerClient(
    nodes,
    async (cluster) => findTopicsWithFewReplicas(cluster, (await readClusterState(cluster)).partitions, ids),
    { timeoutMs: TIMEOUT_MS },
  ).catch(() => undefined);
}
