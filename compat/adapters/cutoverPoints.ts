/** Reads and writes cutover points as released, before they became part of the record of a move. */
import { listTopicsWithCutoverAcls, readAllAclBindings } from "../../components/mirrorMaker/job/denyAcls.ts";
import type { FailoverContext } from "../../components/mirrorMaker/job/failoverContext.ts";
import { readStoredMoves, saveMoves, toPartitionMove } from "../../components/mirrorMaker/job/moves/record.ts";
import type { MirrorProgress } from "../../components/mirrorMaker/job/recordSearch.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import type { RetryOptions } from "../../kafka/client/retry.ts";

export const saveCutoverPoints = (
  cluster: KafkaClusterClient,
  from: string,
  points: ReadonlyMap<string, MirrorProgress>,
  retry: RetryOptions,
): Promise<void> =>
  saveMoves(cluster, from, new Map([...points].map(([what, point]) => [what, toPartitionMove(point)])), retry);

export async function readCutoverPoints(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<Map<string, MirrorProgress>> {
  const { moves } = await readStoredMoves(cluster, from, retry);
  return new Map([...moves].map(([what, { copied, next }]) => [what, { copied, next }]));
}

export const listWriteDeniedTopics = async (
  { from, retry }: FailoverContext,
  topics: readonly string[],
): Promise<string[]> => listTopicsWithCutoverAcls((await readAllAclBindings(from, retry())) ?? [], topics);
