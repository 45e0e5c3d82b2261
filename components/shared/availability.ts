/** How long nodes may take to come and go, and how many of them may be away at once. Times in milliseconds. */

import { majority } from "../../kafka/quorum.ts";
import { HOUR, SECOND } from "../../kafka/values/units.ts";

export type NodeKind = "ensemble" | "broker";

/** Ready in this time on empty volumes: the register's budgets, by kind. */
export const READY_BUDGET: Readonly<Record<NodeKind, number>> = { ensemble: 180 * SECOND, broker: 300 * SECOND };
/** Longest wait of one `up`; a roll that takes longer goes on by itself and the next `up` finds where it is. */
const longestAwait = (replicas: number): number => Math.max(4, replicas / 3) * HOUR;

export interface NodeTimes {
  readonly kind: NodeKind;
  readonly replicas: number;
  /** Time for a controlled stop. */
  readonly terminationGrace: number;
  /** Time to come up, log recovery included. */
  readonly startupBudget: number;
}

/**
 * How long Pulumi waits for the nodes. Creating: pods start together on empty volumes, so the ready budget holds, twice
 * where starting is allowed as much, for image and volumes. Updating and deleting: one after the other.
 */
export function awaitTimes(times: NodeTimes): { create: number; update: number; delete: number } {
  const { kind, replicas, terminationGrace, startupBudget } = times;
  const ready = READY_BUDGET[kind];
  const bounded = (time: number) => Math.min(longestAwait(replicas), Math.max(ready, time));
  return {
    create: bounded(Math.min(startupBudget, 2 * ready)),
    update: bounded(replicas * (terminationGrace + startupBudget)),
    delete: bounded(replicas * terminationGrace),
  };
}

/** Milliseconds as Pulumi's customTimeouts and Kubernetes' seconds fields take them, rounded up. */
export function seconds(milliseconds: number): number {
  return Math.ceil(milliseconds / SECOND);
}

/**
 * Whether a pod that is not Ready may be evicted although its set is short of Ready ones. Where there are others, it may be one that
 * is catching up; the only one would keep its node from ever being drained.
 */
export const evictionPolicy = (replicas: number): "AlwaysAllow" | "IfHealthyBudget" =>
  replicas < 2 ? "AlwaysAllow" : "IfHealthyBudget";

/**
 * Pods that must stay up in a voluntary disruption. Brokers: all but one. Ensembles: a majority. A single node has no
 * budget to keep: 1 would block every node drain for ever.
 */
export function minAvailable(kind: NodeKind, replicas: number): number {
  if (replicas < 2) return 0;
  return kind === "broker" ? replicas - 1 : Math.min(majority(replicas), replicas - 1);
}
