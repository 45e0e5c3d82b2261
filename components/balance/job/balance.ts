/** The role `balance`: looks, plans, and moves replicas so that no broker has more than its share. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { added, type Move, type Plan } from "../../rollout/planner/model.ts";
import { planBalance } from "../../rollout/planner/plan.ts";
import { cordonedBrokers, cordonNote, withCordons } from "../../rollout/reassign/cordon.ts";
import { observeLoad } from "../../rollout/reassign/load.ts";
import { observeCluster } from "../../rollout/reassign/state.ts";
import { ratesOf } from "../../rollout/reassign/throttle.ts";
import { ThrottledWrites } from "../../rollout/reassign/throttledWrites.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { goalsOf, isWorthBalancing } from "../goals.ts";
import type { BalanceOrder } from "../order.ts";
import { type FullDisk, fullDiskLine, fullDisks } from "./fullDisks.ts";
import { executePlan, type Moved, type MoverOptions, unhealthy } from "./mover.ts";
import { foreignReassignment, foreignThrottle } from "./otherThrottles.ts";
import { stepsOf } from "./queue.ts";
import { readersOf } from "./readers.ts";
import { planLines } from "./table.ts";

/** The document of `--json`. */
export interface BalanceReport {
  readonly outcome: "planned" | "even" | "refused" | Moved["outcome"];
  readonly reason?: string;
  readonly plan?: Omit<Plan, "moves"> & {
    readonly partitions: number;
    /** The brokers that are left out because they are cordoned; absent if there are none. */
    readonly cordoned?: readonly number[];
    /** The disks that are nearly full even after the moves; absent if there are none. */
    readonly nearlyFull?: readonly FullDisk[];
  };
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
  const rates = await retryUntil("an answer about throttles", briefly, () => ratesOf(cluster, state.brokers));
  const others = action === "finish" ? undefined : foreignReassignment(state, rates, throttle);
  if (others !== undefined) return refuse(others);

  const { brokers, volumes, partitions } = await retryUntil("sizes and offsets", briefly, async () =>
    observeLoad(cluster, state, order.volumeBytes, await readersOf(cluster, state)),
  );
  const silent = brokers.find(({ id }) => !volumes.some((volume) => volume.id === id));
  if (silent) return refuse(`broker ${silent.id} reports no volume: its log directory may be offline`);
  const cordoned = await retryUntil("an answer about cordons", briefly, () => cordonedBrokers(cluster, state.brokers));
  const full = planBalance(withCordons(brokers, cordoned), partitions, goalsOf(within, action === "scheduled"));
  const isLeft = action === "finish" || (action === "scheduled" && !isWorthBalancing(full, within));
  const { moves, ...figures } = isLeft ? { ...full, moves: [], bytes: 0, after: full.before } : full;
  const nearlyFull = fullDisks(brokers, volumes, moves, order.keepFree);
  const plan = {
    ...figures,
    partitions: moves.length,
    ...(cordoned.length > 0 ? { cordoned } : {}),
    ...(nearlyFull.length > 0 ? { nearlyFull } : {}),
  };
  if (!isLeft) for (const line of planLines(full, within, throttle)) out.line(line);
  if (action !== "finish")
    for (const line of [...cordoned.map(cordonNote), ...nearlyFull.map(fullDiskLine)]) out.line(line);

  // Copies wait for each other if the throttle is too low for all of them, so only a copy that is too much on its own is refused.
  const writes = new ThrottledWrites(partitions);
  const fitsThrottle = (together: readonly Move[]) =>
    throttle === null || writes.reaching(together, throttle).length === 0;
  const copies = moves.flatMap((move) => stepsOf(move, brokers)).filter((step) => added(step).length > 0);
  const tooBusy = copies.find((step) => !fitsThrottle([step]));
  const obstacle =
    (copies.length > 0 ? foreignThrottle(rates, throttle) : undefined) ??
    (tooBusy && writes.problem([tooBusy], throttle));
  if (obstacle !== undefined)
    return end(EXIT.refused, { outcome: "refused", reason: obstacle, plan }, `refused: ${obstacle}`);
  if (action === "plan")
    return moves.length > 0 ? end(EXIT.drift, { outcome: "planned", plan }) : end(EXIT.ok, { outcome: "even", plan });

  const keepFree = (id: number) => order.keepFree * (brokers.find((broker) => broker.id === id)?.capacity ?? 0);
  const {
    outcome,
    reason: why,
    ...moved
  } = await executePlan(cluster, moves, { retry, brokers, throttle, keepFree, fitsThrottle, giveWay });
  const sum = `${count(moved.partitions, "partition")} reassigned, ${humanBytes(moved.bytes)} copied`;
  if (why === undefined) return end(EXIT.ok, { outcome, plan, moved }, `done: ${sum}; no reassignment runs`);
  return end(
    EXIT.refused,
    { outcome, reason: why, plan, moved },
    `${outcome}: ${why}. ${sum}; the next run goes on from here`,
  );
}
