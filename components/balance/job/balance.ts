/**
 * The `balance` agent command. It reads the brokers' load, plans a rebalance and moves replicas so that each partition
 * is spread over the racks and no broker has more than its share.
 */

import { readClusterLoad } from "../../../kafka/admin/clusterLoad.ts";
import { readClusterState } from "../../../kafka/admin/clusterState.ts";
import {
  addedReplicaIds,
  type BalancePlan,
  type BrokerCapacity,
  type PartitionLoad,
  type PartitionMove,
} from "../../../kafka/admin/placement.ts";
import { readThrottleRates } from "../../../kafka/admin/throttle.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import { planBalance, planRackRepair } from "../../rollout/job/planner/plan.ts";
import { describeCordonedBroker, findCordonedBrokers, markCordonedBrokers } from "../../rollout/job/reassign/cordon.ts";
import { ReplicationThrottleBudget } from "../../rollout/job/reassign/throttledWrites.ts";
import { PLAN_CHANGED_MESSAGE } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { LeaseHeldError, NO_LEASE, type OperationsLease } from "../../shared/runtime/lease.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { formatDataSizeSettings, readDeclaredVolumeBytes } from "./brokerVolumes.ts";
import { describeUnconfirmedBalance, digestBalanceLayout } from "./confirmedPlan.ts";
import { describeNearlyFullDisk, findNearlyFullDisks, type NearlyFullDisk } from "./fullDisks.ts";
import { createBalanceGoals, isWorthBalancing } from "./goals.ts";
import type { BalanceInput, BalanceScope } from "./input.ts";
import {
  type BalanceExecutionOptions,
  type BalanceExecutionResult,
  executeBalancePlan,
  findBalanceHealthProblem,
} from "./mover.ts";
import { findForeignReassignment, findForeignThrottle } from "./otherThrottles.ts";
import { splitMoveIntoSteps } from "./queue.ts";
import { countGroupsByPartition } from "./readers.ts";
import { formatBalancePlan } from "./table.ts";

/** The report that `--json` prints. */
export interface BalanceReport {
  readonly outcome: "planned" | "even" | "refused" | BalanceExecutionResult["outcome"];
  readonly reason?: string;
  readonly plan?: Omit<BalancePlan, "moves"> & {
    readonly partitions: number;
    /** The brokers that are left out because they are cordoned; absent if there are none. */
    readonly cordoned?: readonly number[];
    /** The disks that are nearly full even after the moves; absent if there are none. */
    readonly nearlyFull?: readonly NearlyFullDisk[];
  };
  /** Only a plan with moves has it. The agents of release 0.6.0 and earlier do not report it. */
  readonly scope?: BalanceScope;
  readonly moved?: Pick<BalanceExecutionResult, "partitions" | "bytes">;
}

/** `finish` follows a Job that was stopped or killed, and the Lease of a killed Job needs a minute to expire. */
const FINISH_LEASE_WAIT_MS = 70_000;

/** This is half of the time by which the Job's own deadline exceeds `rebalance.timeout`. */
const WIND_DOWN_MS = 300_000;

/**
 * Takes the Lease, unless another Job keeps it for longer than `waitMs`.
 * @returns the reason why the rebalance must give way, or undefined if it holds the Lease
 */
function takeLease(lease: OperationsLease, waitMs: number, retry: RetryOptions): Promise<string | undefined> {
  const limit = Date.now() + waitMs;
  const deadline = Math.min(retry.deadline, Date.now() + 120_000);
  return retryUntilDeadline("the Lease", { ...retry, deadline }, async () => {
    try {
      await lease.confirm();
      return undefined;
    } catch (error) {
      if (error instanceof LeaseHeldError && Date.now() >= limit) return error.message;
      throw error;
    }
  });
}

/** @returns the plan, and whether it is worth printing */
function planForAction(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  { action, within, keepFree }: BalanceInput,
): { plan: BalancePlan; isShown: boolean } {
  const goals = { ...createBalanceGoals(within, action === "scheduled"), keepFree };
  const plan = planBalance(brokers, partitions, goals);
  const skipsBalancing = action === "finish" || (action === "scheduled" && !isWorthBalancing(plan, within));
  if (!skipsBalancing) return { plan, isShown: true };
  const { rackRepair, ...figures } = plan;
  // A partition that would not survive the loss of a zone is worth repairing, however even the load is.
  if (action === "scheduled" && rackRepair) return { plan: planRackRepair(brokers, partitions, goals), isShown: true };
  return { plan: { ...figures, moves: [], bytes: 0, after: plan.before }, isShown: false };
}

