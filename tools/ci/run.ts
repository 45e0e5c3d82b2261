/** Runs `npm test`, and then as many entries of the test plan as there is time for. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { countTestResults, loadTestResults } from "../../test/support/reporting/results.ts";
import { gitOutput, isCommit } from "../testPlan/git.ts";
import { readPlan, tierOf } from "../testPlan/plan.ts";
import { type CommandLine, runCommand } from "../testPlan/runCommand.ts";
import { recordResults, runEntry } from "../testPlan/runEntry.ts";
import { describeChangeSize } from "./changeSize.ts";
import { chooseEntries, type EntryChoice, findLastTestedCommit } from "./chooseEntries.ts";
import { readHistory, rememberPassedCommit, rememberRun } from "./history.ts";
import { type CiReport, countFailures, formatReport, isMandatory, type StepResult } from "./report.ts";
import type { ScheduledEntry } from "./schedule.ts";

/** The commands that a run uses in addition to the test files. */
export interface CiCommands {
  /** README's test command. */
  readonly test: CommandLine;
  readonly startCluster: CommandLine;
  readonly stopCluster: CommandLine;
  /** The command that a tier needs before its first file, by the tier's name. */
  readonly prepareTier: Readonly<Record<string, CommandLine>>;
  readonly checkConformance: CommandLine;
}

export interface CiOptions extends EntryChoice {
  readonly commands: CiCommands;
  readonly historyFile: string;
  /** The time that has been used before this process started. */
  readonly usedSeconds: number;
  /** A file that may be skipped starts only if it is expected to end within this time. */
  readonly targetSeconds: number;
  /** A command that is still running after this time is stopped and counts as failed. */
  readonly deadlineSeconds: number;
  /** Stops at the first failure, without running the file again. */
  readonly bail?: boolean | undefined;
  /** Writes the results to the plan. */
  readonly record?: boolean | undefined;
  /** Only prints the order of the files. */
  readonly list?: boolean | undefined;
}

const RESULTS_FOLDER = "dist/test-results";
/** Matches the error of `assertIntactDelivery`. A slow machine never explains a lost record, so one failure is enough. */
const LOST_RECORDS = /acknowledged records: [1-9]\d* lost/;

/** @returns the exit code */
export async function runCi(options: CiOptions): Promise<number> {
  const plan = readPlan(options.root);
  const history = readHistory(options.historyFile);
  const schedule = chooseEntries(plan, history, options);
  if (options.list) {
    for (const { entry, reason, expectedSeconds } of schedule)
      console.log(`${reason.padEnd(8)} ${String(expectedSeconds).padStart(5)} s  ${entry.name}`);
    return 0;
  }
  const unscheduled = plan.filter(({ name }) => !schedule.some(({ entry }) => entry.name === name));
  const base = options.base ?? findLastTestedCommit(options.root, plan, history);
  const changeSize = base !== undefined && isCommit(options.root, base) ? describeChangeSize(options.root, base) : [];
  return await new CiRun(options, { steps: [], retried: [], skipped: [], unscheduled, changeSize }).run(schedule);
}

class CiRun {
  readonly #options: CiOptions;
  readonly #report: CiReport;
  readonly #preparedTiers = new Set<string>();
  /** The actual and the expected time of the files that have passed, which show whether this machine is slow. */
  readonly #pace = { actual: 0, expected: 0 };

  constructor(options: CiOptions, report: CiReport) {
    this.#options = options;
    this.#report = report;
  }

