/** Which moves of a plan may begin now, and which are through: pure bookkeeping, fed with each look at the cluster. */
import { added, type BrokerPlace, type Move, type Placement } from "../../rollout/planner/model.ts";
import { type ClusterState, type PartitionState, partitionName } from "../../rollout/reassign/state.ts";

/** Copies that a broker takes part in at once: with few, each gets there soon and a pause takes effect soon. */
const AT_ONCE = 4;
/** How late a broker's metadata may show what the controller has done. */
const LAG_MS = 15_000;

interface Entry {
  /** What is left of a partition's move, the next first. */
  readonly steps: Move[];
  isBegun: boolean;
  /** When the partition was last seen as expected. */
  expectedAt: number;
}

const nameOf = ({ topic, partition }: Placement) => partitionName(topic, partition);
const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));

/**
 * One replica at a time, so that a leader never feeds several new followers of a partition. A balance may end after any step, so each
 * is the one that keeps the most racks.
 */
export function stepsOf(move: Move, brokers: readonly BrokerPlace[]): Move[] {
  const [coming, leaving] = [added(move), without(move.from, move.replicas)];
  if (coming.length < 2) return [move];
  const racks = (ids: readonly number[]) => new Set(ids.map((id) => brokers.find((one) => one.id === id)?.rack ?? id));
  const [replicas = move.replicas] = leaving
    .flatMap((from) => coming.map((to) => move.from.map((id) => (id === from ? to : id))))
    .sort((a, b) => racks(b).size - racks(a).size);
  const bytes = move.bytes / coming.length;
  return [{ ...move, replicas, bytes }, ...stepsOf({ ...move, from: replicas, bytes: move.bytes - bytes }, brokers)];
}

export class MoveQueue {
  readonly #open: Map<string, Entry>;
  /** Partitions that somebody else has reassigned or deleted since the plan was made. */
  readonly skipped: string[] = [];
  moved = 0;
  copied = 0;

  constructor(moves: readonly Move[], brokers: readonly BrokerPlace[], now: number) {
    this.#open = new Map(
      moves.map((move) => [nameOf(move), { steps: stepsOf(move, brokers), isBegun: false, expectedAt: now }]),
    );
  }

  /** Partitions that are not where the plan wants them yet, and those that somebody else moves. */
  open({ partitions }: ClusterState): Placement[] {
    return partitions.filter((one) => one.moving || this.#open.has(nameOf(one)));
  }

  get running(): Move[] {
    return [...this.#open.values()].flatMap(({ steps, isBegun }) => (isBegun ? steps.slice(0, 1) : []));
  }

  /** Running copies but those whose new replica is in sync already: cancelling takes that out of the ISR, even if it is the last. */
  cancellable({ partitions }: ClusterState): Move[] {
    const isrs = new Map(partitions.map((one) => [nameOf(one), one.isr]));
    return this.running.filter((step) => without(isrs.get(nameOf(step)) ?? [], step.from).length === 0);
  }

  update({ partitions }: ClusterState, now: number): void {
    const found = new Map(partitions.map((one) => [nameOf(one), one]));
    for (const [name, entry] of this.#open) {
      if (this.#advance(entry, found.get(name), now) && entry.steps.length > 0) continue;
      this.#open.delete(name);
      if (entry.steps.length > 0) this.skipped.push(name);
      else this.moved += 1;
    }
  }

  /** @returns false where the partition has not been as the plan expects for longer than a broker's metadata may be late */
  #advance(entry: Entry, partition: PartitionState | undefined, now: number): boolean {
    const [step] = entry.steps;
    if (!partition || !step) return false;
    // A request that failed may have been carried out all the same.
    entry.isBegun ||= partition.target.join() === step.replicas.join();
    const expected = entry.isBegun ? step.replicas : step.from;
    if (partition.target.join() !== expected.join()) return now - entry.expectedAt < LAG_MS;
    entry.expectedAt = now;
    if (entry.isBegun && !partition.moving) {
      entry.isBegun = false;
      entry.steps.shift();
      this.copied += step.bytes;
    }
    return true;
  }

  /**
   * @param room bytes that may still be copied to each broker, were nothing running
   * @param fitsThrottle whether these copies can catch up if they run at the same time
   */
  next(
    { partitions }: ClusterState,
    room: ReadonlyMap<number, number>,
    fitsThrottle: (copies: readonly Move[]) => boolean = () => true,
  ): Move[] {
    const found = new Map(partitions.map((one) => [nameOf(one), one]));
    const [busy, left] = [new Map<number, number>(), new Map(room)];
    const involved = (step: Move) => [...added(step), found.get(nameOf(step))?.leader ?? -1];
    const together: Move[] = [];
    const count = (step: Move) => {
      together.push(step);
      for (const id of involved(step)) busy.set(id, (busy.get(id) ?? 0) + 1);
      for (const id of added(step)) left.set(id, (left.get(id) ?? 0) - step.bytes);
    };
    const copies = (step: Move) => added(step).length > 0;
    for (const step of this.running.filter(copies)) count(step);
    const chosen: Move[] = [];
    for (const [name, { steps, isBegun }] of this.#open) {
      const [step, partition] = [steps[0], found.get(name)];
      if (!step || isBegun || partition?.moving !== false) continue;
      if (partition.replicas.join() !== step.from.join()) continue;
      if (copies(step)) {
        const fits = added(step).every((id) => (left.get(id) ?? 0) >= step.bytes);
        if (!fits || involved(step).some((id) => (busy.get(id) ?? 0) >= AT_ONCE)) continue;
        if (!fitsThrottle([...together, step])) continue;
        count(step);
      }
      chosen.push(step);
    }
    return chosen;
  }

  begun(steps: readonly Move[], now: number): void {
    for (const step of steps) {
      const entry = this.#open.get(nameOf(step));
      if (entry) [entry.isBegun, entry.expectedAt] = [true, now];
    }
  }
}
