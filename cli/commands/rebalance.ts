/** Implements `rebalance`, which shows the brokers' imbalance and the smallest plan, asks, and moves replicas. */

import type { BalanceReport } from "../../components/balance/job/balance.ts";
import type { BalanceScope } from "../../components/balance/job/input.ts";
import {
  type BalanceJobLocation,
  followBalanceJob,
  runBalanceJob,
  stopBalanceJobs,
} from "../../deploy/cluster/balance.ts";
import { pinContext } from "../../deploy/cluster/pinContext.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type ConfirmationFlags, requireConfirmation } from "./confirm.ts";
import { type OutputFlags, printJson, printStderr, printStdout } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

interface RebalanceInput extends StackInput, OutputFlags, ConfirmationFlags {
  readonly pause?: boolean;
}

const CODES_BY_OUTCOME: Readonly<Record<BalanceReport["outcome"], number>> = {
  even: EXIT_CODES.done,
  done: EXIT_CODES.done,
  planned: EXIT_CODES.differs,
  refused: EXIT_CODES.refused,
  paused: EXIT_CODES.refused,
  cancelled: EXIT_CODES.refused,
};

export async function runRebalance(input: RebalanceInput): Promise<void> {
  const { stack, json } = input;
  const target = { ...pinContext(await resolveStackCluster(stack, input)), say: json ? printStderr : printStdout };
  const confirm = () =>
    requireConfirmation(`Move these replicas of stack "${stack}" in context ${target.context}?`, input);
  const report = await runBalanceFlow(target, input, confirm);
  if (json) printJson(report);
  process.exitCode = CODES_BY_OUTCOME[report.outcome];
}

async function runBalanceFlow(
  target: BalanceJobLocation,
  flags: RebalanceInput,
  confirm: () => Promise<void>,
): Promise<BalanceReport> {
  if (flags.dryRun) return runBalanceJob(target, "plan");
  if (flags.pause) {
    const stopped = await stopBalanceJobs(target);
    target.say(stopped.length > 0 ? `Stopped Job ${stopped.join(", ")}.` : "No Job is balancing.");
    return runBalanceJob(target, "finish");
  }
  const running = await followBalanceJob(target);
  if (running) return running;
  let confirmed: BalanceScope | undefined;
  if (!flags.yes) {
    const planned = await runBalanceJob(target, "plan");
    if (planned.outcome === "refused") return planned;
    // A run that was killed after starting its last move leaves throttles behind, and `finish` removes them.
    if (planned.outcome === "even") return runBalanceJob(target, "finish");
    await confirm();
    confirmed = planned.scope;
  }
  printStderr("Ctrl-C leaves the balance running; --pause stops it.");
  return runBalanceJob(target, "move", confirmed);
}
