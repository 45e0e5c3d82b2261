/** Connects to the two clusters that clients move between, and provides the queries that the `dr` commands share. */
import { readFileSync } from "node:fs";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { readVarint } from "../../../kafka/client/recordBatch.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { ConnectorSpec } from "../../connect/config/connector.ts";
import { ConnectRestClient } from "../../connect/job/rest.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import type { MirrorClusterPair } from "./catchUp.ts";
import { fetchMirroredOffsets, type MirrorWorkersClient } from "./connectorControl.ts";
import type { CutoverPlan } from "./cutover.ts";
import {
  mirroredGroupFilter,
  mirroredTopicFilter,
  parseFlowConnection,
  type ReplicationFlow,
  selectTopicsByPatterns,
  type UnmirroredReason,
  unmirroredReasonLookup,
} from "./flow.ts";
import { type FetchedRecord, openPartitionLogs } from "./partition.ts";
import { openStandbyPasswords, type StandbyPasswords } from "./passwords.ts";
import { readLastRecord } from "./recordSearch.ts";
import type { FailoverDnsNames } from "./sharedHost.ts";
import { endOffsetsGroupName } from "./sourceEndOffsets.ts";

export interface FailoverContext {
  readonly flow: ReplicationFlow;
  /** The source and target clusters of the flow. */
  readonly from: KafkaClusterClient;
  readonly to: KafkaClusterClient;
  readonly copiers: { readonly from: string; readonly to: string };
  readonly workers: MirrorWorkersClient;
  /** The shared DNS name. It is set only if external clients move through DNS. */
  readonly sharedHost?: FailoverDnsNames | undefined;
  /** It is set only for the commands that compare passwords, and only if the standby has users. */
  readonly passwords?: StandbyPasswords | undefined;
  readonly retry: () => RetryOptions;
  readonly out: Reporter;
}

export interface FailoverContextOptions {
  /** The alias of the stack's own cluster. */
  readonly here: string;
  /** The URL of the workers' REST API. */
  readonly url: string;
  readonly sharedHost?: string | false;
  readonly ownHost?: string;
  /** The folders with the list of users and with their passwords. */
  readonly users?: string;
  readonly passwords?: string;
  readonly timeout: number;
}

/** Connects to the remote cluster of a flow, runs `body` with both clusters, and then closes the connection. */
export async function withFailoverContext<T>(
  flow: ReplicationFlow,
  localCluster: KafkaClusterClient,
  { here, url, timeout, sharedHost: name, ownHost, users, passwords: passwordFolder }: FailoverContextOptions,
  out: Reporter,
  body: (failover: FailoverContext) => Promise<T>,
): Promise<T> {
  const read = (path: string): string => readFileSync(path, "utf8");
  const [source, target] = [parseFlowConnection(flow, "source", read), parseFlowConnection(flow, "target", read)];
  const remoteCluster = createKafkaClusterClient(flow.from === here ? target : source);
  const retry = () => ({ deadline: Date.now() + timeout, say: out.progress });
  const copiers = { from: source.principal, to: target.principal };
  const [from, to] = flow.from === here ? [localCluster, remoteCluster] : [remoteCluster, localCluster];
  const workers = { api: new ConnectRestClient(url), retry };
  const sharedHost = name ? { name, own: ownHost } : undefined;
  const passwords =
    users && passwordFolder
      ? openStandbyPasswords({ users, passwords: passwordFolder }, source, target.security)
      : undefined;
  try {
    return await body({ flow, from, to, copiers, workers, sharedHost, passwords, retry, out });
  } finally {
    await remoteCluster.close();
  }
}

/** Returns the sorted names of all topics on a cluster. */
async function listTopicNames(cluster: KafkaClusterClient, retry: RetryOptions): Promise<string[]> {
  const { topics } = await retryUntilDeadline("topics", retry, () =>
    cluster.call("any", "Metadata", null, false, false),
  );
  return topics.flatMap(({ name }) => (name == null ? [] : [name])).sort();
}

