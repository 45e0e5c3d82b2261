/**
 * Tracks which moves of a plan can start and which have finished. It sends no requests, and the caller passes in each
 * new cluster state.
 */

import { type ClusterState, formatTopicPartition, type PartitionState } from "../../../kafka/admin/clusterState.ts";
import {
  addedReplicaIds,
  type BrokerLocation,
  type PartitionMove,
  type PartitionPlacement,
} from "../../../kafka/admin/placement.ts";

/** With few concurrent copies per broker, each copy finishes quickly and a pause takes effect quickly. */
const MAX_COPIES_PER_BROKER = 4;
/** How far a broker's metadata may lag behind the controller. */
const LAG_MS = 15_000;

interface Entry {
  /** The remaining steps of a partition's move, in order. */
  readonly steps: PartitionMove[];
  isBegun: boolean;
  /** The time at which the partition was last seen in the expected state. */
  expectedAt: number;
}

const partitionKey = ({ topic, partition }: PartitionPlacement) => formatTopicPartition(topic, partition);
const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));

/**
 * Splits a move into steps of one replica each, so that a leader never feeds several new followers of a partition. A
 * rebalance may stop after any step, so each step is chosen to keep the most racks.
 */
export function splitMoveIntoSteps(move: PartitionMove, brokers: readonly BrokerLocation[]): PartitionMove[] {
  const [coming, leaving] = [addedReplicaIds(move), without(move.from, move.replicas)];
  if (coming.length < 2) return [move];
  const racks = (ids: readonly number[]) =>
    new Set(ids.map((id) => brokers.find((broker) => broker.id === id)?.rack ?? id));
  const [replicas = move.replicas] = leaving
    .flatMap((from) => coming.map((to) => move.from.map((id) => (id === from ? to : id))))
    .sort((a, b) => racks(b).size - racks(a).size);
  const bytes = move.bytes / coming.length;
  return [
    { ...move, replicas, bytes },
    ...splitMoveIntoSteps({ ...move, from: replicas, bytes: move.bytes - bytes }, brokers),
  ];
}

export class PartitionMoveQueue {
  readonly #pending: Map<string, Entry>;
  /** Partitions that somebody else has reassigned or deleted since the plan was made. */
  readonly skipped: string[] = [];
  moved = 0;
  copied = 0;
  /** The finished steps that have added a replica, as opposed to only changing the leader. */
  finishedCopies = 0;

  constructor(moves: readonly PartitionMove[], brokers: readonly BrokerLocation[], now: number) {
    this.#pending = new Map(
      moves.map((move) => [
        partitionKey(move),
        { steps: splitMoveIntoSteps(move, brokers), isBegun: false, expectedAt: now },
      ]),
    );
  }

  /**
   * Returns the partitions that have not reached their planned placement, and the partitions that somebody else is
   * moving.
   */
  open({ partitions }: ClusterState): PartitionPlacement[] {
    return partitions.filter((state) => state.moving || this.#pending.has(partitionKey(state)));
  }

  get running(): PartitionMove[] {
    return [...this.#pending.values()].flatMap(({ steps, isBegun }) => (isBegun ? steps.slice(0, 1) : []));
  }

  /** The ids of the brokers that the next step of any move copies to, in ascending order. */
  get receivers(): number[] {
    const ids = [...this.#pending.values()].flatMap(({ steps }) => steps.slice(0, 1).flatMap(addedReplicaIds));
    return [...new Set(ids)].sort((a, b) => a - b);
  }

  /**
   * Returns the running copies that are safe to cancel. A copy whose new replica is already in sync is left out,
   * because cancelling removes that replica from the ISR even if it is the last member. A partition that somebody else
   * has given another target is left out too.
   */
  cancellable({ partitions }: ClusterState): PartitionMove[] {
    const found = new Map(partitions.map((state) => [partitionKey(state), state]));
    return this.running.filter((step) => {
      const partition = found.get(partitionKey(step));
      return partition?.target.join() === step.replicas.join() && without(partition.isr, step.from).length === 0;
    });
  }

  update({ partitions }: ClusterState, now: number): void {
    const found = new Map(partitions.map((state) => [partitionKey(state), state]));
    for (const [name, entry] of this.#pending) {
      if (this.#advance(entry, found.get(name), now) && entry.steps.length > 0) continue;
      this.#pending.delete(name);
      if (entry.steps.length > 0) this.skipped.push(name);
      else this.moved += 1;
    }
  }

  /** @returns false if the partition has differed from the plan for longer than metadata lag can explain */
  #advance(entry: Entry, partition: PartitionState | undefined, now: number): boolean {
    const [step] = entry.steps;
    if (!partition || !step) return false;
    // A request that failed may still have taken effect.
    entry.isBegun ||= partition.target.join() === step.replicas.join();
    const expected = entry.isBegun ? step.replicas : step.from;
    if (partition.target.join() !== expected.join()) return now - entry.expectedAt < LAG_MS;
    entry.expectedAt = now;
    if (entry.isBegun && !partition.moving) {
      entry.isBegun = false;
      entry.steps.shift();
      this.copied += step.bytes;
      if (addedReplicaIds(step).length > 0) this.finishedCopies += 1;
    }
    return true;
  }

  /**
   * Returns the steps that can start now.
   * @param room the bytes that each broker can still receive, not counting running copies
   * @param fitsThrottle returns whether these copies can catch up if they run at the same time
   */
  next(
    { partitions }: ClusterState,
    room: ReadonlyMap<number, number>,
    fitsThrottle: (copies: readonly PartitionMove[]) => boolean = () => true,
  ): PartitionMove[] {
    const found = new Map(partitions.map((state) => [partitionKey(state), state]));
    const [busy, remainingRoom] = [new Map<number, number>(), new Map(room)];
    const involved = (step: PartitionMove) => [...addedReplicaIds(step), found.get(partitionKey(step))?.leader ?? -1];
    const together: PartitionMove[] = [];
    const reserve = (step: PartitionMove) => {
      together.push(step);
      for (const id of involved(step)) busy.set(id, (busy.get(id) ?? 0) + 1);
      for (const id of addedReplicaIds(step)) remainingRoom.set(id, (remainingRoom.get(id) ?? 0) - step.bytes);
    };
    const copiesData = (step: PartitionMove) => addedReplicaIds(step).length > 0;
    for (const step of this.running.filter(copiesData)) reserve(step);
    const chosen: PartitionMove[] = [];
    for (const [name, { steps, isBegun }] of this.#pending) {
      const [step, partition] = [steps[0], found.get(name)];
      if (!step || isBegun || partition?.moving !== false) continue;
      if (partition.replicas.join() !== step.from.join()) continue;
      if (copiesData(step)) {
        const fits = addedReplicaIds(step).every((id) => (remainingRoom.get(id) ?? 0) >= step.bytes);
        if (!fits || involved(step).some((id) => (busy.get(id) ?? 0) >= MAX_COPIES_PER_BROKER)) continue;
        if (!fitsThrottle([...together, step])) continue;
        reserve(step);
      }
      chosen.push(step);
    }
    return chosen;
  }

  begun(steps: readonly PartitionMove[], now: number): void {
    for (const step of steps) {
      const entry = this.#pending.get(partitionKey(step));
      if (entry) [entry.isBegun, entry.expectedAt] = [true, now];
    }
  }
}