  async run(schedule: readonly ScheduledEntry[]): Promise<number> {
    const { root, commands, names, firstClass, historyFile } = this.#options;
    rmSync(join(root, RESULTS_FOLDER), { recursive: true, force: true });
    // The cache may hold the cluster of an earlier run, whose stacks would use the CPU that the tests need.
    await this.#stopCluster();
    try {
      if (names.length === 0) await this.#runUnitTests();
      const hasCluster = !this.#shouldBail() && (await this.#runStep(commands.startCluster));
      // One file runs at a time. On two cores, two files side by side each take more than twice as long, and time out.
      for (const scheduled of schedule) {
        if (hasCluster && !this.#shouldBail() && this.#hasTimeFor(scheduled)) await this.#runScheduled(scheduled);
        else this.#report.skipped.push(scheduled);
      }
    } finally {
      await this.#stopCluster();
    }
    if (names.length === 0 && countFailures(this.#report) === 0) await this.#runStep(commands.checkConformance);
    console.log(formatReport(this.#report, Math.round(this.#elapsed())));
    if (countFailures(this.#report) > 0) return 1;
    if (names.length === 0 && !firstClass) rememberPassedCommit(historyFile, gitOutput(root, "rev-parse", "HEAD"));
    return 0;
  }

  #elapsed(): number {
    return this.#options.usedSeconds + process.uptime();
  }

  #timeLeft(): number {
    return this.#options.deadlineSeconds - this.#elapsed();
  }

  #shouldBail(): boolean {
    return this.#options.bail === true && countFailures(this.#report) > 0;
  }

  #expectedHere({ expectedSeconds }: ScheduledEntry): number {
    const { actual, expected } = this.#pace;
    return expectedSeconds * Math.max(1, actual / Math.max(1, expected));
  }

  #hasTimeFor(scheduled: ScheduledEntry): boolean {
    if (isMandatory(scheduled)) return this.#timeLeft() > 0;
    return this.#elapsed() + this.#expectedHere(scheduled) <= this.#options.targetSeconds;
  }

  async #stopCluster(): Promise<void> {
    await runCommand(this.#options.root, this.#options.commands.stopCluster, 60);
  }

  async #runCommand(command: CommandLine): Promise<StepResult> {
    const title = command.join(" ");
    console.log(`\n== ${title}`);
    const { succeeded, seconds } = await runCommand(this.#options.root, command, this.#timeLeft());
    return { title, seconds, passed: 0, failed: succeeded ? 0 : 1, tests: [] };
  }

  /** @returns whether the command succeeded */
  async #runStep(command: CommandLine): Promise<boolean> {
    const step = await this.#runCommand(command);
    this.#report.steps.push(step);
    return step.failed === 0;
  }

  async #runUnitTests(): Promise<void> {
    const step = await this.#runCommand(this.#options.commands.test);
    const tests = loadTestResults(join(this.#options.root, RESULTS_FOLDER));
    const { passed, failed, skipped } = countTestResults(tests);
    this.#report.steps.push({ ...step, tests, passed, failed: Math.max(step.failed, failed + skipped) });
  }

  async #runScheduled(scheduled: ScheduledEntry): Promise<void> {
    const tier = tierOf(scheduled.entry);
    const prepare = this.#options.commands.prepareTier[tier];
    if (prepare && !this.#preparedTiers.has(tier)) await this.#runStep(prepare);
    this.#preparedTiers.add(tier);
    const first = await this.#runEntry(scheduled);
    // A broken product fails again, but a machine that stalled does not. The report still lists the first failure.
    const mayRetry = !this.#options.bail && !first.tests.some(({ why = "" }) => LOST_RECORDS.test(why));
    if (first.failed > 0 && mayRetry && this.#expectedHere(scheduled) < this.#timeLeft()) {
      this.#report.retried.push(first);
      this.#report.steps.push(await this.#runEntry(scheduled));
    } else {
      this.#report.steps.push(first);
    }
  }

  async #runEntry({ entry, reason, expectedSeconds }: ScheduledEntry): Promise<StepResult> {
    const { root, historyFile, bail, record } = this.#options;
    const title = `${entry.name} (${reason})`;
    console.log(`\n== ${title}`);
    const { run, tests } = await runEntry(root, entry, {
      mochaArguments: bail ? ["--bail"] : [],
      limitSeconds: this.#timeLeft(),
    });
    rememberRun(historyFile, entry.name, run);
    if (record) recordResults(root, entry.name, run);
    if (run.failed === undefined) {
      this.#pace.actual += run.seconds;
      this.#pace.expected += expectedSeconds;
    }
    return { title, seconds: run.seconds, passed: run.passed, failed: run.failed ?? 0, tests };
  }
}
