/**
 * Clients change over from one cluster to another. Each step is found done by a later run: writers that are kept out by their entries, what
 * was copied by the records themselves, groups by their positions.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { explain } from "../../../kafka/client/retry.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { count } from "../../topics/job/format.ts";
import { type Ends, some, untilWhole } from "./arrival.ts";
import {
  addEntries,
  closing,
  type Entry,
  type Fenced,
  isFenced,
  opening,
  readEntries,
  removeEntries,
  untilClosed,
} from "./deny.ts";
import { drained, groupsOf, place, translated } from "./groups.ts";
import type { Shared } from "./search.ts";

export interface ChangeOver extends Ends {
  /** What the clusters are called. */
  readonly names: { readonly from: string; readonly to: string };
  /** Principals that the copy logs in as. */
  readonly copiers: { readonly from: string; readonly to: string };
  readonly isCopiedGroup: (group: string) => boolean;
  /** Has the copy leave the offsets of groups alone, before they are set at the other cluster. */
  readonly leave?: (groups: readonly string[]) => Promise<void>;
  /** Keeps where copies ended, before anybody writes behind them. */
  readonly keep?: (ended: Changed["whole"]) => Promise<void>;
  /** Longest time, in milliseconds, that writers wait; then they go on where they were. */
  readonly limit: number;
}

/** What a broker was about to append still comes; without entries only time tells that writers have stopped. */
const QUIET_MS = { fenced: 1_000, open: 10_000 } as const;
/** Clients commit every five seconds by themselves. */
const DRAIN_MS = 10_000;
const COMMITS_MS = 1_000;

/** Topics or groups that clients are kept out of. */
export const fences = (resource: Fenced["resource"], names: readonly string[]): Fenced[] =>
  names.map((name) => ({ resource, name }));

/** What stands against a change, found before anything is touched. */
export async function obstacles(change: ChangeOver): Promise<string[]> {
  const { own } = await groupsOf(change, change.isCopiedGroup);
  const { busy } = await groupsOf({ ...change, from: change.to }, change.isCopiedGroup);
  const entries = (await readEntries(change.from, change.retry())) ?? [];
  // A fence tells that a group has changed over already.
  const isMoved = (name: string) => isFenced(entries, { resource: "group", name });
  const consuming = own.map(({ name }) => name).filter((name) => busy.has(name) && !isMoved(name));
  if (consuming.length === 0) return [];
  return [
    `${change.names.to} has members in ${some(consuming)}: stop these consumers there, as a group's offsets can't be set meanwhile`,
  ];
}

export interface Changed {
  readonly whole: ReadonlyMap<string, Shared>;
  readonly ms: number;
}

/** @returns undefined where writers were let in again, as the copy did not become whole in time */
export async function changeOver(change: ChangeOver, out: Output): Promise<Changed | undefined> {
  const { from, to, topics, retry, names, copiers } = change;
  const entries = await readEntries(from, retry());
  const closed = fences("topic", topics);
  const began = Date.now();
  const since = () => `${((Date.now() - began) / 1000).toFixed(1)} s`;

  let whole: ReadonlyMap<string, Shared>;
  try {
    if (entries === undefined)
      out.line(
        `${names.from} has no authorizer: stop the producers; they count as stopped when no topic grows for 10 s`,
      );
    else {
      const fresh = closed.flatMap((topic) => closing(entries, topic, copiers.from));
      await addEntries(from, fresh, retry());
      await untilClosed(from, closed, retry());
      out.line(`${names.from} takes no more records of ${count(topics.length, "topic")}`);
    }
    whole = await untilWhole(change, entries ? QUIET_MS.fenced : QUIET_MS.open, began + change.limit);
    await change.keep?.(whole);
    await letIn(to, closed, copiers.to, change);
  } catch (error) {
    await letIn(from, closed, copiers.from, change).catch((second: unknown) => {
      throw new Error(
        `${explain(error)}. Writers are still kept out of ${names.from}, as that failed too: ${explain(second)}. Run the same command again`,
      );
    });
    out.bad(`failed: ${explain(error)}. Writers may go on at ${names.from}, ${since()} after they were stopped`);
    return undefined;
  }
  const ms = Date.now() - began;
  out.line(
    `0 records lost: the last record of ${count(whole.size, "partition")} is at ${names.to}. Writers may go on there, ${since()} after they were stopped`,
  );
  await moveGroups(change, entries, whole, out);
  return { whole, ms };
}

/** Takes fences away, of an earlier change. */
export async function letIn(
  cluster: Ends["from"],
  what: readonly Fenced[],
  copier: string,
  { retry }: Pick<Ends, "retry">,
): Promise<number> {
  const entries = (await readEntries(cluster, retry())) ?? [];
  const own = what.filter((one) => isFenced(entries, one));
  await removeEntries(
    cluster,
    own.flatMap((one) => opening(entries, one, copier)),
    retry(),
  );
  return own.length;
}

async function moveGroups(
  change: ChangeOver,
  entries: readonly Entry[] | undefined,
  whole: Changed["whole"],
  out: Output,
): Promise<void> {
  const { from, to, topics, retry, names, copiers, isCopiedGroup } = change;
  await drained(change, isCopiedGroup, Date.now() + DRAIN_MS);
  const now = entries === undefined ? undefined : await readEntries(from, retry());
  const isMoved = (topic: string) => topics.includes(topic) || isFenced(now ?? [], { resource: "topic", name: topic });
  const before = await groupsOf(change, isCopiedGroup);
  // One that reads other topics, too, goes on with them where it is.
  const isWhole = (name: string) =>
    Object.keys(before.all.find((one) => one.name === name)?.offsets ?? {}).every(isMoved);
  const leaving = fences("group", before.own.map(({ name }) => name).filter(isWhole));
  const fresh = now === undefined ? [] : leaving.filter((group) => !isFenced(now, group));
  await addEntries(
    from,
    fresh.flatMap((group) => closing(now ?? [], group, copiers.from)),
    retry(),
  );
  // Commits that were under way still count.
  if (fresh.some(({ name }) => before.busy.has(name))) await sleep(COMMITS_MS);
  const { own } = await groupsOf(change, isCopiedGroup);
  const [there] = await Promise.all([translated(own, change, whole), change.leave?.(own.map(({ name }) => name))]);
  await letIn(
    to,
    fences(
      "group",
      own.map(({ name }) => name),
    ),
    copiers.to,
    change,
  );
  const problems = await place(there, change, (group) =>
    fresh.some(({ name }) => name === group) ? whole : undefined,
  );
  for (const problem of problems) out.bad(`x ${problem}`);
  if (problems.length > 0) throw new Error("not all groups have their offsets; run it again");
  const staying = own.filter(({ name }) => !isWhole(name)).map(({ name }) => name);
  out.line(`${count(own.length, "consumer group")} may go on at ${names.to}, each at its next record`);
  if (staying.length > 0)
    out.line(`${some(staying)} also ${staying.length === 1 ? "reads" : "read"} topics that stay at ${names.from}`);
}
