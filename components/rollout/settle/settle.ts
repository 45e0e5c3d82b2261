/**
 * The role `settle`, after brokers have changed: waits until every replica is in sync, spreads partitions onto brokers that
 * have joined, brings leaders back to where they belong, and forgets brokers that are gone.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { addVoters, removeVoters, type WantedVoters } from "../../../kafka/client/voters.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { cordonedBrokers, cordonNote, uncordon } from "../reassign/cordon.ts";
import { drain, executeMoves, spread } from "../reassign/reassign.ts";
import { type ClusterState, observeCluster, partitionName } from "../reassign/state.ts";
import { electPreferred } from "./leaders.ts";
import { prepareQuorum } from "./prepareQuorum.ts";
import { unregister } from "./unregister.ts";

export interface SettleOptions {
  /** Brokers have ids from 0 up to this number, less one. */
  readonly replicas: number;
  /** Whether partitions move onto brokers that have joined. */
  readonly spread: boolean;
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** The share of each volume that moves must leave free; default 0.1. */
  readonly keepFree?: number | undefined;
  /** The lowest id of the brokers that the deployment adds, or keeps after an interrupted scale-down; default none. */
  readonly joinedFrom?: number | undefined;
  readonly deadline: number;
  /** Whether the metadata log is to know its voters; default false. */
  readonly prepareQuorum?: boolean;
  /** Voters that there are to be, where others can join them. */
  readonly voters?: WantedVoters | undefined;
}

/** The document of `--json`. */
export interface SettleReport {
  readonly outcome: "settled";
  /** Partitions that were moved away from brokers that are gone. */
  readonly rescued: number;
  /** Partitions that were moved onto brokers that have joined. */
  readonly spread: number;
  /** Partitions whose leader went back. */
  readonly elected: number;
  /** Brokers that the quorum has forgotten. */
  readonly unregistered: readonly number[];
  /** Nodes that vote from now on; absent where none joined. */
  readonly voters?: readonly number[];
}

export async function settle(cluster: Cluster, options: SettleOptions, out: Output): Promise<ExitCode> {
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  const moving = { retry, throttle: options.throttle, keepFree: options.keepFree };
  const { replicas, joinedFrom } = options;

  await everyBroker(cluster, replicas, retry);
  const voters = options.voters ? await addVoters(cluster, options.voters, retry) : [];
  // Brokers that dedicated controllers have taken over from.
  const left = options.voters ? await removeVoters(cluster, { stay: [...options.voters.keys()] }, retry) : [];
  await executeMoves(cluster, [], moving);
  // One that was about to go and stays after all, or that has the id of one that went.
  const cordoned = await retryUntil("brokers that stay", retry, async () => {
    const stay = (await observeCluster(cluster)).brokers.filter(({ id }) => id < replicas);
    await uncordon(cluster, stay, { joinedFrom, say: out.line });
    return cordonedBrokers(cluster, stay);
  });
  for (const id of cordoned) out.line(cordonNote(id));
  // A topic that was made between the preflight and the scale-down may have put replicas on a broker that is gone.
  const rescued = await drain(cluster, replicas, moving);
  await inSync(cluster, retry);
  const state = await observeCluster(cluster);
  const joined = newcomers({ ...state, brokers: state.brokers.filter(({ id }) => !cordoned.includes(id)) });
  let moved = 0;
  if (joined.length > 0 && !options.spread)
    out.line(`${brokers(joined)} hold few replicas; kafka.rebalance.onScaleUp says to leave it so`);
  if (joined.length > 0 && options.spread) {
    out.progress(`spreading onto ${brokers(joined)}`);
    moved = await spread(cluster, replicas, joined, moving);
    await inSync(cluster, retry);
  }
  const elected = await electPreferred(cluster, retry);
  const unregistered = await unregister(cluster, replicas, retry);

  if (left.length > 0) out.line(`nodes ${left.join(", ")} vote no more`);
  const isPrepared = options.prepareQuorum === true && (await prepareQuorum(cluster, retry));

  const done = [
    ...(isPrepared ? ["the metadata log knows its voters"] : []),
    ...(voters.length > 0
      ? [`${voters.length === 1 ? "controller" : "controllers"} ${voters.join(", ")} vote from now on`]
      : []),
    ...(rescued > 0 ? [`${count(rescued, "partition")} moved away from brokers that are gone`] : []),
    ...(moved > 0 ? [`${count(moved, "partition")} moved onto ${brokers(joined)}`] : []),
    ...(elected > 0 ? [`${count(elected, "partition")} led by their preferred leader again`] : []),
    ...(unregistered.length > 0 ? [`${brokers(unregistered)} unregistered`] : []),
  ];
  out.line(`settled: ${count(replicas, "broker")}, every replica in sync${done.map((one) => `; ${one}`).join("")}`);
  out.document({
    outcome: "settled",
    rescued,
    spread: moved,
    elected,
    unregistered,
    ...(voters.length > 0 ? { voters } : {}),
  } satisfies SettleReport);
  return EXIT.ok;
}

const brokers = (ids: readonly number[]) => `${ids.length === 1 ? "broker" : "brokers"} ${ids.join(", ")}`;

async function everyBroker(cluster: Cluster, replicas: number, retry: RetryOptions): Promise<void> {
  await retryUntil(count(replicas, "broker"), retry, async () => {
    const up = (await cluster.call("any", "Metadata", [], false, false)).brokers.filter(
      ({ nodeId }) => nodeId < replicas,
    );
    if (up.length < replicas) throw new TransientError(`${up.length}/${replicas} brokers are up`);
  });
}

async function inSync(cluster: Cluster, retry: RetryOptions): Promise<void> {
  await retryUntil("replicas in sync", retry, async () => {
    const { partitions } = await observeCluster(cluster);
    const behind = partitions.filter(({ replicas, isr, moving }) => !moving && isr.length < replicas.length);
    const names = behind.map(({ topic, partition }) => partitionName(topic, partition));
    if (behind.length > 0)
      throw new TransientError(`${count(behind.length, "partition")} under-replicated: ${some(names)}`);
  });
}

/** Brokers that hold less than half of what a broker holds on average. */
export function newcomers(state: ClusterState): number[] {
  const load = new Map(state.brokers.map(({ id }) => [id, 0]));
  for (const id of state.partitions.flatMap(({ target }) => target))
    if (load.has(id)) load.set(id, (load.get(id) ?? 0) + 1);
  const mean = [...load.values()].reduce((sum, one) => sum + one, 0) / Math.max(1, load.size);
  return [...load].filter(([, held]) => held < mean / 2).map(([id]) => id);
}
