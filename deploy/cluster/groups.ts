/** Consumer groups of a running stack: their lag with the teams that own them, and resets of their offsets. */

import { groupsRole } from "../../components/groups/job.ts";
import type { GroupLag, GroupsOrder, GroupsReport, Move, PartitionReset } from "../../components/groups/order.ts";
import type { Settings } from "../../components/settings.ts";
import { ownersOf } from "../../components/teams/request/owner.ts";
import { groupBy } from "../../kafka/values/lists.ts";
import { adminPod, reportOf, type StackPlace, WHOLE_LOG } from "./adminRun.ts";
import { runOnce } from "./cluster.ts";

/** Carries out one order. */
export type GroupsAgent = (order: GroupsOrder) => Promise<GroupsReport>;

/** Nothing was changed. */
export class ResetRefusedError extends Error {}

const SECONDS = 120;

export const groupsAgent =
  (place: StackPlace): GroupsAgent =>
  async (order) => {
    const pod = await adminPod(place, groupsRole.order(order));
    const run = { namespace: place.settings.namespace.name, name: "kafka-groups", pod, seconds: SECONDS };
    return reportOf(await runOnce(place.access, { ...run, tailLines: WHOLE_LOG, remove: true })) as GroupsReport;
  };

async function answer<Outcome extends GroupsReport["outcome"]>(
  agent: GroupsAgent,
  order: GroupsOrder,
  outcome: Outcome,
): Promise<Extract<GroupsReport, { outcome: Outcome }>> {
  const report = await agent(order);
  if (report.outcome === "refused") throw new ResetRefusedError(`${report.reason} Nothing was changed.`);
  if (report.outcome !== outcome) throw new Error(`The agent answered ${report.outcome}, expected ${outcome}.`);
  return report as Extract<GroupsReport, { outcome: Outcome }>;
}

export interface TeamGroup extends GroupLag {
  /** The team whose prefixes or names cover the group's name; null for none. */
  readonly team: string | null;
}

/** Sorted by team and name, those without a team last. */
export async function groupLags(agent: GroupsAgent, { teams }: Pick<Settings, "teams">): Promise<TeamGroup[]> {
  const ownerOf = ownersOf(Object.values(teams?.items ?? {}));
  const { groups } = await answer(agent, { action: "list" }, "listed");
  return groups
    .map((one) => ({ team: ownerOf(one.group)?.name ?? null, ...one }))
    .sort(
      (a, b) =>
        Number(a.team === null) - Number(b.team === null) ||
        (a.team ?? "").localeCompare(b.team ?? "") ||
        a.group.localeCompare(b.group),
    );
}

export type ResetChoice = Omit<Extract<GroupsOrder, { action: "plan" }>, "action">;

/** What a reset would do; changes nothing. @throws ResetRefusedError */
export const planReset = async (agent: GroupsAgent, choice: ResetChoice): Promise<readonly PartitionReset[]> =>
  (await answer(agent, { action: "plan", ...choice }, "planned")).partitions;

/** Commits the offsets of a plan, however many records have arrived since. @throws ResetRefusedError */
export async function applyReset(agent: GroupsAgent, group: string, plan: readonly PartitionReset[]): Promise<void> {
  const moves = [...groupBy(plan, ({ topic }) => topic)].map(
    ([topic, own]) => [topic, own.map(({ partition, from, to }): Move => [partition, from, to])] as const,
  );
  await answer(agent, { action: "reset", group, moves: Object.fromEntries(moves) }, "reset");
}