export async function rebalanceCluster(
  cluster: KafkaClusterClient,
  input: BalanceInput,
  {
    deadline,
    giveWay,
    lease = NO_LEASE,
    windDownMs = WIND_DOWN_MS,
  }: Pick<RetryOptions, "deadline"> & Pick<BalanceExecutionOptions, "giveWay" | "lease" | "windDownMs">,
  out: Reporter,
): Promise<AgentExitCode> {
  const { action, replicas, throttle, within } = input;
  const retry: RetryOptions = { deadline, say: out.progress };
  // Use a short deadline for reads, so that the user does not wait hours to learn that the cluster does not answer.
  const shortRetry = { ...retry, deadline: Math.min(deadline, Date.now() + 120_000) };
  const finish = (code: AgentExitCode, report: BalanceReport, line?: string) => {
    if (line !== undefined) (code === AGENT_EXIT_CODES.ok ? out.line : out.error)(line);
    out.document(report);
    return code;
  };
  // A scheduled run that gives way has not failed, so its Job must not raise an alert.
  const skipScheduledRun = (holder: string) =>
    finish(AGENT_EXIT_CODES.ok, { outcome: "refused", reason: holder }, `skipped: ${holder}; the next run tries again`);
  const refuse = async (reason: string, plan?: BalanceReport["plan"]) => {
    // A deployment stops brokers and sets throttles, so the obstacle is expected while another Job holds the Lease.
    const holder = action === "scheduled" ? await takeLease(lease, 0, retry) : undefined;
    if (holder !== undefined) return skipScheduledRun(holder);
    const line = `refused: ${reason}${plan ? "" : "; try again when that is resolved"}`;
    return finish(AGENT_EXIT_CODES.refused, { outcome: "refused", reason, ...(plan ? { plan } : {}) }, line);
  };
  const state = await retryUntilDeadline("the replica assignments", shortRetry, () => readClusterState(cluster));
  // If a broker were missing, the plan would overload the other brokers.
  const reason =
    findBalanceHealthProblem(state, replicas) ?? (await retryUntilDeadline("the API server", shortRetry, giveWay));
  if (reason !== undefined) return refuse(reason);
  const rates = await retryUntilDeadline("the replication throttles", shortRetry, () =>
    readThrottleRates(cluster, state.brokers),
  );
  const foreignMove = action === "finish" ? undefined : findForeignReassignment(state, rates, throttle);
  if (foreignMove !== undefined) return refuse(foreignMove);

  const { brokers, volumes, partitions } = await retryUntilDeadline("sizes and offsets", shortRetry, async () =>
    readClusterLoad(cluster, state, readDeclaredVolumeBytes(input), await countGroupsByPartition(cluster, state)),
  );
  const brokerWithoutVolume = brokers.find(({ id }) => !volumes.some((volume) => volume.id === id));
  if (brokerWithoutVolume)
    return refuse(`broker ${brokerWithoutVolume.id} reports no volume: its log directory may be offline`);
  const cordoned = await retryUntilDeadline("the list of cordoned brokers", shortRetry, () =>
    findCordonedBrokers(cluster, state.brokers),
  );
  const markedBrokers = markCordonedBrokers(brokers, cordoned);
  const chosenPlan = planForAction(markedBrokers, partitions, input);
  const { moves, ...figures } = chosenPlan.plan;
  const nearlyFull = findNearlyFullDisks(brokers, volumes, moves, input.keepFree);
  const plan = {
    ...figures,
    partitions: moves.length,
    ...(cordoned.length > 0 ? { cordoned } : {}),
    ...(nearlyFull.length > 0 ? { nearlyFull } : {}),
  };
  if (chosenPlan.isShown) for (const line of formatBalancePlan(chosenPlan.plan, within, throttle)) out.line(line);
  if (action !== "finish") {
    for (const id of cordoned) out.line(describeCordonedBroker(id));
    for (const disk of nearlyFull)
      out.line(describeNearlyFullDisk(disk, formatDataSizeSettings(input.volumes, [disk.broker])));
  }

  // Copies run one after another if the throttle is too low for all of them, so the rebalance fails only if a single
  // copy exceeds the throttle.
  const writes = new ReplicationThrottleBudget(partitions);
  const fitsThrottle = (together: readonly PartitionMove[]) =>
    throttle === null || writes.reaching(together, throttle).length === 0;
  const copies = moves
    .flatMap((move) => splitMoveIntoSteps(move, brokers))
    .filter((step) => addedReplicaIds(step).length > 0);
  const tooBusy = copies.find((step) => !fitsThrottle([step]));
  const obstacle =
    (copies.length > 0 ? findForeignThrottle(rates, throttle) : undefined) ??
    (tooBusy && writes.problem([tooBusy], throttle));
  if (obstacle !== undefined) return refuse(obstacle, plan);
  const scope = { layout: digestBalanceLayout(markedBrokers, partitions, input), bytes: plan.bytes };
  const unconfirmed = input.confirmed && describeUnconfirmedBalance(scope, input.confirmed);
  if (unconfirmed !== undefined) return refuse(`${unconfirmed}; ${PLAN_CHANGED_MESSAGE}`, plan);
  if (action === "plan")
    return moves.length > 0
      ? finish(AGENT_EXIT_CODES.drift, { outcome: "planned", plan, scope })
      : finish(AGENT_EXIT_CODES.ok, { outcome: "even", plan });

  // Even a run without moves needs the Lease, because it elects leaders and removes throttles.
  const holder = await takeLease(lease, action === "finish" ? FINISH_LEASE_WAIT_MS : 0, retry);
  if (holder !== undefined) return action === "scheduled" ? skipScheduledRun(holder) : refuse(holder);
  const keepFree = (id: number) => input.keepFree * (brokers.find((broker) => broker.id === id)?.capacity ?? 0);
  const {
    outcome,
    reason: stopReason,
    pausedBy,
    ...moved
  } = await executeBalancePlan(cluster, moves, {
    retry,
    brokers,
    throttle,
    keepFree,
    fitsThrottle,
    giveWay,
    lease,
    volumes: input.volumes,
    windDownMs: action === "scheduled" ? windDownMs : undefined,
  });
  const summary = `${pluralize(moved.partitions, "partition")} reassigned, ${formatBytes(moved.bytes)} copied`;
  if (stopReason === undefined)
    return finish(AGENT_EXIT_CODES.ok, { outcome, plan, moved }, `done: ${summary}; no reassignment is running`);
  return finish(
    action === "scheduled" && pausedBy !== undefined ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.refused,
    { outcome, reason: stopReason, plan, moved },
    `${outcome}: ${stopReason}. ${summary}; the next run continues from here`,
  );
}
