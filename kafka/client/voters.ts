/** Changes who votes on metadata, where that can change (KIP-853): one after the other, as the quorum takes no second change meanwhile. */

import { setTimeout as sleep } from "node:timers/promises";
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { CONTROLLER_ID_BASE, majority } from "../quorum.ts";
import type { VoterEndpoint, VoterResponse } from "./apis.ts";
import { CHANGE_TIMEOUT, type Cluster } from "./connection.ts";
import { describeQuorum, lateVoters } from "./quorum.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "./retry.ts";

/** Voters that there are to be: where each listens for others, by node id. */
export type WantedVoters = ReadonlyMap<number, readonly VoterEndpoint[]>;

/** Milliseconds that a node may be behind the leader and still votes. */
const CAUGHT_UP = 5_000;
const DUPLICATE_VOTER = 126;
const VOTER_NOT_FOUND = 127;

async function leaderView(cluster: Cluster) {
  const { errorCode, errorMessage, quorum } = await describeQuorum(cluster);
  if (errorCode !== 0) throw new TransientError(explainCode(errorCode, errorMessage));
  if (!quorum || quorum.leaderId < 0) throw new TransientError("the metadata quorum has no leader");
  return quorum;
}

/** What no wait mends: the right is missing, the release of a node is too old, or the request is none. */
const FINAL = ["CLUSTER_AUTHORIZATION_FAILED", "UNSUPPORTED_VERSION", "INVALID_REQUEST", "INCONSISTENT_CLUSTER_ID"];

/** @param done code that says that it was so before: the answer of an earlier try may have been lost */
function accept(what: string, { errorCode, errorMessage }: VoterResponse, done: number): void {
  if (errorCode === 0 || errorCode === done) return;
  const refusal = `${what}: ${explainCode(errorCode, errorMessage)}`;
  throw FINAL.includes(protocolErrorsCodesById[errorCode] ?? "") ? new Error(refusal) : new TransientError(refusal);
}

/** Longer than a sidecar needs between taking out its own lost voter and putting another in its place. */
const REPLACEMENT = 12_000;

export interface Leaving {
  /** Node ids of those that stay. */
  readonly stay: readonly number[];
  /** Take out those alone that have stopped; default all. */
  readonly stopped?: boolean;
  /** Take out those alone of the same set of pods as those that stay: others vote until these do. Default false. */
  readonly sameSet?: boolean;
}

const isDedicated = (id: number): boolean => id >= CONTROLLER_ID_BASE;

/**
 * Takes out voters: those that have stopped first, as they count until then, and the leader last. To be done while the others run.
 * @returns node ids of those that were taken out
 */
export async function removeVoters(
  cluster: Cluster,
  { stay, stopped = false, sameSet = false }: Leaving,
  retry: RetryOptions,
): Promise<number[]> {
  const removed: number[] = [];
  const removeNext = async (): Promise<boolean> => {
    const { currentVoters: voters, leaderId } = await leaderView(cluster);
    const late = lateVoters(voters, CAUGHT_UP);
    const urgency = (id: number): number => (late.includes(id) ? 0 : id === leaderId ? 2 : 1);
    const [next] = voters
      .filter(
        ({ replicaId: id }) =>
          !stay.includes(id) &&
          (!stopped || late.includes(id)) &&
          (!sameSet || isDedicated(id) === isDedicated(stay[0] ?? 0)),
      )
      .toSorted((a, b) => urgency(a.replicaId) - urgency(b.replicaId));
    if (!next) return false;
    const id = next.replicaId;
    // The new set counts at once, and has to agree on itself.
    const rest = voters.filter((one) => one !== next);
    const up = rest.filter(({ replicaId }) => !late.includes(replicaId)).length;
    if (rest.length === 0 || up < majority(rest.length))
      throw new TransientError(`without controller ${id} ${up} of ${rest.length} voters would be left that keep up`);
    const answer = await cluster.call("any", "RemoveRaftVoter", { id, directory: next.replicaDirectoryId });
    accept(`controller ${id} leaves`, answer, VOTER_NOT_FOUND);
    removed.push(id);
    return true;
  };
  const removeAll = () =>
    retryUntil("voters that leave", retry, async () => {
      while (await removeNext());
    });
  await removeAll();
  if (stopped || !(await mayComeBack(cluster, stay))) return removed;
  await sleep(REPLACEMENT);
  await removeAll();
  return removed;
}

/** Whether a controller that is to go runs, and may just be about to replace what it has lost. */
async function mayComeBack(cluster: Cluster, stay: readonly number[]): Promise<boolean> {
  const { quorum } = await describeQuorum(cluster);
  return (quorum?.observers ?? []).some(
    ({ replicaId: id }) => isDedicated(id) === isDedicated(stay[0] ?? 0) && !stay.includes(id),
  );
}

/**
 * Makes voters of all that are to vote and don't, once each of them has the whole log: of two voters both must run.
 * @returns their node ids
 */
export async function addVoters(cluster: Cluster, wanted: WantedVoters, retry: RetryOptions): Promise<number[]> {
  const added: number[] = [];
  await retryUntil("new voters", retry, async () => {
    const { currentVoters, observers } = await leaderView(cluster);
    const missing = [...wanted].filter(([id]) => !currentVoters.some(({ replicaId }) => replicaId === id));
    const replicas = missing.map(([id, endpoints]) => {
      // One that has lost its volume is there twice for a while.
      const [newest] = observers
        .filter(({ replicaId }) => replicaId === id)
        .toSorted((a, b) => Number(b.lastFetchTimestamp - a.lastFetchTimestamp));
      if (!newest) throw new TransientError(`controller ${id} has not asked for the metadata log yet`);
      if (lateVoters([...currentVoters, newest], CAUGHT_UP).includes(id))
        throw new TransientError(`controller ${id} has not copied the metadata log yet`);
      return { id, directory: newest.replicaDirectoryId, endpoints };
    });
    for (const { id, directory, endpoints } of replicas) {
      const answer = await cluster.call("any", "AddRaftVoter", { id, directory }, endpoints, CHANGE_TIMEOUT);
      accept(`controller ${id} joins`, answer, DUPLICATE_VOTER);
      added.push(id);
    }
  });
  return added;
}
