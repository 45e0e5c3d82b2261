/** When brokers count as uneven. */
import type { Goals, Plan } from "../rollout/planner/model.ts";
import { MIN_RATE } from "../rollout/planner/plan.ts";

/**
 * @param within percent that a broker may be over the average
 * @param isUnattended nobody is asked, so disks with plenty of room are left as they are
 */
export const goalsOf = (within: number, isUnattended: boolean): Goals => ({
  within: within / 100,
  minDisk: isUnattended ? 0.4 : 0.01,
  minRate: MIN_RATE,
});

/** A plan ends right at the limit. Were that its trigger too, each night would move a little: so it begins half as far again over it. */
export const isWorthBalancing = ({ before }: Plan, within: number): boolean =>
  before.some(({ ofLimit }) => ofLimit * (100 + within) > 100 + 1.5 * within);
