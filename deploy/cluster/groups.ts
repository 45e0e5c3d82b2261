/** Lists the consumer groups of a running stack with their lag and owning team, and resets their offsets. */

import { consumerGroupsCommand } from "../../components/groups/job/index.ts";
import type {
  ConsumerGroupLag,
  ConsumerGroupsInput,
  ConsumerGroupsReport,
  OffsetChange,
  OffsetResetPlan,
  PartitionOffsetReset,
} from "../../components/groups/job/input.ts";
import type { Settings } from "../../components/settings.ts";
import { createTeamOwnerLookup } from "../../components/teams/request/owner.ts";
import { buildAdminPodSpec, type DeployedStack, FULL_LOG_LINES, parseJobReport } from "./adminPod.ts";
import { runOneOffJob } from "./cluster.ts";

/** Runs the agent's `groups` command once with the given input. */
export type ConsumerGroupsAgent = (input: ConsumerGroupsInput) => Promise<ConsumerGroupsReport>;

/** The agent rejected an offset reset, and nothing was changed. */
export class OffsetResetRejectedError extends Error {}

const JOB_DEADLINE_SECONDS = 120;

export const createConsumerGroupsAgent =
  (stack: DeployedStack): ConsumerGroupsAgent =>
  async (input) => {
    const pod = await buildAdminPodSpec(stack, consumerGroupsCommand.withInput(input));
    const run = { namespace: stack.settings.namespace.name, name: "kafka-groups", pod, seconds: JOB_DEADLINE_SECONDS };
    return parseJobReport(
      await runOneOffJob(stack.access, { ...run, tailLines: FULL_LOG_LINES, remove: true }),
    ) as ConsumerGroupsReport;
  };

async function expectOutcome<Outcome extends ConsumerGroupsReport["outcome"]>(
  agent: ConsumerGroupsAgent,
  input: ConsumerGroupsInput,
  outcome: Outcome,
): Promise<Extract<ConsumerGroupsReport, { outcome: Outcome }>> {
  const report = await agent(input);
  if (report.outcome === "refused") throw new OffsetResetRejectedError(`${report.reason} Nothing was changed.`);
  if (report.outcome !== outcome) throw new Error(`The agent answered ${report.outcome}, expected ${outcome}.`);
  return report as Extract<ConsumerGroupsReport, { outcome: Outcome }>;
}

export interface TeamGroupLag extends ConsumerGroupLag {
  /** The team whose prefixes or names match the group's name, or null if no team matches. */
  readonly team: string | null;
}

/** Returns the lag of all groups, sorted by team and name. Groups without a team come last. */
export async function listGroupLags(
  agent: ConsumerGroupsAgent,
  { teams }: Pick<Settings, "teams">,
): Promise<TeamGroupLag[]> {
  const ownerOf = createTeamOwnerLookup(Object.values(teams?.items ?? {}));
  const { groups } = await expectOutcome(agent, { action: "list" }, "listed");
  return groups
    .map((lag) => ({ team: ownerOf(lag.group)?.name ?? null, ...lag }))
    .sort(
      (a, b) =>
        Number(a.team === null) - Number(b.team === null) ||
        (a.team ?? "").localeCompare(b.team ?? "") ||
        a.group.localeCompare(b.group),
    );
}

export type OffsetResetRequest = Omit<Extract<ConsumerGroupsInput, { action: "plan" }>, "action">;

/**
 * Returns what a reset would do, without changing anything.
 * @throws OffsetResetRejectedError
 */
export const planOffsetReset = (agent: ConsumerGroupsAgent, choice: OffsetResetRequest): Promise<OffsetResetPlan> =>
  expectOutcome(agent, { action: "plan", ...choice }, "planned");

/**
 * Commits exactly the planned offsets, even if more records have arrived since the plan was made.
 * @throws OffsetResetRejectedError
 */
export async function applyOffsetReset(
  agent: ConsumerGroupsAgent,
  group: string,
  plan: readonly PartitionOffsetReset[],
): Promise<void> {
  const moves = [...Map.groupBy(plan, ({ topic }) => topic)].map(
    ([topic, resets]) => [topic, resets.map(({ partition, from, to }): OffsetChange => [partition, from, to])] as const,
  );
  await expectOutcome(agent, { action: "reset", group, moves: Object.fromEntries(moves) }, "reset");
}
