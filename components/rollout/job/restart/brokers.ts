/** The part of a restart that depends on partitions: which brokers stop next, and whether their replicas catch up. */

import { type ClusterState, readClusterState, readPlacement } from "../../../../kafka/admin/clusterState.ts";
import { findTopicsWithFewReplicas } from "../../../../kafka/admin/fewReplicas.ts";
import { describeRestartDowntime } from "../../../../kafka/admin/restartDowntime.ts";
import { removeThrottlesIfIdle } from "../../../../kafka/admin/throttle.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { fillBatch, indexPartitionsByBroker, orderByZone } from "./batch.ts";
import type { Choice } from "./loop.ts";
import type { NodePod } from "./nodePod.ts";
import { ReplicaLagWatch } from "./replicaLag.ts";
import { type ControllerState, findBatchBlockers, findLaggingReplicas, findVoterBlockers } from "./safety.ts";

export interface BatchRequest {
  /** The brokers of one StatefulSet that must restart, in their default order. */
  readonly candidates: readonly { readonly pod: NodePod; readonly id: number }[];
  /** The brokers of all StatefulSets that must restart. */
  readonly pendingIds: readonly number[];
  readonly controllers: ControllerState;
  readonly batchSize: number;
  /** The brokers of that StatefulSet that have restarted and are Ready. */
  readonly restartedIds: readonly number[];
}

/** The log has more room than a plan. */
const LOGGED_TOPICS = 200;

export class BrokerRestart {
  readonly #cluster: KafkaClusterClient;
  readonly #declaredIds: ReadonlySet<number>;
  readonly #say: (line: string) => void;
  readonly #lag = new ReplicaLagWatch();
  #mayHaveThrottles = true;
  #hasListedTopics = false;
  /** Explains the size of the batch that was chosen last. It is printed only if that batch really stops. */
  #remark: string | undefined;

  constructor(cluster: KafkaClusterClient, declaredIds: readonly number[], say: (line: string) => void) {
    this.#cluster = cluster;
    this.#declaredIds = new Set(declaredIds);
    this.#say = say;
  }

  /** A forgotten throttle would keep a restarted broker from catching up. A running reassignment keeps its throttle. */
  async #removeThrottles(state: ClusterState): Promise<void> {
    const isMoving = state.partitions.some(({ moving }) => moving);
    if (this.#mayHaveThrottles) await removeThrottlesIfIdle(this.#cluster, state, this.#say);
    this.#mayHaveThrottles = isMoving;
  }

  /** @param isPrepared whether the preparation has just run */
  async choose(request: BatchRequest, isPrepared = false): Promise<Choice> {
    const { candidates, pendingIds, controllers, batchSize, restartedIds } = request;
    // A controller that hangs must not prevent its own restart.
    const complete = await readClusterState(this.#cluster).catch(() => undefined);
    const state = complete ?? (await readPlacement(this.#cluster));
    const held = indexPartitionsByBroker(state.partitions);
    const racks = new Map(state.brokers.map(({ id, rack }) => [id, rack]));
    const located = candidates.map((candidate) => ({ ...candidate, rack: racks.get(candidate.id) ?? null }));
    const checked = (batchSize > 1 ? orderByZone(located) : located).map((candidate) => ({
      ...candidate,
      blockers: [
        ...findVoterBlockers(candidate.id, controllers),
        ...findLaggingReplicas(candidate.id, held.get(candidate.id) ?? [], this.#declaredIds),
      ],
    }));
    // A broker that receives a reassignment may stop, but does not overtake the brokers that wait for that reassignment.
    const isMoving = (id: number): boolean => held.get(id)?.some(({ moving }) => moving) === true;
    const [first, ...others] = checked.filter(
      ({ id, blockers }, index) => blockers.length === 0 && (index === 0 || !isMoving(id)),
    );
    if (first === undefined) return { waiting: checked[0]?.blockers ?? [] };
    const isVoter = ({ id }: typeof first): boolean => controllers.voters.includes(id);
    // Each StatefulSet has its own template, which one broker must have survived before several brokers get it. A broker
    // without partitions, such as an added one, proves nothing.
    const isTested = restartedIds.some((id) => held.has(id) || candidates.every((other) => !held.has(other.id)));
    const limit = isTested && first.pod.isReady && !isVoter(first) && complete !== undefined ? batchSize : 1;
    const joinable = others.filter((other) => !isVoter(other));
    const batch = fillBatch(first, joinable, held, limit);
    const partitions = new Map(batch.map(({ id }) => [id, held.get(id) ?? []]));
    const waiting = await findBatchBlockers(this.#cluster, state, partitions, this.#declaredIds);
    if (waiting.length > 0) return { waiting };
    // The preparation takes time, so the partitions are checked again before a broker stops.
    if (complete && !isPrepared && (await this.#prepare(complete, pendingIds))) return this.choose(request, true);
    const left = Math.min(limit, checked.filter(({ rack }) => rack === first.rack).length) - batch.length;
    this.#remark =
      left > 0
        ? `The next batch has only ${pluralize(batch.length, "broker")}, because the other brokers of its zone share partitions with it, or have replicas that are out of sync.`
        : undefined;
    return { batch: batch.map(({ pod }) => pod) };
  }

  /**
   * A failure is only reported, because the broker that does not answer may be the one that needs the restart.
   * @returns whether there was anything to do before the next stop
   */
  async #prepare(state: ClusterState, pendingIds: readonly number[]): Promise<boolean> {
    const isMoving = state.partitions.some(({ moving }) => moving);
    const hasWork = !this.#hasListedTopics || (this.#mayHaveThrottles && !isMoving);
    const warn = (task: string) => (error: unknown) => {
      if (error instanceof LeaseLostError) throw error;
      this.#say(`Warning: could not ${task}: ${describeError(error)}`);
    };
    await this.#removeThrottles(state).catch(warn("look for forgotten replication throttles"));
    if (this.#hasListedTopics) return hasWork;
    this.#hasListedTopics = true;
    await findTopicsWithFewReplicas(this.#cluster, state.partitions, pendingIds).then((topics) => {
      for (const line of describeRestartDowntime(topics, LOGGED_TOPICS)) this.#say(`Warning: ${line}`);
    }, warn("list the topics with too few replicas"));
    return hasWork;
  }

  noteStop(): void {
    if (this.#remark !== undefined) this.#say(this.#remark);
    this.#remark = undefined;
  }

  /**
   * A cluster that does not answer makes no progress.
   * @param holdsLease whether the throttles may be removed, which may be what the replicas are waiting for
   */
  async isCatchingUp(holdsLease: boolean): Promise<boolean> {
    try {
      const state = await readClusterState(this.#cluster);
      const hasShrunk = await this.#lag.hasShrunk(this.#cluster, state);
      if (holdsLease) await this.#removeThrottles(state).catch(() => undefined);
      return hasShrunk;
    } catch {
      return false;
    }
  }
}
