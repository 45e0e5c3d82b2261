/**
 * Checks that the source has stayed closed since clients left it. The DENY ACLs are no proof of that, because other
 * tools delete them, super users ignore them, and a source without an authorizer has none.
 */

import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize, printable, summarizeList } from "../../../../kafka/values/messageText.ts";
import { toDenyAclTargets } from "../cutover.ts";
import { type AclBinding, type DenyAclTarget, findUnblockedTargets } from "../denyAcls.ts";
import { type FailoverContext, forwardCutoverPlan } from "../failoverContext.ts";
import type { ReplicationFlow } from "../flow.ts";
import { readMirroredGroups } from "../groups.ts";
import { openPartitionLogs } from "../partition.ts";
import { countLateRecords, hasExpiredRecords, type LateRecords } from "./lateRecords.ts";
import type { MovedPartition, MoveState } from "./state.ts";

export interface SourceCheck {
  readonly late: readonly LateRecords[];
  /** The partitions in which the source's retention has deleted late records before they could be copied. */
  readonly expired: readonly string[];
  /** The topics and groups that have moved, but that the source does not block although it has an authorizer. */
  readonly unblocked: readonly DenyAclTarget[];
  /** The partitions with an open transaction, which hides all later records from MirrorMaker. */
  readonly open: readonly string[];
  /** The groups that have moved for at least one topic. */
  readonly groups: readonly string[];
  /** The groups that read only moved topics, and still have members on the source. */
  readonly active: readonly string[];
}

/** @param acls the source's ACLs, or undefined if it has no authorizer */
export async function checkSource(
  failover: FailoverContext,
  { partitions, moved, unfinished }: MoveState,
  acls: readonly AclBinding[] | undefined,
): Promise<SourceCheck> {
  if (moved.length === 0) return { late: [], expired: [], unblocked: [], open: [], groups: [], active: [] };
  const finished = new Set(moved.filter((topic) => !unfinished.includes(topic)));
  const plan = forwardCutoverPlan(failover, [...finished], 0);
  const { all, own, busy } = await readMirroredGroups(plan, plan.isCopiedGroup);
  const groups = new Set(own.map(({ name }) => name));
  // A group that also reads other topics must keep consuming those on the source.
  const gone = all
    .filter(({ name, offsets }) => groups.has(name) && Object.keys(offsets).every((topic) => finished.has(topic)))
    .map(({ name }) => name);
  const targets = [...toDenyAclTargets("topic", moved), ...toDenyAclTargets("group", gone)];
  return {
    late: await countLateRecords(partitions),
    expired: partitions.filter(hasExpiredRecords).map(({ log }) => log.what),
    unblocked: acls ? findUnblockedTargets(acls, targets) : [],
    open: await findOpenTransactions(failover, partitions),
    groups: [...groups],
    active: gone.filter((name) => busy.has(name)),
  };
}

/** A record that arrives while a log is opened looks like an open transaction too, but then the log's end advances. */
async function findOpenTransactions(
  { from, retry }: FailoverContext,
  partitions: readonly MovedPartition[],
): Promise<string[]> {
  const suspects = partitions.filter(({ log }) => log.isOpen);
  const current = await openPartitionLogs(from, [...new Set(suspects.map(({ topic }) => topic))], retry());
  return suspects.flatMap(({ topic, log }) => (current.get(topic)?.[log.index]?.end === log.end ? [log.what] : []));
}

export const isBlockUnreliable = ({ moves }: MoveState): boolean =>
  [...moves.values()].some(({ block }) => block === "unreliable");

/** Returns the command that restores the blocks and brings late records over, without moving any further topic. */
export function repairCommand({ moved, staying }: MoveState): string {
  const [topic = ""] = moved;
  // Every switchover repairs all topics that have moved, so it is enough to select one of them.
  const selection = staying.length > 0 ? ` --topics '${topic.replaceAll(".", "\\.")}'` : "";
  return `\`${commandLine(`dr switchover <stack>${selection}`)}\``;
}

export const formatDenyAclTargets = (targets: readonly DenyAclTarget[]): string =>
  summarizeList(targets.map(({ resource, name }) => `${resource} ${printable(name)}`));

/** Returns a line for each topic whose records may be missing on the target. */
export const formatLateRecords = ({ from }: ReplicationFlow, { late, open }: SourceCheck): string[] => [
  ...late.map(
    ({ topic, records }) => `x ${topic}  ${pluralize(records, "late record")}, written to ${from} after the move`,
  ),
  ...(open.length > 0
    ? [`x ${from} has an open transaction in ${summarizeList(open)}, which hides all later records. End or abort it`]
    : []),
];

export const describeExpiredRecords = ({ from }: ReplicationFlow, expired: readonly string[]): string =>
  `${from} has already deleted records of ${summarizeList(expired)} that were never copied`;
