/** The library's side of stacks/plan/handover.ts. It gives a request to one run of the program, and receives the plans. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { NOW_ENV } from "../../stacks/maintenance/switches.ts";
import {
  HANDOVER_FORMAT,
  PLAN_FOLDER_ENV,
  type PlanReport,
  type PlanRequest,
  REPORT_SUFFIX,
  REQUEST_FILE,
} from "../../stacks/plan/handover.ts";
import { formatPlanWarnings } from "../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { platformOfRolloutStash } from "../../stacks/state/read.ts";

export interface PlanChannel {
  /** The variables with which the program finds the channel and follows the request. */
  readonly env: Readonly<Record<string, string>>;
  /** Adds fields to the request. Call it before the engine starts. */
  readonly extendRequest: (fields: PlanRequest) => void;
  readonly onEvent: (event: EngineEvent) => void;
  /** Returns the plans that have arrived, ordered by the names of their platforms. */
  readonly plans: () => PlatformPlan[];
  readonly refusals: () => SettingsProblem[];
  /** Whether there is a plan, and every platform that has registered resources has one. */
  readonly isComplete: () => boolean;
  /** If the program has logged this text for one of its plans, returns the text that may be shown. */
  readonly findPlanWarning: (logged: string) => string | undefined;
  readonly close: () => void;
}

export interface PlanChannelOptions {
  readonly request?: PlanRequest | undefined;
  readonly redact: (text: string) => string;
  /** Adds the stack and the flags that select its cluster to the commands in a text. */
  readonly completeCommands: (text: string) => string;
  /** Receives each plan no later than the first step of its platform is reported. */
  readonly onPlan?: ((plan: PlatformPlan) => void) | undefined;
}

const prepareProblem = (
  problem: SettingsProblem,
  { redact, completeCommands }: PlanChannelOptions,
): SettingsProblem => ({
  ...problem,
  ...(problem.message !== undefined && { message: completeCommands(redact(problem.message)) }),
  found: redact(problem.found),
  expected: redact(problem.expected),
  remedy: completeCommands(problem.remedy),
});

/**
 * These parts of a plan may quote an error, a log or a value in the cluster. Everything else comes from the settings, which
 * have no secrets, and no decision reads these texts.
 */
const preparePlan = (plan: PlatformPlan, options: PlanChannelOptions): PlatformPlan => ({
  ...plan,
  warnings: plan.warnings.map((warning) => prepareProblem(warning, options)),
  downPods: plan.downPods.map((text) => options.redact(text)),
  manualChanges: plan.manualChanges.map((change) => ({ ...change, description: options.redact(change.description) })),
});

export function openPlanChannel(options: PlanChannelOptions): PlanChannel {
  const { request = {}, onPlan } = options;
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-plan-"));
  const extendRequest = (fields: PlanRequest): void => {
    writeFileSync(join(folder, REQUEST_FILE), JSON.stringify({ ...request, ...fields }));
  };
  extendRequest({});
  const readFiles = new Set<string>();
  const plans: PlatformPlan[] = [];
  const refusals: SettingsProblem[] = [];
  const shownByLogged = new Map<string, string | undefined>();
  const registered = new Set<string | undefined>();

  const addPlan = (received: PlatformPlan): void => {
    const plan = preparePlan(received, options);
    const shown = formatPlanWarnings(plan);
    for (const [index, logged] of formatPlanWarnings(received).entries()) shownByLogged.set(logged, shown[index]);
    plans.push(plan);
    onPlan?.(plan);
  };
  const readNewReports = (): void => {
    for (const file of readdirSync(folder).filter((name) => name.endsWith(REPORT_SUFFIX) && !readFiles.has(name))) {
      readFiles.add(file);
      const report = JSON.parse(readFileSync(join(folder, file), "utf8")) as PlanReport & { readonly format?: number };
      if (report.format !== HANDOVER_FORMAT) continue;
      if ("plan" in report) addPlan(report.plan);
      else refusals.push(...report.refusals.map((problem) => prepareProblem(problem, options)));
    }
  };
  const afterReading =
    <A extends unknown[], R>(read: (...args: A) => R) =>
    (...args: A): R => {
      readNewReports();
      return read(...args);
    };

  return {
    // The option `now` would override the request.
    env: { [PLAN_FOLDER_ENV]: folder, ...(request.keepsWaiting && { [NOW_ENV]: "false" }) },
    extendRequest,
    onEvent: ({ resourcePreEvent }) => {
      if (resourcePreEvent === undefined) return;
      const { op, urn } = resourcePreEvent.metadata;
      const platform = op === "delete" || op === "refresh" ? undefined : platformOfRolloutStash(urn);
      if (platform === undefined) return;
      registered.add(platform.name);
      readNewReports();
    },
    plans: afterReading(() => plans.toSorted((a, b) => (a.name ?? "").localeCompare(b.name ?? "", "en"))),
    refusals: afterReading(() => refusals),
    isComplete: afterReading(
      () => plans.length > 0 && [...registered].every((name) => plans.some((plan) => plan.name === name)),
    ),
    findPlanWarning: afterReading((logged: string) => shownByLogged.get(logged)),
    close: () => {
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
