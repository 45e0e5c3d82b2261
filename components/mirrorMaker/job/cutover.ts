/** The cutover steps that a switchover and a failback share. */
import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { type MirrorClusterPair, waitUntilFullyMirrored } from "./catchUp.ts";
import {
  blockClients,
  cutoverAclsToRemove,
  type DenyAclTarget,
  deleteAclBindings,
  hasCutoverDenyAcl,
  readAllAclBindings,
} from "./denyAcls.ts";
import {
  commitTranslatedOffsets,
  readMirroredGroups,
  translateGroupOffsets,
  waitForConsumersToDrain,
} from "./groups.ts";
import { topicOfPartition } from "./partition.ts";
import type { MirrorProgress } from "./recordSearch.ts";

export interface CutoverPlan extends MirrorClusterPair {
  /** The aliases of the two clusters. */
  readonly names: { readonly from: string; readonly to: string };
  /** The principals that MirrorMaker authenticates as on each cluster. */
  readonly copiers: { readonly from: string; readonly to: string };
  readonly isCopiedGroup: (group: string) => boolean;
  /** The topics that have moved earlier, with their groups. */
  readonly moved?: readonly string[];
  /** Whether a group may already be consuming on the target, so that its offsets may only advance. By default, all may. */
  readonly mayHaveMoved?: (group: string) => boolean;
  /**
   * Stops MirrorMaker from syncing the offsets of these groups. It is called before their offsets are set on the
   * target.
   */
  readonly leave?: (groups: readonly string[]) => Promise<void>;
  /** Stores the cutover points. It is called before any client can write past them. */
  readonly keep?: (ended: CutoverResult["copyEnds"]) => Promise<void>;
  /** The longest time that producers are blocked, in milliseconds. After that, they may write to the source again. */
  readonly limit: number;
}

/**
 * With ACLs, a short wait covers appends that were in flight. Without ACLs, only a longer silence shows that producers
 * have stopped.
 */
const QUIET_MS = { denied: 1_000, open: 10_000 } as const;
/** This allows for clients that auto-commit every five seconds. */
const DRAIN_MS = 10_000;
const COMMITS_MS = 1_000;

export const toDenyAclTargets = (resource: DenyAclTarget["resource"], names: readonly string[]): DenyAclTarget[] =>
  names.map((name) => ({ resource, name }));

/** Returns the topics whose producers have not moved yet. */
function listClosingTopics({ topics, ended }: CutoverPlan): string[] {
  const resumed = new Set([...(ended?.keys() ?? [])].map(topicOfPartition));
  return topics.filter((topic) => !resumed.has(topic));
}

/** Returns the reasons why a cutover cannot start. It changes nothing. */
export async function findCutoverBlockers(plan: CutoverPlan): Promise<string[]> {
  const { own } = await readMirroredGroups({ ...plan, topics: listClosingTopics(plan) }, plan.isCopiedGroup);
  const { busy } = await readMirroredGroups({ ...plan, from: plan.to }, plan.isCopiedGroup);
  const consuming = own.map(({ name }) => name).filter((name) => busy.has(name));
  if (consuming.length === 0) return [];
  return [
    `${plan.names.to} has members in ${summarizeList(consuming)}. Stop these consumers, because the offsets of an active group cannot be set`,
  ];
}

export interface CutoverResult {
  readonly copyEnds: ReadonlyMap<string, MirrorProgress>;
  readonly ms: number;
  /** Whether something deleted the DENY ACLs during the cutover. */
  readonly wasBlockDeleted?: boolean;
}

/**
 * Blocks producers on the source, waits for replication to catch up, and moves the consumer groups to the target.
 * @returns undefined if replication did not catch up in time and producers were unblocked again
 */
