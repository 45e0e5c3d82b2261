/**
 * Implements `npm run deploy -- balance`, which shows the brokers' imbalance and the smallest plan, asks for
 * confirmation and moves replicas. It does not need the Pulumi engine.
 */
import { type Command, Option } from "commander";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import { type BalanceJobLocation, followBalanceJob, runBalanceJob, stopBalanceJobs } from "../cluster/balance.ts";
import { printStderr } from "./arguments.ts";
import { addClusterFlags, type ClusterFlags, resolveStackCluster } from "./clusterFlags.ts";
import { EXIT_REFUSED } from "./exitCodes.ts";

interface Flags extends ClusterFlags {
  readonly dryRun?: true;
  readonly pause?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** `up --expect-no-changes` uses the same exit code. */
const EXIT_WOULD_MOVE = 4;
const EXIT_CODES: Readonly<Record<BalanceReport["outcome"], number>> = {
  even: 0,
  done: 0,
  planned: EXIT_WOULD_MOVE,
  refused: EXIT_REFUSED,
  paused: EXIT_REFUSED,
  cancelled: EXIT_REFUSED,
};
const EXIT_CODES_HELP = `
Exit codes:
    0  done, or nothing to move
    1  any other failure
    2  wrong usage, or not confirmed
    ${EXIT_REFUSED}  refused or stopped early, as a broker is down or an \`up\` runs; the same command goes on later
    ${EXIT_WOULD_MOVE}  --dry-run: something would move`;

/**
 * Adds the `balance` subcommand.
 * @param confirm throws unless the user answers yes
 */
export function addBalanceCommand(program: Command, confirm: (question: string, flags: Flags) => Promise<void>): void {
  addClusterFlags(program.command("balance"))
    .description("Even out disk usage and traffic of the brokers, copying as few bytes as possible.")
    .argument("<stack>", "name of the stack")
    .option("--dry-run", "show the plan and change nothing")
    .addOption(new Option("--pause", "begin no more moves; those that run are finished").conflicts("dryRun"))
    .option("--yes", "don't ask for confirmation")
    .option("--json", "print the result as JSON on standard output; progress goes to standard error")
    .addHelpText("after", EXIT_CODES_HELP)
    .action(async (stack: string, flags: Flags) => {
      const print = (line: string) => process.stdout.write(`${line}\n`);
      const target = { ...(await resolveStackCluster(stack, flags)), say: flags.json ? printStderr : print };
      const report = await runBalanceFlow(target, flags, () => confirm(`Balance stack "${stack}" like this?`, flags));
      if (flags.json) print(JSON.stringify(report, null, 2));
      process.exitCode = EXIT_CODES[report.outcome];
    });
}

async function runBalanceFlow(
  target: BalanceJobLocation,
  flags: Flags,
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
  if (!flags.yes) {
    const planned = await runBalanceJob(target, "plan");
    if (planned.outcome === "refused") return planned;
    // A run that was killed after starting its last move leaves throttles behind, and `finish` removes them.
    if (planned.outcome === "even") return runBalanceJob(target, "finish");
    await confirm();
  }
  printStderr("Ctrl-C leaves the balance running; --pause stops it.");
  return runBalanceJob(target, "move");
}