/** Returns the topics on a cluster that the flow replicates. */
export const listMirroredTopics = async (
  cluster: KafkaClusterClient,
  flow: ReplicationFlow,
  retry: RetryOptions,
  patterns?: string,
): Promise<string[]> =>
  selectTopicsByPatterns((await listTopicNames(cluster, retry)).filter(mirroredTopicFilter(flow)), patterns);

/**
 * Returns the source topics that are not replicated, each with the reason. Topics that are specific to one cluster are
 * left out.
 */
export async function listUnmirroredTopics({
  flow,
  from,
  retry,
}: FailoverContext): Promise<(UnmirroredReason & { readonly topic: string })[]> {
  const findReason = unmirroredReasonLookup(flow);
  const found = (await listTopicNames(from, retry())).flatMap((topic) => {
    const reason = findReason(topic);
    return reason === undefined || reason === "none" ? [] : [{ topic, ...reason }];
  });
  const logs = await openPartitionLogs(
    from,
    found.filter(({ isUnmeant }) => isUnmeant).map(({ topic }) => topic),
    retry(),
  );
  const records = await Promise.all(
    found.map(async ({ topic }) =>
      (await Promise.all((logs.get(topic) ?? []).map((log) => readLastRecord(log)))).find(Boolean),
    ),
  );
  return found.flatMap((entry, index) => {
    const last = records[index];
    return last && isHeartbeat(last) ? [] : [{ ...entry, isUnmeant: last !== undefined }];
  });
}

/**
 * Whether a record is a MirrorMaker heartbeat. Its key holds two cluster aliases, and its value holds a two-byte
 * version and a timestamp.
 */
function isHeartbeat({ content }: FetchedRecord): boolean {
  const cursor = { bytes: content, at: 0 };
  const length = readVarint(cursor);
  const key = content.subarray(cursor.at, cursor.at + length);
  cursor.at += Math.max(0, length);
  const first = length < 4 ? length : key.readInt16BE(0);
  const isKey = first >= 0 && first + 4 <= length && first + 4 + key.readInt16BE(2 + first) === length;
  return isKey && readVarint(cursor) === 10 && content.readInt16BE(cursor.at) === 0;
}

export const toMirrorClusterPair = (
  { flow, from, to, workers, retry }: FailoverContext,
  topics: readonly string[],
): MirrorClusterPair => ({
  from,
  to,
  topics,
  retry,
  copyOf: (topic) => `${flow.prefix}${topic}`,
  noted: () => fetchMirroredOffsets(flow, workers),
});

/** Returns the plan for a cutover from the flow's source to its target. */
export function forwardCutoverPlan(failover: FailoverContext, topics: readonly string[], limit: number): CutoverPlan {
  const { flow, copiers } = failover;
  const isCopied = mirroredGroupFilter(flow);
  const isCopiedGroup = (group: string): boolean => isCopied(group) && !group.startsWith(endOffsetsGroupName(""));
  return {
    ...toMirrorClusterPair(failover, topics),
    names: { from: flow.from, to: flow.to },
    copiers,
    isCopiedGroup,
    limit,
  };
}

/**
 * Returns the plan for a cutover from the flow's target back to its source.
 * @param source the connector that replicates back
 */
export function failbackCutoverPlan(
  failover: FailoverContext,
  source: ConnectorSpec,
  topics: readonly string[],
  limit: number,
): CutoverPlan {
  const forward = forwardCutoverPlan(failover, topics, limit);
  const noted = () => fetchMirroredOffsets({ ...failover.flow, source }, failover.workers);
  const swap = <T>({ from, to }: { readonly from: T; readonly to: T }) => ({ from: to, to: from });
  return { ...forward, ...swap(forward), noted, names: swap(forward.names), copiers: swap(forward.copiers) };
}
