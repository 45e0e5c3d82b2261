/**
 * Checks that the running cluster belongs to this stack and has the expected voters. The Pulumi program only compares
 * with the previous deployment, so it cannot detect a kubeconfig that now points elsewhere, or a first deployment that
 * did not finish.
 */

import { UnsupportedApiError } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeQuorum } from "../../../../kafka/client/quorum.ts";
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { areVotersInMetadataLog } from "../settle/prepareQuorum.ts";

export interface ClusterIdentity {
  /** The stack's `cluster.id`, or null to skip the check. */
  readonly clusterId: string | null;
  /** The `node.id` of each KRaft voter after the deployment. An empty list skips the check. */
  readonly voters: readonly number[];
  /** Whether voters can join and leave. Defaults to false. */
  readonly dynamicQuorum?: boolean;
}

/** Returns the reason why the stack must not change this cluster, or undefined if it may. */
export async function findClusterMismatch(
  cluster: KafkaClusterClient,
  expected: ClusterIdentity,
): Promise<string | undefined> {
  return (await findClusterIdMismatch(cluster, expected)) ?? (await findVoterMismatch(cluster, expected));
}

async function findClusterIdMismatch(
  cluster: KafkaClusterClient,
  { clusterId }: ClusterIdentity,
): Promise<string | undefined> {
  if (clusterId === null) return undefined;
  const { clusterId: found } = await cluster.call("any", "Metadata", [], false, false);
  if (found === null || found === clusterId) return undefined;
  return `Kafka cluster ${found} is running here, but this stack's cluster is ${clusterId}. Either the kubeconfig points to another Kubernetes cluster (pin the right one with kubernetes.context), or another stack uses this namespace (change namespace.name)`;
}

async function findVoterMismatch(cluster: KafkaClusterClient, expected: ClusterIdentity): Promise<string | undefined> {
  const { voters, dynamicQuorum = false } = expected;
  if (voters.length === 0) return undefined;
  if (dynamicQuorum) return (await isStaticQuorum(cluster)) ? QUORUM_NOT_PREPARED : undefined;
  const found = (await runningVoters(cluster)).toSorted((a, b) => a - b);
  if (found.length === 0 || String(found) === String(voters.toSorted((a, b) => a - b))) return undefined;
  return `the quorum has voters [${found.join(", ")}], but this change would give it [${voters.join(", ")}]. The voters of a static quorum are fixed, and nodes that disagree about them can elect two leaders. Restore the previous controllers.mode, controllers.replicas and kafka.replicas. If no data is stored yet, you can instead delete the StatefulSet and its claims and run \`${commandLine("up <stack> --refresh")}\``;
}

const QUORUM_NOT_PREPARED =
  "the metadata log does not record the voters yet, so the nodes could not elect a leader; deploy with coordination.quorum=prepared first";

async function isStaticQuorum(cluster: KafkaClusterClient): Promise<boolean> {
  return (await runningVoters(cluster)).length > 0 && !(await areVotersInMetadataLog(cluster));
}

/** Returns the ids of the current voters, or an empty list if the brokers use ZooKeeper. */
async function runningVoters(cluster: KafkaClusterClient): Promise<number[]> {
  try {
    const { quorum } = await describeQuorum(cluster);
    return (quorum?.currentVoters ?? []).map(({ replicaId }) => replicaId);
  } catch (error) {
    if (!(error instanceof UnsupportedApiError)) throw error;
    return [];
  }
}
