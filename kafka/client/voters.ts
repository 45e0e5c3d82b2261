/**
 * Changes the voters of a dynamic quorum (KIP-853). It changes one voter at a time, because the quorum rejects
 * concurrent changes.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { CONTROLLER_ID_BASE, majoritySize } from "../quorum.ts";
import type { RaftVoterResponse, VoterEndpoint } from "./apis.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "./connection.ts";
import { describeQuorum, findLaggingVoterIds } from "./quorum.ts";
import { describeErrorCode, type RetryOptions, retryUntilDeadline, TransientError } from "./retry.ts";

/** The endpoints of each desired voter, by node id. */
export type DesiredVoters = ReadonlyMap<number, readonly VoterEndpoint[]>;

/** The most that a node may lag behind the leader and still count as caught up. */
const MAX_VOTER_LAG_MS = 5_000;
const DUPLICATE_VOTER = 126;
const VOTER_NOT_FOUND = 127;

async function describeQuorumWithLeader(cluster: KafkaClusterClient) {
  const { errorCode, errorMessage, quorum } = await describeQuorum(cluster);
  if (errorCode !== 0) throw new TransientError(describeErrorCode(errorCode, errorMessage));
  if (!quorum || quorum.leaderId < 0) throw new TransientError("the metadata quorum has no leader");
  return quorum;
}

/**
 * The errors that waiting does not fix, such as a missing permission, a node that is too old, or an invalid request.
 */
const PERMANENT_ERRORS = [
  "CLUSTER_AUTHORIZATION_FAILED",
  "UNSUPPORTED_VERSION",
  "INVALID_REQUEST",
  "INCONSISTENT_CLUSTER_ID",
];

/**
 * Throws if a voter change failed.
 * @param alreadyDoneCode the error code for a change that was already made, which is accepted because an earlier
 * response may have been lost
 */
function assertVoterChanged(
  subject: string,
  { errorCode, errorMessage }: RaftVoterResponse,
  alreadyDoneCode: number,
): void {
  if (errorCode === 0 || errorCode === alreadyDoneCode) return;
  const message = `${subject}: ${describeErrorCode(errorCode, errorMessage)}`;
  throw PERMANENT_ERRORS.includes(protocolErrorsCodesById[errorCode] ?? "")
    ? new Error(message)
    : new TransientError(message);
}

/** This is longer than a sidecar needs between removing its own lost voter and adding the replacement. */
const VOTER_REPLACEMENT_WAIT_MS = 12_000;

export interface RemoveVotersOptions {
  /** The node ids of the voters to keep. */
  readonly stay: readonly number[];
  /** Whether to remove only voters that have stopped. Defaults to false. */
  readonly stopped?: boolean;
  /**
   * Whether to remove only voters from the same StatefulSet as those in `stay`. The other voters are needed until these
   * take over. Defaults to false.
   */
  readonly sameSet?: boolean;
}

const isDedicatedController = (id: number): boolean => id >= CONTROLLER_ID_BASE;

/**
 * Removes voters from the quorum. Stopped voters go first, because they still count towards the majority, and the
 * leader goes last. Call this while the other voters are running.
 * @returns the node ids of the removed voters
 */
export async function removeQuorumVoters(
  cluster: KafkaClusterClient,
  { stay, stopped = false, sameSet = false }: RemoveVotersOptions,
  retry: RetryOptions,
): Promise<number[]> {
  const removed: number[] = [];
  const removeNext = async (): Promise<boolean> => {
    const { currentVoters: voters, leaderId } = await describeQuorumWithLeader(cluster);
    const lagging = findLaggingVoterIds(voters, MAX_VOTER_LAG_MS);
    const urgency = (id: number): number => (lagging.includes(id) ? 0 : id === leaderId ? 2 : 1);
    const [next] = voters
      .filter(
        ({ replicaId: id }) =>
          !stay.includes(id) &&
          (!stopped || lagging.includes(id)) &&
          (!sameSet || isDedicatedController(id) === isDedicatedController(stay[0] ?? 0)),
      )
      .toSorted((a, b) => urgency(a.replicaId) - urgency(b.replicaId));
    if (!next) return false;
    const id = next.replicaId;
    // The new voter set takes effect immediately, so it needs a healthy majority to commit the change.
    const remaining = voters.filter((voter) => voter !== next);
    const healthy = remaining.filter(({ replicaId }) => !lagging.includes(replicaId)).length;
    if (remaining.length === 0 || healthy < majoritySize(remaining.length))
      throw new TransientError(
        `without controller ${id}, only ${healthy} of ${remaining.length} voters would be caught up`,
      );
    const response = await cluster.call("any", "RemoveRaftVoter", { id, directory: next.replicaDirectoryId });
    assertVoterChanged(`removing controller ${id}`, response, VOTER_NOT_FOUND);
    removed.push(id);
    return true;
  };
  const removeAll = () =>
    retryUntilDeadline("voters to leave the quorum", retry, async () => {
      while (await removeNext());
    });
  await removeAll();
  if (stopped || !(await mayRejoin(cluster, stay))) return removed;
  await sleep(VOTER_REPLACEMENT_WAIT_MS);
  await removeAll();
  return removed;
}

/** Returns whether a controller that should leave is still running, and so may be about to replace its lost voter. */
async function mayRejoin(cluster: KafkaClusterClient, stay: readonly number[]): Promise<boolean> {
  const { quorum } = await describeQuorum(cluster);
  return (quorum?.observers ?? []).some(
    ({ replicaId: id }) => isDedicatedController(id) === isDedicatedController(stay[0] ?? 0) && !stay.includes(id),
  );
}

/**
 * Adds the missing voters once each has caught up with the metadata log, because a quorum of two needs both voters to
 * work.
 * @returns the node ids of the added voters
 */
export async function addQuorumVoters(
  cluster: KafkaClusterClient,
  desired: DesiredVoters,
  retry: RetryOptions,
): Promise<number[]> {
  const added: number[] = [];
  await retryUntilDeadline("new voters", retry, async () => {
    const { currentVoters, observers } = await describeQuorumWithLeader(cluster);
    const missing = [...desired].filter(([id]) => !currentVoters.some(({ replicaId }) => replicaId === id));
    const replicas = missing.map(([id, endpoints]) => {
      // A controller that has lost its volume is listed twice for a while.
      const [newest] = observers
        .filter(({ replicaId }) => replicaId === id)
        .toSorted((a, b) => Number(b.lastFetchTimestamp - a.lastFetchTimestamp));
      if (!newest) throw new TransientError(`controller ${id} has not started fetching the metadata log yet`);
      if (findLaggingVoterIds([...currentVoters, newest], MAX_VOTER_LAG_MS).includes(id))
        throw new TransientError(`controller ${id} has not copied the metadata log yet`);
      return { id, directory: newest.replicaDirectoryId, endpoints };
    });
    for (const { id, directory, endpoints } of replicas) {
      const response = await cluster.call(
        "any",
        "AddRaftVoter",
        { id, directory },
        endpoints,
        ADMIN_OPERATION_TIMEOUT_MS,
      );
      assertVoterChanged(`adding controller ${id}`, response, DUPLICATE_VOTER);
      added.push(id);
    }
  });
  return added;
}
