/**
 * The steps that a switchover and a failback share. A later run sees which are done: stopped writers by their DENY ACLs, the copy by its
 * records, groups by their offsets.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { explain } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { type Ends, untilCopied } from "./arrival.ts";
import {
  type AclBinding,
  aclsToRemove,
  createAcls,
  deleteAcls,
  denyAcls,
  isDenied,
  type Resource,
  readAcls,
  untilDenied,
} from "./deny.ts";
import { commitTranslated, drained, groupsOf, translated } from "./groups.ts";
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
  readonly keep?: (ended: Changed["copyEnds"]) => Promise<void>;
  /** Longest time, in milliseconds, that writers wait; then they go on where they were. */
  readonly limit: number;
}

/** What a broker was about to append still comes; without ACLs only time tells that writers have stopped. */
const QUIET_MS = { denied: 1_000, open: 10_000 } as const;
/** Clients commit every five seconds by themselves. */
const DRAIN_MS = 10_000;
const COMMITS_MS = 1_000;

export const resources = (resource: Resource["resource"], names: readonly string[]): Resource[] =>
  names.map((name) => ({ resource, name }));

/** What stands against a change, found before anything is touched. */
export async function obstacles(change: ChangeOver): Promise<string[]> {
  const { own } = await groupsOf(change, change.isCopiedGroup);
  const { busy } = await groupsOf({ ...change, from: change.to }, change.isCopiedGroup);
  const acls = (await readAcls(change.from, change.retry())) ?? [];
  // A DENY ACL tells that a group has moved already.
  const isMoved = (name: string) => isDenied(acls, { resource: "group", name });
  const consuming = own.map(({ name }) => name).filter((name) => busy.has(name) && !isMoved(name));
  if (consuming.length === 0) return [];
  return [
    `${change.names.to} has members in ${some(consuming)}: stop these consumers there, as a group's offsets can't be set meanwhile`,
  ];
}

export interface Changed {
  readonly copyEnds: ReadonlyMap<string, Shared>;
  readonly ms: number;
}

/** @returns undefined where writers were allowed again, as the copy did not catch up in time */
export async function changeOver(change: ChangeOver, out: Output): Promise<Changed | undefined> {
  const { from, to, topics, retry, names, copiers } = change;
  const acls = await readAcls(from, retry());
  const closed = resources("topic", topics);
  const began = Date.now();
  const since = () => `${((Date.now() - began) / 1000).toFixed(1)} s`;

  let copyEnds: ReadonlyMap<string, Shared>;
  try {
    if (acls === undefined)
      out.line(
        `${names.from} has no authorizer: stop the producers; they count as stopped when no topic grows for 10 s`,
      );
    else {
      const fresh = closed.flatMap((topic) => denyAcls(acls, topic, copiers.from));
      await createAcls(from, fresh, retry());
      await untilDenied(from, closed, retry());
      out.line(`${names.from} takes no more records of ${count(topics.length, "topic")}`);
    }
    copyEnds = await untilCopied(change, acls ? QUIET_MS.denied : QUIET_MS.open, began + change.limit);
    await change.keep?.(copyEnds);
    await removeDenyAcls(to, closed, copiers.to, change);
  } catch (error) {
    await removeDenyAcls(from, closed, copiers.from, change).catch((second: unknown) => {
      throw new Error(
        `${explain(error)}. Writers are still denied at ${names.from}, as the DENY ACLs could not be removed: ${explain(second)}. Run the same command again`,
      );
    });
    out.error(`failed: ${explain(error)}. Writers may go on at ${names.from}, ${since()} after they were stopped`);
    return undefined;
  }
  const ms = Date.now() - began;
  out.line(
    `0 records lost: the last record of ${count(copyEnds.size, "partition")} is at ${names.to}. Writers may go on there, ${since()} after they were stopped`,
  );
  await moveGroups(change, acls, copyEnds, out);
  return { copyEnds, ms };
}

/** @returns how many of the resources had DENY ACLs of an earlier run */
export async function removeDenyAcls(
  cluster: Ends["from"],
  what: readonly Resource[],
  copier: string,
  { retry }: Pick<Ends, "retry">,
): Promise<number> {
  const acls = (await readAcls(cluster, retry())) ?? [];
  const own = what.filter((one) => isDenied(acls, one));
  await deleteAcls(
    cluster,
    own.flatMap((one) => aclsToRemove(acls, one, copier)),
    retry(),
  );
  return own.length;
}

async function moveGroups(
  change: ChangeOver,
  acls: readonly AclBinding[] | undefined,
  copyEnds: Changed["copyEnds"],
  out: Output,
): Promise<void> {
  const { from, to, topics, retry, names, copiers, isCopiedGroup } = change;
  await drained(change, isCopiedGroup, Date.now() + DRAIN_MS);
  const now = acls === undefined ? undefined : await readAcls(from, retry());
  const isMoved = (topic: string) => topics.includes(topic) || isDenied(now ?? [], { resource: "topic", name: topic });
  const before = await groupsOf(change, isCopiedGroup);
  // One that reads other topics, too, goes on with them where it is.
  const readsMovedOnly = (name: string) =>
    Object.keys(before.all.find((one) => one.name === name)?.offsets ?? {}).every(isMoved);
  const leaving = resources("group", before.own.map(({ name }) => name).filter(readsMovedOnly));
  const fresh = now === undefined ? [] : leaving.filter((group) => !isDenied(now, group));
  await createAcls(
    from,
    fresh.flatMap((group) => denyAcls(now ?? [], group, copiers.from)),
    retry(),
  );
  // Commits that were under way still count.
  if (fresh.some(({ name }) => before.busy.has(name))) await sleep(COMMITS_MS);
  const { own } = await groupsOf(change, isCopiedGroup);
  const [there] = await Promise.all([translated(own, change, copyEnds), change.leave?.(own.map(({ name }) => name))]);
  await removeDenyAcls(
    to,
    resources(
      "group",
      own.map(({ name }) => name),
    ),
    copiers.to,
    change,
  );
  const problems = await commitTranslated(there, change, (group) =>
    fresh.some(({ name }) => name === group) ? copyEnds : undefined,
  );
  for (const problem of problems) out.error(`x ${problem}`);
  if (problems.length > 0) throw new Error("not all groups have their offsets; run it again");
  const staying = own.filter(({ name }) => !readsMovedOnly(name)).map(({ name }) => name);
  out.line(`${count(own.length, "consumer group")} may go on at ${names.to}, each at its next record`);
  if (staying.length > 0)
    out.line(`${some(staying)} also ${staying.length === 1 ? "reads" : "read"} topics that stay at ${names.from}`);
}
