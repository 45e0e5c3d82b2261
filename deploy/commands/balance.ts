/** `npm run deploy -- balance`: shows how uneven the brokers are and the smallest plan, asks, and moves replicas. Needs no engine. */
import { type Command, Option } from "commander";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import { type BalanceTarget, followBalance, runBalance, stopBalance } from "../cluster/balance.ts";
import { say } from "./arguments.ts";
import { type ClusterFlags, stackCluster, withClusterFlags } from "./clusterFlags.ts";
import { REFUSED } from "./exitCodes.ts";

interface Flags extends ClusterFlags {
  readonly dryRun?: true;
  readonly pause?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** As for `up --expect-no-changes`. */
const WOULD_MOVE = 4;
const CODES: Readonly<Record<BalanceReport["outcome"], number>> = {
  even: 0,
  done: 0,
  planned: WOULD_MOVE,
  refused: REFUSED,
  paused: REFUSED,
  cancelled: REFUSED,
};
const CODES_HELP = `
Exit codes:
    0  done, or nothing to move
    1  any other failure
    2  wrong usage, or not confirmed
    ${REFUSED}  refused or stopped early, as a broker is down or an \`up\` runs; the same command goes on later
    ${WOULD_MOVE}  --dry-run: something would move`;

/** @param confirm throws unless the answer is yes */
export function addBalanceCommand(program: Command, confirm: (question: string, flags: Flags) => Promise<void>): void {
  withClusterFlags(program.command("balance"))
    .description("Even out disk usage and traffic of the brokers, copying as few bytes as possible.")
    .argument("<stack>", "name of the stack")
    .option("--dry-run", "show the plan and change nothing")
    .addOption(new Option("--pause", "begin no more moves; those that run are finished").conflicts("dryRun"))
    .option("--yes", "don't ask for confirmation")
    .option("--json", "print the result as JSON on standard output; progress goes to standard error")
    .addHelpText("after", CODES_HELP)
    .action(async (stack: string, flags: Flags) => {
      const print = (line: string) => process.stdout.write(`${line}\n`);
      const target = { ...(await stackCluster(stack, flags)), say: flags.json ? say : print };
      const report = await balanced(target, flags, () => confirm(`Balance stack "${stack}" like this?`, flags));
      if (flags.json) print(JSON.stringify(report, null, 2));
      process.exitCode = CODES[report.outcome];
    });
}

async function balanced(target: BalanceTarget, flags: Flags, confirm: () => Promise<void>): Promise<BalanceReport> {
  if (flags.dryRun) return runBalance(target, "plan");
  if (flags.pause) {
    const stopped = await stopBalance(target);
    target.say(stopped.length > 0 ? `Stopped Job ${stopped.join(", ")}.` : "No Job is balancing.");
    return runBalance(target, "finish");
  }
  const running = await followBalance(target);
  if (running) return running;
  if (!flags.yes) {
    const planned = await runBalance(target, "plan");
    if (planned.outcome === "refused") return planned;
    // A run that was killed after its last move had begun has left throttles behind.
    if (planned.outcome === "even") return runBalance(target, "finish");
    await confirm();
  }
  say("Ctrl-C leaves the balance running; --pause stops it.");
  return runBalance(target, "move");
}