export async function runCutover(plan: CutoverPlan, out: Reporter): Promise<CutoverResult | undefined> {
  const { from, to, retry, names, copiers } = plan;
  const closing = listClosingTopics(plan);
  const closed = toDenyAclTargets("topic", closing);
  const began = Date.now();
  const elapsed = () => `${((Date.now() - began) / 1000).toFixed(1)} s`;

  let attempts = 0;
  let deletions = 0;
  /** Creates the block or restores it, and returns the silence that shows that the producers have stopped. */
  const block = async (): Promise<number> => {
    const result = await blockClients(from, closed, copiers.from, retry());
    if (attempts === 0)
      out.line(
        result
          ? `${names.from} rejects writes to ${pluralize(closing.length, "topic")}`
          : `${names.from} has no authorizer, so stop the producers yourself. They count as stopped when no topic grows for 10 s`,
      );
    if (result && (!result.isApplied || (attempts > 0 && result.created.length > 0))) deletions += 1;
    attempts += 1;
    return result?.isApplied ? QUIET_MS.denied : QUIET_MS.open;
  };

  let points: CutoverResult["copyEnds"] = new Map();
  try {
    if (closing.length > 0) {
      points = await waitUntilFullyMirrored({ ...plan, topics: closing }, block, began + plan.limit);
      await block();
      await removeDenyAcls(to, closed, copiers.to, plan);
    }
  } catch (error) {
    await removeDenyAcls(from, closed, copiers.from, plan).catch((cleanupError: unknown) => {
      throw new Error(
        `${describeError(error)}. Producers are still denied at ${names.from}, because the DENY ACLs could not be removed: ${describeError(cleanupError)}. Run the same command again`,
      );
    });
    if (deletions > 0)
      out.error(
        `x something deletes the DENY ACLs at ${names.from}. Stop the tool that manages the ACLs of User:*, or stop the producers before you try again`,
      );
    out.error(
      `failed: ${describeError(error)}. Producers can continue at ${names.from}, ${elapsed()} after they were stopped`,
    );
    return undefined;
  }
  // The block must stay if this fails, because the points may have been saved nevertheless.
  await plan.keep?.(points).catch((error: unknown) => {
    throw new Error(`${describeError(error)}. Producers are still denied at ${names.from}. Run the same command again`);
  });
  const copyEnds = new Map([...(plan.ended ?? []), ...points]);
  const ms = Date.now() - began;
  out.line(
    `0 records lost: the last record of ${pluralize(copyEnds.size, "partition")} is at ${names.to}. Producers can continue there, ${elapsed()} after they were stopped`,
  );
  await moveGroups(plan, copyEnds, out);
  return { copyEnds, ms, wasBlockDeleted: deletions > 0 };
}

/**
 * Removes the DENY ACLs that this tool added to the resources.
 * @returns the number of resources that had such ACLs
 */
export async function removeDenyAcls(
  cluster: MirrorClusterPair["from"],
  targets: readonly DenyAclTarget[],
  principal: string,
  { retry }: Pick<MirrorClusterPair, "retry">,
): Promise<number> {
  const acls = (await readAllAclBindings(cluster, retry())) ?? [];
  const denied = targets.filter((target) => hasCutoverDenyAcl(acls, target));
  await deleteAclBindings(
    cluster,
    denied.flatMap((target) => cutoverAclsToRemove(acls, target, principal)),
    retry(),
  );
  return denied.length;
}

async function moveGroups(plan: CutoverPlan, copyEnds: CutoverResult["copyEnds"], out: Reporter): Promise<void> {
  const { from, to, topics, retry, names, copiers, isCopiedGroup } = plan;
  await waitForConsumersToDrain(plan, isCopiedGroup, Date.now() + DRAIN_MS);
  const moved = new Set([...topics, ...(plan.moved ?? [])]);
  const before = await readMirroredGroups(plan, isCopiedGroup);
  // A group that also reads topics that are not moving must keep consuming those on the source.
  const readsMovedOnly = (name: string) =>
    Object.keys(before.all.find((group) => group.name === name)?.offsets ?? {}).every((topic) => moved.has(topic));
  const leaving = toDenyAclTargets("group", before.own.map(({ name }) => name).filter(readsMovedOnly));
  const { created = [] } = (await blockClients(from, leaving, copiers.from, retry())) ?? {};
  // Wait for offset commits that were already in flight.
  if (created.some(({ name }) => before.busy.has(name))) await sleep(COMMITS_MS);
  const { own } = await readMirroredGroups(plan, isCopiedGroup);
  const [translatedGroups] = await Promise.all([
    translateGroupOffsets(own, plan, copyEnds),
    plan.leave?.(own.map(({ name }) => name)),
  ]);
  await removeDenyAcls(
    to,
    toDenyAclTargets(
      "group",
      own.map(({ name }) => name),
    ),
    copiers.to,
    plan,
  );
  // An interrupted run may have set some offsets, and their groups may have continued on the target since.
  const { busy } = await readMirroredGroups({ ...plan, from: to }, isCopiedGroup);
  // The offsets of any other group are replaced even if they are past the cutover point. MirrorMaker may have set them
  // to the copy of a late record, which would skip the records that clients have written before it.
  const problems = await commitTranslatedOffsets(translatedGroups, plan, (group) =>
    busy.has(group) || (plan.mayHaveMoved?.(group) ?? true) ? undefined : new Map(),
  );
  for (const problem of problems) out.error(`x ${problem}`);
  if (problems.length > 0)
    throw new Error(
      `the offsets of some groups were not set. Stop their consumers at ${names.to}, and run the same command again`,
    );
  const staying = own.filter(({ name }) => !readsMovedOnly(name)).map(({ name }) => name);
  out.line(`${pluralize(own.length, "consumer group")} can continue at ${names.to}, each at its next record`);
  if (staying.length > 0)
    out.line(
      `${summarizeList(staying)} also ${staying.length === 1 ? "reads" : "read"} topics that stay at ${names.from}`,
    );
}
