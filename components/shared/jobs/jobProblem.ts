/** Shows a warning during the deployment if a Job succeeded but could not do all of its work. */
import type * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { JOB_PROBLEM_ANNOTATION } from "./problemAnnotation.ts";

/** The largest expected difference between the cluster's clock and the local clock. */
const MAX_CLOCK_SKEW_MS = 120_000;

interface CompletedJob {
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly completionTime?: string | undefined;
}

/**
 * Returns the problem that a Job reported, if the Job finished after `startTime`. Older reports are ignored, because
 * the state keeps them long after the cause is gone.
 */
export function findRecentJobProblem(
  { annotations, completionTime = "" }: CompletedJob,
  startTime: number,
): string | undefined {
  return Date.parse(completionTime) > startTime - MAX_CLOCK_SKEW_MS ? annotations?.[JOB_PROBLEM_ANNOTATION] : undefined;
}

/**
 * Logs the problem that a Job reported as a Pulumi warning.
 * @param prefix the start of the warning, which says what the Job could not do
 */
export function warnAboutJobProblem(job: k8s.batch.v1.Job, prefix: string): void {
  pulumi.all([job.metadata, job.status]).apply(([metadata, status]) => {
    // There is no status if the Job has not run, as when manifests are only rendered.
    const { completionTime } = (status as CompletedJob | undefined) ?? {};
    const problem = findRecentJobProblem({ annotations: metadata.annotations, completionTime }, performance.timeOrigin);
    if (problem !== undefined) void pulumi.log.warn(`${prefix}: ${problem}`, job);
  });
}
