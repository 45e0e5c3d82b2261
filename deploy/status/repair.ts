/** Reads the pause and the repair's report, and tells whether the repair is at work. */
import type { V1CronJob } from "@kubernetes/client-node";
import { parseRepairReport, type RepairReport } from "../../components/repair/job/report.ts";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { type Pause, readPause } from "../pause/configMap.ts";
import type { StatusContext } from "./context.ts";
import { formatInterval } from "./format.ts";
import type { PlatformStatus, RepairStatus, StatusFinding } from "./report.ts";

export interface RepairView {
  readonly pause?: Pause | undefined;
  readonly report?: RepairReport;
}

/** ConfigMaps that cannot be read are recorded as not seen. */
export async function readRepairView({ kubernetes: { core }, namespace, skip }: StatusContext): Promise<RepairView> {
  const readReport = core
    .readNamespacedConfigMap({ namespace, name: REPAIR_NAME })
    .catch(ignoreStatus(404))
    .catch(explainForbidden("get configmaps", namespace));
  const found = await Promise.all([readPause({ core, namespace }), readReport]).catch(skip("a pause and repairs"));
  return found ? { pause: found[0], report: parseRepairReport(found[1]?.data) } : {};
}

/** Returns undefined if the stack has no repair, or if its CronJob cannot be seen and it has repaired nothing. */
export function summarizeRepair(
  { pause, report }: RepairView,
  cronJobs: readonly V1CronJob[],
): RepairStatus | undefined {
  const cronJob = cronJobs.find(({ metadata }) => metadata?.name === REPAIR_NAME);
  const recent = report?.repairs ?? [];
  if (!cronJob) return recent.length > 0 ? { state: "unknown", recent } : undefined;
  if (cronJob.spec.suspend) return { state: "suspended", recent };
  if (!report) return { state: "unknown", recent };
  return { state: pause ? "paused" : "on", recent };
}

export function findRepairWarnings(
  { pause, repair, checkedAt }: Pick<PlatformStatus, "pause" | "repair" | "checkedAt">,
  { report }: RepairView,
  { command, kubectl }: StatusContext,
): StatusFinding[] {
  const warnings: StatusFinding[] = [];
  if (pause)
    warnings.push({
      message: `The stack has been paused for ${formatInterval(pause.since, checkedAt)} (${pause.reason}).`,
      detail: `Nothing is repaired, and unattended deployments are refused. ${
        pause.command === undefined
          ? "When the work is finished, run:"
          : `If \`${pause.command}\` is no longer running, run it again. To give it up instead, run:`
      }`,
      command: command("resume"),
    });
  if (repair?.state === "suspended")
    warnings.push({
      message: `CronJob ${REPAIR_NAME} is suspended, so nothing is repaired.`,
      command: kubectl(`patch cronjob ${REPAIR_NAME} -p '{"spec":{"suspend":false}}'`),
    });
  return [...warnings, ...(report?.warnings ?? []).map((message) => ({ message }))];
}
