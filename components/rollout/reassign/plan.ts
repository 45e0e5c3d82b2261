/**
 * Where replicas should be: pure functions of where they are. Each plan moves as few replicas as it can, never puts two
 * replicas of a partition on one broker, and never leaves a partition in fewer racks than it must. Only `planReplicationFactors` changes
 * a replication factor.
 */
import { type BrokerPlace, compare, Layout, type Move, type Placement } from "./layout.ts";

export type { BrokerPlace, Move, Placement } from "./layout.ts";

export interface BoundedPlan {
  readonly moves: readonly Move[];
  /** Partitions with more replicas than brokers could hold. */
  readonly impossible: readonly Placement[];
}

/** A partition with those of its replicas that have every acknowledged record. */
export interface Held extends Placement {
  readonly isr: readonly number[];
}

/**
 * Moves every replica of brokers that go to one of `brokers`, and no other: to a rack that the partition does not have yet where
 * there is one, else to the broker with the fewest replicas.
 * @param placements where replicas are, or will be once running reassignments are through; the first is the preferred leader
 * @param brokers those that stay and are up; one that is merely down keeps what it has
 * @param goes whether a broker is about to go, or gone
 */
export function planDrain(
  placements: readonly Placement[],
  brokers: readonly BrokerPlace[],
  goes: (id: number) => boolean,
): BoundedPlan {
  const fits = ({ replicas }: Placement) =>
    replicas.filter(goes).length <= brokers.filter(({ id }) => !replicas.includes(id)).length;
  const possible = placements.filter(fits);
  const impossible = placements.filter((placement) => !fits(placement));
  const layout = new Layout(possible, brokers);
  // Partitions with the fewest brokers to choose from come first, so that the others even out what these were forced to.
  const leaving = possible
    .map((placement, index) => ({ index, away: placement.replicas.filter(goes), placement }))
    .filter(({ away }) => away.length > 0)
    .sort((a, b) => b.placement.replicas.length - a.placement.replicas.length || a.index - b.index);
  const moved: { index: number; at: number }[] = [];
  for (const { index, away } of leaving) {
    for (const from of away) {
      const to = layout.best(index, from);
      if (to === undefined) continue;
      layout.move(index, from, to);
      moved.push({ index, at: layout.replicas(index).indexOf(to) });
    }
  }
  evenOut(layout, moved);
  layout.balanceLeaders(leaving.map(({ index }) => index));
  return { moves: layout.changes(), impossible };
}

/**
 * Evens out how many replicas each broker holds: until no broker holds two more than another, unless only a move that
 * takes a partition out of a rack could go on. Each move goes from the fullest to the emptiest broker, of the topic that
 * gains most from it.
 */
export function planSpread(placements: readonly Placement[], brokers: readonly BrokerPlace[]): Move[] {
  const layout = new Layout(placements, brokers);
  let barred = new Set<string>();
  for (let moved = false; ; ) {
    const move = nextMove(layout, barred);
    if (move) layout.move(move.index, move.from, move.to);
    // What racks forbade may have become possible by the moves since.
    else if (moved && barred.size > 0) barred = new Set();
    else break;
    moved = move !== undefined;
  }
  layout.balanceLeaders(layout.changed());
  return layout.changes();
}

/**
 * Gives partitions as many replicas as their topics are to have. One more goes to a rack that the partition does not have yet where
 * there is one, else to the broker with the fewest replicas; nothing that is there moves for it. Of too many the preferred
 * leader stays, and one that is in sync.
 * @param placements as for {@link planDrain}
 * @param brokers those that are up
 * @param factors by topic; others keep what they have
 */
export function planReplicationFactors(
  placements: readonly Held[],
  brokers: readonly BrokerPlace[],
  factors: ReadonlyMap<string, number>,
): BoundedPlan {
  const wanted = ({ topic, replicas }: Placement) => factors.get(topic) ?? replicas.length;
  const fits = (one: Placement) =>
    wanted(one) - one.replicas.length <= brokers.filter(({ id }) => !one.replicas.includes(id)).length;
  const possible = placements.filter(fits);
  const layout = new Layout(possible, brokers);
  // First, so that new replicas see where there is room.
  for (const [index, one] of possible.entries()) {
    for (let left = one.replicas.length - wanted(one); left > 0; left -= 1) {
      const from = dispensable(layout, index, one.isr, wanted(one));
      if (from !== undefined) layout.drop(index, from);
    }
  }
  const added: { index: number; at: number }[] = [];
  for (const [index, one] of possible.entries()) {
    for (let at = one.replicas.length; at < wanted(one); at += 1) {
      const to = layout.best(index);
      if (to === undefined) continue;
      layout.add(index, to);
      added.push({ index, at });
    }
  }
  evenOut(layout, added);
  return { moves: layout.changes(), impossible: placements.filter((one) => !fits(one)) };
}

/**
 * The copy to go: one whose rack has another, then one that lags behind, then that of the fullest broker. Never the only one that
 * is in sync; nor the preferred leader, unless it would be left alone and lags behind.
 */
function dispensable(layout: Layout, index: number, isr: readonly number[], wanted: number): number | undefined {
  const replicas = layout.replicas(index);
  const [preferred] = replicas;
  const inSync = replicas.filter((id) => isr.includes(id));
  const stays = (id: number) =>
    id === preferred
      ? wanted > 1 || inSync.length === 0 || inSync.includes(id)
      : inSync.length === 1 && inSync[0] === id;
  const cost = (id: number) =>
    [layout.racksLost(index, id, undefined), inSync.includes(id) ? 1 : 0, -layout.load(id), -id] as const;
  return replicas.filter((id) => !stays(id)).sort((a, b) => compare(cost(a), cost(b)))[0];
}

/** @param barred pairs of brokers between which racks forbid every move; found ones are added */
function nextMove(layout: Layout, barred: Set<string>): { index: number; from: number; to: number } | undefined {
  const ids = layout.byLoad();
  // The widest gap first; a narrower one only where racks forbid every move over the wider.
  for (const to of ids) {
    for (const from of ids.toReversed()) {
      if (layout.load(from) - layout.load(to) < 2) break;
      const pair = `${from} ${to}`;
      if (barred.has(pair)) continue;
      const index = layout.bestToMove(from, to);
      if (index !== undefined) return { index, from, to };
      barred.add(pair);
    }
  }
  return undefined;
}

/** Puts replicas that move anyway onto emptier brokers, where the first choice has become a fuller one. */
function evenOut(layout: Layout, moved: readonly { index: number; at: number }[]): void {
  for (let changed = true; changed; ) {
    changed = false;
    for (const { index, at } of moved) {
      const from = layout.replicas(index)[at];
      if (from === undefined) continue;
      const to = layout.best(index, from);
      if (to === undefined || layout.load(from) - layout.load(to) < 2 || layout.racksLost(index, from, to) > 0)
        continue;
      layout.move(index, from, to);
      changed = true;
    }
  }
}
