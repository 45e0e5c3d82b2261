/** The preflight and its health check, with the released options that the platform's own Jobs no longer pass. */
import {
  type ClusterHealth,
  type ClusterHealthOptions,
  checkClusterHealth,
} from "../../components/rollout/job/preflight/health.ts";
import type { PreflightOptions } from "../../components/rollout/job/preflight/options.ts";
import { runPreflight } from "../../components/rollout/job/preflight/preflight.ts";
import { remainingBrokerIds, toRemainingBrokers } from "../../components/rollout/job/reassign/remaining.ts";
import type { AgentExitCode } from "../../components/shared/runtime/exit.ts";
import type { Reporter } from "../../components/shared/runtime/reporter.ts";
import { formatTopicPartition, readClusterState } from "../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../kafka/client/connection.ts";
import { sum } from "../../kafka/values/lists.ts";

export interface LegacyPreflightOptions extends PreflightOptions {
  readonly nodeChecks?:
    | {
        readonly imageProblems: () => Promise<readonly string[]>;
        /** This is never called, because no Job would carry out the repair. */
        readonly repairPlan?: () => Promise<unknown>;
      }
    | undefined;
}

export const legacyRunPreflight = (
  cluster: KafkaClusterClient,
  { nodeChecks, ...options }: LegacyPreflightOptions,
  out: Reporter,
): Promise<AgentExitCode> =>
  runPreflight(
    cluster,
    { ...(nodeChecks && { findImageProblems: () => nodeChecks.imageProblems() }), ...options },
    out,
  );

export interface LegacyClusterHealthOptions extends ClusterHealthOptions {
  /** The brokers with which a rolling restart may begin. Defaults to the last broker without pools, and otherwise to none. */
  readonly lastBrokerIds?: readonly number[] | undefined;
}

/** @param repaired the ids of the nodes that the caller replaces before it stops any other node */
export async function legacyCheckClusterHealth(
  cluster: KafkaClusterClient,
  options: LegacyClusterHealthOptions,
  repaired: readonly number[] = [],
): Promise<ClusterHealth> {
  if (options.lastBrokerIds === undefined && repaired.length === 0) return checkClusterHealth(cluster, options);
  const { brokers, partitions } = await readClusterState(cluster);
  const ids = remainingBrokerIds(toRemainingBrokers(options));
  const { lastBrokerIds = options.declaredBrokers ? [] : ids.slice(-1) } = options;
  const isDraining = brokers.some(({ id }) => !ids.includes(id));
  const downLast = lastBrokerIds.filter((last) => !isDraining && brokers.every(({ id }) => id !== last));
  const first = new Set([...repaired, ...downLast.slice(0, 1)]);
  const excused = partitions
    .filter(
      ({ target, isr }) =>
        target.some((id) => first.has(id)) && target.every((id) => first.has(id) || isr.includes(id)),
    )
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
  // With a list of brokers, the check excuses no further broker.
  const declaredBrokers = ids.map((id) => ({ id, address: "", poolPath: "" }));
  const health = await checkClusterHealth(withoutPartitions(cluster, new Set(excused)), {
    ...options,
    declaredBrokers,
  });
  const isAboutRepairedVoters = (problem: string): boolean =>
    /^controllers \[(.+?)\] of /
      .exec(problem)?.[1]
      ?.split(", ")
      .every((id) => repaired.includes(Number(id))) ?? false;
  return {
    ...health,
    problems: health.problems.filter((problem) => !isAboutRepairedVoters(problem)),
    missing: sum(partitions.map(({ replicas, isr }) => replicas.length - isr.length)),
  };
}

/** Returns a client whose metadata omits these partitions. */
const withoutPartitions = (cluster: KafkaClusterClient, hidden: ReadonlySet<string>): KafkaClusterClient => ({
  close: () => cluster.close(),
  call: async (target, request, ...args) => {
    const response = await cluster.call(target, request, ...args);
    if (request !== "Metadata") return response;
    const metadata = response as unknown as KafkaResponse<"Metadata">;
    const topics = metadata.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.filter(
        ({ partitionIndex }) => !hidden.has(formatTopicPartition(topic.name ?? "", partitionIndex)),
      ),
    }));
    return { ...metadata, topics } as unknown as typeof response;
  },
});
