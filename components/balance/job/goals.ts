/** Defines when brokers count as unbalanced. */
import type { BalanceGoals, BalancePlan } from "../../../kafka/admin/placement.ts";
import { MIN_BALANCE_BYTES_PER_SEC } from "../../rollout/job/planner/plan.ts";

/**
 * @param within how far above the average a broker may be, in percent
 * @param isUnattended whether the rebalance runs without confirmation, in which case disks with plenty of room are left
 * alone
 */
export const createBalanceGoals = (within: number, isUnattended: boolean): BalanceGoals => ({
  within: within / 100,
  minDisk: isUnattended ? 0.4 : 0.01,
  minRate: MIN_BALANCE_BYTES_PER_SEC,
});

/**
 * A scheduled rebalance starts only at 1.5 times the allowed deviation. A plan ends right at the limit, so starting at
 * that same limit would move a little data every night.
 */
export const isWorthBalancing = ({ before }: BalancePlan, within: number): boolean =>
  before.some(({ ofLimit }) => ofLimit * (100 + within) > 100 + 1.5 * within);
