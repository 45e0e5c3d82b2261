/**
 * Exchanges plans between the program and the deploy library, through files in a folder that the library creates for each
 * run of the engine. The engine's own channels are unsuitable, because it rewrites messages and sends them to the backend.
 * Plain `pulumi` provides no folder, so the program then reads and writes nothing.
 */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shortDigest } from "../../components/shared/digest.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { PlatformPlan } from "./types.ts";

export const PLAN_FOLDER_ENV = "KAFKA_PLATFORM_PLAN_FOLDER";
/** The library and the program may come from different releases. Increase this number if a file changes its meaning. */
export const HANDOVER_FORMAT = 1;
export const REQUEST_FILE = "request.json";
export const REPORT_SUFFIX = ".report.json";

/** What the library tells the program. */
export interface PlanRequest {
  /**
   * The losses that the change causes in Kafka, where the comparison of the settings lists another value or nothing. The
   * library reads Kafka only for the unnamed platform.
   */
  readonly corrections?: readonly string[];
  /** The plans that somebody has seen, one for each platform. The deployment must keep to them. */
  readonly confirmed?: readonly PlatformPlan[];
  /** Holds the restarts although a maintenance window is open, because the approved plan was made before it opened. */
  readonly keepsWaiting?: boolean;
  /**
   * Whether the stored objects show what the engine compares and would send for an ignored field. They do not if the
   * engine refreshes, or after a failed update, which stores the new inputs in the object but keeps the old ones for the
   * engine. Ignoring a field would then leave its change out. With plain `pulumi`, the answer is not known.
   */
  readonly isStateReliable?: boolean;
}

/** What the program tells the library about one platform. */
export type PlanReport = { readonly plan: PlatformPlan } | { readonly refusals: readonly SettingsProblem[] };

/** Whether the deploy library runs the program, and so shows the plan itself. */
export const hasPlanReader = (): boolean => Boolean(process.env[PLAN_FOLDER_ENV]);

export function readPlanRequest(): PlanRequest {
  const folder = process.env[PLAN_FOLDER_ENV];
  return folder ? (JSON.parse(readFileSync(join(folder, REQUEST_FILE), "utf8")) as PlanRequest) : {};
}

export function writePlanReport(platform: string | undefined, report: PlanReport): void {
  const folder = process.env[PLAN_FOLDER_ENV];
  if (!folder) return;
  const file = join(folder, shortDigest([platform, "plan" in report]));
  // The library reads the folder while the program runs, so a report must appear as a whole.
  writeFileSync(file, JSON.stringify({ format: HANDOVER_FORMAT, ...report }));
  renameSync(file, file + REPORT_SUFFIX);
}
