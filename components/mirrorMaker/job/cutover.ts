/**
 * The cutover steps that a switchover and a failback share. A later run can tell which steps are done from the DENY
 * ACLs, the replicated records and the groups' offsets.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { type MirrorClusterPair, waitUntilFullyMirrored } from "./catchUp.ts";
import {
  type AclBinding,
  createAclBindings,
  cutoverAclsToCreate,
  cutoverAclsToRemove,
  type DenyAclTarget,
  deleteAclBindings,
  hasCutoverDenyAcl,
  readAllAclBindings,
  waitForDenyAclsToApply,
} from "./denyAcls.ts";
import {
  commitTranslatedOffsets,
  readMirroredGroups,
  translateGroupOffsets,
  waitForConsumersToDrain,
} from "./groups.ts";
import type { MirrorProgress } from "./recordSearch.ts";

export interface CutoverPlan extends MirrorClusterPair {
  /** The aliases of the two clusters. */
  readonly names: { readonly from: string; readonly to: string };
  /** The principals that MirrorMaker authenticates as on each cluster. */
  readonly copiers: { readonly from: string; readonly to: string };
  readonly isCopiedGroup: (group: string) => boolean;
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

/** Returns the reasons why a cutover cannot start. It changes nothing. */
export async function findCutoverBlockers(plan: CutoverPlan): Promise<string[]> {
  const { own } = await readMirroredGroups(plan, plan.isCopiedGroup);
  const { busy } = await readMirroredGroups({ ...plan, from: plan.to }, plan.isCopiedGroup);
  const acls = (await readAllAclBindings(plan.from, plan.retry())) ?? [];
  // A DENY ACL shows that the group has already moved.
  const isMoved = (name: string) => hasCutoverDenyAcl(acls, { resource: "group", name });
  const consuming = own.map(({ name }) => name).filter((name) => busy.has(name) && !isMoved(name));
  if (consuming.length === 0) return [];
  return [
    `${plan.names.to} has members in ${summarizeList(consuming)}. Stop these consumers, because the offsets of an active group cannot be set`,
  ];
}

export interface CutoverResult {
  readonly copyEnds: ReadonlyMap<string, MirrorProgress>;
  readonly ms: number;
}

/**
 * Blocks producers on the source, waits for replication to catch up, and moves the consumer groups to the target.
 * @returns undefined if replication did not catch up in time and producers were unblocked again
 */
export async function runCutover(plan: CutoverPlan, out: Reporter): Promise<CutoverResult | undefined> {
  const { from, to, topics, retry, names, copiers } = plan;
  const acls = await readAllAclBindings(from, retry());
  const closed = toDenyAclTargets("topic", topics);
  const began = Date.now();
  const elapsed = () => `${((Date.now() - began) / 1000).toFixed(1)} s`;

  let copyEnds: ReadonlyMap<string, MirrorProgress>;
  try {
    if (acls === undefined)
      out.line(
        `${names.from} has no authorizer, so stop the producers yourself. They count as stopped when no topic grows for 10 s`,
      );
    else {
      const newAcls = closed.flatMap((topic) => cutoverAclsToCreate(acls, topic, copiers.from));
      await createAclBindings(from, newAcls, retry());
      await waitForDenyAclsToApply(from, closed, retry());
      out.line(`${names.from} rejects writes to ${pluralize(topics.length, "topic")}`);
    }
    copyEnds = await waitUntilFullyMirrored(plan, acls ? QUIET_MS.denied : QUIET_MS.open, began + plan.limit);
    await plan.keep?.(copyEnds);
    await removeDenyAcls(to, closed, copiers.to, plan);
  } catch (error) {
    await removeDenyAcls(from, closed, copiers.from, plan).catch((cleanupError: unknown) => {
      throw new Error(
        `${describeError(error)}. Producers are still denied at ${names.from}, because the DENY ACLs could not be removed: ${describeError(cleanupError)}. Run the same command again`,
      );
    });
    out.error(
      `failed: ${describeError(error)}. Producers can continue at ${names.from}, ${elapsed()} after they were stopped`,
    );
    return undefined;
  }
  const ms = Date.now() - began;
  out.line(
    `0 records lost: the last record of ${pluralize(copyEnds.size, "partition")} is at ${names.to}. Producers can continue there, ${elapsed()} after they were stopped`,
  );
  await moveGroups(plan, acls, copyEnds, out);
  return { copyEnds, ms };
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

async function moveGroups(
  plan: CutoverPlan,
  acls: readonly AclBinding[] | undefined,
  copyEnds: CutoverResult["copyEnds"],
  out: Reporter,
): Promise<void> {
  const { from, to, topics, retry, names, copiers, isCopiedGroup } = plan;
  await waitForConsumersToDrain(plan, isCopiedGroup, Date.now() + DRAIN_MS);
  const currentAcls = acls === undefined ? undefined : await readAllAclBindings(from, retry());
  const isMoved = (topic: string) =>
    topics.includes(topic) || hasCutoverDenyAcl(currentAcls ?? [], { resource: "topic", name: topic });
  const before = await readMirroredGroups(plan, isCopiedGroup);
  // A group that also reads topics that are not moving must keep consuming those on the source.
  const readsMovedOnly = (name: string) =>
    Object.keys(before.all.find((group) => group.name === name)?.offsets ?? {}).every(isMoved);
  const leaving = toDenyAclTargets("group", before.own.map(({ name }) => name).filter(readsMovedOnly));
  const newlyDenied =
    currentAcls === undefined ? [] : leaving.filter((group) => !hasCutoverDenyAcl(currentAcls, group));
  await createAclBindings(
    from,
    newlyDenied.flatMap((group) => cutoverAclsToCreate(currentAcls ?? [], group, copiers.from)),
    retry(),
  );
  // Wait for offset commits that were already in flight.
  if (newlyDenied.some(({ name }) => before.busy.has(name))) await sleep(COMMITS_MS);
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
  const problems = await commitTranslatedOffsets(translatedGroups, plan, (group) =>
    newlyDenied.some(({ name }) => name === group) ? copyEnds : undefined,
  );
  for (const problem of problems) out.error(`x ${problem}`);
  if (problems.length > 0) throw new Error("the offsets of some groups were not set. Run the same command again");
  const staying = own.filter(({ name }) => !readsMovedOnly(name)).map(({ name }) => name);
  out.line(`${pluralize(own.length, "consumer group")} can continue at ${names.to}, each at its next record`);
  if (staying.length > 0)
    out.line(
      `${summarizeList(staying)} also ${staying.length === 1 ? "reads" : "read"} topics that stay at ${names.from}`,
    );
}
