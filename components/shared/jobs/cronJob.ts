/** What the platform's CronJobs have in common: one run at a time, and schedules that are in UTC on every cluster. */
import type { types } from "@pulumi/kubernetes";
import type { jobSpec } from "./contentJob.ts";

/** The schedule of a suspended CronJob, whose Jobs only a command starts: it needs one, and February 31 never comes. */
export const NEVER = "0 0 31 2 *";

/** @param suspend only a person starts its Jobs; default false */
export const cronJobSpec = (schedule: string, job: ReturnType<typeof jobSpec>, suspend?: boolean) =>
  ({
    schedule,
    // Otherwise that of kube-controller-manager, which is its host's where it runs as a process.
    timeZone: "Etc/UTC",
    ...(suspend === undefined ? {} : { suspend }),
    concurrencyPolicy: "Forbid",
    startingDeadlineSeconds: 3600,
    successfulJobsHistoryLimit: 1,
    failedJobsHistoryLimit: 3,
    jobTemplate: { spec: job },
  }) satisfies types.input.batch.v1.CronJobSpec;
