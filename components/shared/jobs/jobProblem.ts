/** What a Job could not do though it succeeded, as a warning of the `up` that ran it. */
import type * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { JOB_PROBLEM } from "./problemAnnotation.ts";

/** By how much the clocks of the cluster and of this machine may differ. */
const SKEW_MS = 120_000;

interface RunJob {
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly completionTime?: string | undefined;
}

/** What a Job has to say that ended after this moment: the state keeps the words of an older one when the cause is long gone. */
export function newProblem({ annotations, completionTime = "" }: RunJob, begun: number): string | undefined {
  return Date.parse(completionTime) > begun - SKEW_MS ? annotations?.[JOB_PROBLEM] : undefined;
}

/** @param what it could not do, as the beginning of the warning */
export function warnOfProblem(job: k8s.batch.v1.Job, what: string): void {
  pulumi.all([job.metadata, job.status]).apply(([metadata, status]) => {
    // Where nothing has run, as in a rendering, there is no status.
    const { completionTime } = (status as RunJob | undefined) ?? {};
    const problem = newProblem({ annotations: metadata.annotations, completionTime }, performance.timeOrigin);
    if (problem !== undefined) void pulumi.log.warn(`${what}: ${problem}`, job);
  });
}
