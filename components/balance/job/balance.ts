/** The role `balance`: looks, plans, and moves replicas so that no broker has more than its share. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import type { Plan } from "../../rollout/planner/model.ts";
import { planBalance } from "../../rollout/planner/plan.ts";
import { observeLoad } from "../../rollout/reassign/load.ts";
import { observeCluster } from "../../rollout/reassign/state.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { goalsOf, isWorthBalancing } from "../goals.ts";
import type { BalanceOrder } from "../order.ts";
import { executePlan, type Moved, type MoverOptions, unhealthy } from "./mover.ts";
import { readersOf } from "./readers.ts";
import { planLines } from "./table.ts";

/** The document of `--json`. */
export interface BalanceReport {
  readonly outcome: "planned" | "even" | "refused" | Moved["outcome"];
  readonly reason?: string;
  readonly plan?: Omit<Plan, "moves"> & { readonly partitions: number };
  readonly moved?: Pick<Moved, "partitions" | "bytes">;
}

export async function balance(
  cluster: Cluster,
  order: BalanceOrder,
  { deadline, giveWay }: Pick<RetryOptions, "deadline"> & Pick<MoverOptions, "giveWay">,
  out: Output,
): Promise<ExitCode> {
  const { action, replicas, throttle, within } = order;
  const retry: RetryOptions = { deadline, say: out.progress };
  // Nobody waits for hours to hear that the cluster does not answer.
  const briefly = { ...retry, deadline: Math.min(deadline, Date.now() + 120_000) };
  const end = (code: ExitCode, report: BalanceReport, line?: string) => {
    if (line !== undefined) (code === EXIT.ok ? out.line : out.error)(line);
    out.document(report);
    return code;
  };
  const refuse = (reason: string) =>
    end(EXIT.refused, { outcome: "refused", reason }, `refused: ${reason}; try again once that is over`);
  const state = await retryUntil("an answer about replicas", briefly, () => observeCluster(cluster));
  // With a broker missing, a plan would give the others too much.
  const reason = unhealthy(state, replicas) ?? (await retryUntil("the API server", briefly, giveWay));
  if (reason !== undefined) return refuse(reason);

  const { brokers, volumes, partitions } = await retryUntil("sizes and offsets", briefly, async () =>
    observeLoad(cluster, state, order.volumeBytes, await readersOf(cluster, state)),
  );
  const silent = brokers.find(({ id }) => !volumes.some((volume) => volume.id === id));
  if (silent) return refuse(`broker ${silent.id} reports no volume: its log directory may be offline`);
  const full = planBalance(brokers, partitions, goalsOf(within, action === "scheduled"));
  const isLeft = action === "finish" || (action === "scheduled" && !isWorthBalancing(full, within));
  const { moves, ...figures } = isLeft ? { ...full, moves: [], bytes: 0, after: full.before } : full;
  const plan = { ...figures, partitions: moves.length };
  if (!isLeft) for (const line of planLines(full, within, throttle)) out.line(line);
  if (action === "plan")
    return moves.length > 0 ? end(EXIT.drift, { outcome: "planned", plan }) : end(EXIT.ok, { outcome: "even", plan });

  const keepFree = (id: number) => order.keepFree * (brokers.find((broker) => broker.id === id)?.capacity ?? 0);
  const {
    outcome,
    reason: why,
    ...moved
  } = await executePlan(cluster, moves, { retry, brokers, throttle, keepFree, giveWay });
  const sum = `${count(moved.partitions, "partition")} reassigned, ${humanBytes(moved.bytes)} copied`;
  if (why === undefined) return end(EXIT.ok, { outcome, plan, moved }, `done: ${sum}; no reassignment runs`);
  return end(
    EXIT.refused,
    { outcome, reason: why, plan, moved },
    `${outcome}: ${why}. ${sum}; the next run goes on from here`,
  );
}
