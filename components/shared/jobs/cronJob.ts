/**
 * Defines what the platform's CronJobs have in common. They never run concurrently, and their schedules are in UTC on
 * every cluster.
 */
import type { types } from "@pulumi/kubernetes";
import type { oneShotJobSpec } from "./contentJob.ts";

/**
 * The schedule for a suspended CronJob whose Jobs are only started by a command. A schedule is required, and February
 * 31 never comes.
 */
export const NEVER_SCHEDULE = "0 0 31 2 *";

/**
 * Returns the spec of a CronJob.
 * @param suspend whether its Jobs are only started manually; defaults to false
 */
export const cronJobSpec = (schedule: string, job: ReturnType<typeof oneShotJobSpec>, suspend?: boolean) =>
  ({
    schedule,
    // The default is the time zone of kube-controller-manager, which is the host's time zone if it runs as a plain
    // process.
    timeZone: "Etc/UTC",
    ...(suspend === undefined ? {} : { suspend }),
    concurrencyPolicy: "Forbid",
    startingDeadlineSeconds: 3600,
    successfulJobsHistoryLimit: 1,
    failedJobsHistoryLimit: 3,
    jobTemplate: { spec: job },
  }) satisfies types.input.batch.v1.CronJobSpec;
