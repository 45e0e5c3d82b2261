/** Reads the pause and the repair's report, and tells whether the repair is at work. */
import type { V1CronJob } from "@kubernetes/client-node";
import { findDeploymentStart } from "../../components/repair/job/marker.ts";
import { parseRepairReport, type RepairReport } from "../../components/repair/job/report.ts";
import {
  DEPLOYMENT_MARKER_NAME,
  listSecretName,
  REPAIR_NAME,
  REVISION_ANNOTATION,
  REVISION_KEY,
} from "../../components/repair/names.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { type Pause, readPause } from "../pause/configMap.ts";
import type { StatusContext } from "./context.ts";
import { formatInterval } from "./format.ts";
import type { DeploymentProgress, PlatformStatus, RepairStatus, StatusFinding } from "./report.ts";

export interface RepairView {
  readonly pause?: Pause | undefined;
  readonly report?: RepairReport;
  /** When the last deployment began, as an ISO timestamp. */
  readonly begunAt?: string | undefined;
  /** Whether the repair's list belongs to the last deployment. Undefined if the cluster does not show that. */
  readonly isListCurrent?: boolean | undefined;
}

/** ConfigMaps that cannot be read are recorded as not seen. */
export async function readRepairView(context: StatusContext): Promise<RepairView> {
  const { kubernetes, namespace, skip } = context;
  const { core } = kubernetes;
  const readConfigMap = (name: string) =>
    core
      .readNamespacedConfigMap({ namespace, name })
      .catch(ignoreStatus(404))
      .catch(explainForbidden("get configmaps", namespace));
  const found = await Promise.all([
    readPause({ core, namespace }),
    readConfigMap(REPAIR_NAME),
    readConfigMap(DEPLOYMENT_MARKER_NAME),
  ]).catch(skip("a pause and repairs"));
  if (found === undefined) return {};
  const [pause, report, marker] = found;
  const [begun, start] = [marker?.data?.[REVISION_KEY], findDeploymentStart(marker)];
  return {
    pause,
    report: parseRepairReport(report?.data),
    begunAt: start > 0 ? new Date(start).toISOString() : undefined,
    isListCurrent: begun === undefined ? undefined : await hasListOfRevision(context, begun),
  };
}

/** Returns undefined if the account may not list Secrets, or if release 0.6.0 has written the list. */
async function hasListOfRevision(
  { kubernetes, namespace }: StatusContext,
  revision: string,
): Promise<boolean | undefined> {
  const name = listSecretName(0);
  const query = { namespace, fieldSelector: `metadata.name=${name}` };
  const secrets = await kubernetes.metadata.listNamespacedSecret(query).catch(() => undefined);
  if (secrets === undefined) return undefined;
  const list = secrets.items.find(({ metadata }) => metadata?.name === name);
  if (list === undefined) return false;
  const listed = list.metadata?.annotations?.[REVISION_ANNOTATION];
  return listed === undefined ? undefined : listed === revision;
}

/** Returns undefined if the stack has no repair, or if its CronJob cannot be seen and it has repaired nothing. */
export function summarizeRepair(
  { pause, report, begunAt, isListCurrent }: RepairView,
  cronJobs: readonly V1CronJob[],
  deployment: DeploymentProgress,
): RepairStatus | undefined {
  const cronJob = cronJobs.find(({ metadata }) => metadata?.name === REPAIR_NAME);
  const recent = report?.repairs ?? [];
  if (!cronJob) return recent.length > 0 ? { state: "unknown", recent } : undefined;
  if (cronJob.spec.suspend) return { state: "suspended", recent };
  if (!report) return { state: "unknown", recent };
  if (pause) return { state: "paused", recent };
  if (isListCurrent === undefined && deployment === "unknown") return { state: "unknown", recent };
  const isWaiting = !(isListCurrent ?? (deployment !== "running" && deployment !== "unfinished"));
  return isWaiting ? { state: "waiting", waitingSince: begunAt, recent } : { state: "on", recent };
}

/** The Pulumi state does not show every deployment that was killed, for example if it changed no setting. */
export function findRepairProblems(
  { repair, deployment }: Pick<PlatformStatus, "repair" | "deployment">,
  { command }: Pick<StatusContext, "command">,
): StatusFinding[] {
  if (repair?.state !== "waiting" || deployment !== "finished") return [];
  return [
    {
      message: "Nothing is repaired, because the repair has no list of the last deployment's objects.",
      detail: "That deployment may have been killed. To write the list, run:",
      command: command("up", "--refresh"),
    },
  ];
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
