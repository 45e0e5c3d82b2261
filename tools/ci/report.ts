/** Collects the results of a CI run, and formats the summary with which the run ends. */
import { formatTestCounts, type StoredTestResult } from "../../test/support/reporting/results.ts";
import type { PlanEntry } from "../testPlan/plan.ts";
import type { ScheduledEntry } from "./schedule.ts";

/** A command or a test file that has run. */
export interface StepResult {
  readonly title: string;
  readonly seconds: number;
  readonly passed: number;
  /** A step that fails without a failed test, as after a type error or a crash, counts as one failed test. */
  readonly failed: number;
  readonly tests: readonly StoredTestResult[];
}

export interface CiReport {
  readonly steps: StepResult[];
  /** The first attempts of the files that were run again. */
  readonly retried: StepResult[];
  /** The entries that the run wanted to try, but did not start. */
  readonly skipped: ScheduledEntry[];
  /** The entries that were not part of the run. */
  readonly unscheduled: readonly PlanEntry[];
  /** The lines that describe how much the change adds. */
  readonly changeSize: readonly string[];
}

export const isMandatory = ({ reason }: ScheduledEntry): boolean => reason === "always" || reason === "named";

const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

/** A mandatory entry that was skipped counts as one failed test. */
export const countFailures = ({ steps, skipped }: CiReport): number =>
  total(steps.map(({ failed }) => failed)) + skipped.filter(isMandatory).length;

const section = (title: string, lines: readonly string[]): string[] => (lines.length > 0 ? ["", title, ...lines] : []);

function describeFailures({ title, failed, tests }: StepResult): string[] {
  const failures = tests.filter(({ state }) => state === "failed");
  if (failures.length === 0) return failed > 0 ? [`  ${title}`] : [];
  return failures.map((test) => `  ${test.file}: ${test.title}\n    ${(test.why ?? "").replaceAll("\n", "\n    ")}`);
}

/** The failures and the counts come last, because a reader may see only the end of the output. */
export function formatReport(report: CiReport, seconds: number): string {
  const { steps, retried, skipped, unscheduled, changeSize } = report;
  const names = (matches: (scheduled: ScheduledEntry) => boolean): string[] => {
    const found = skipped.filter(matches).map(({ entry }) => entry.name);
    return found.length > 0 ? [`  ${found.join(" ")}`] : [];
  };
  const notRun = [...skipped.map(({ entry }) => entry), ...unscheduled];
  return [
    "",
    ...changeSize,
    ...section(
      `Durations, ${seconds} s in total:`,
      steps.map((step) => `${String(step.seconds).padStart(6)} s  ${step.title}`),
    ),
    ...section(
      "The change selects these files, but they did not run. Run them with `.ci/run <names>`:",
      names(({ reason }) => reason === "changed"),
    ),
    ...section("These tests failed, so their files were run again:", retried.flatMap(describeFailures)),
    ...section("These files must run, but did not:", names(isMandatory)),
    ...section("Failed:", steps.flatMap(describeFailures)),
    "",
    formatTestCounts({
      passed: total(steps.map(({ passed }) => passed)),
      failed: countFailures(report),
      skipped: total(notRun.map(({ last }) => (last ? last.passed + (last.failed ?? 0) : 1))),
    }),
  ].join("\n");
}
