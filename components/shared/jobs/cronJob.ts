/**
 * Defines what the platform's CronJobs have in common. They never run concurrently, and their schedules are in UTC on
 * every cluster.
 */
import type { types } from "@pulumi/kubernetes";
import type { oneShotJobSpec } from "./contentJob.ts";

/**
 * A schedule that never fires (February 31). It is for suspended CronJobs whose Jobs are only started by a command,
 * because Kubernetes requires a schedule even for those.
 */
export const NEVER_SCHEDULE = "0 0 31 2 *";

/**
 * Returns the spec of a CronJob.
 * @param suspend whether its Jobs are only started manually
 */
export const cronJobSpec = (schedule: string, job: ReturnType<typeof oneShotJobSpec>, suspend = false) =>
  ({
    schedule,
    // Set the time zone explicitly. Otherwise the schedule would follow the time zone of kube-controller-manager, which
    // differs between clusters.
    timeZone: "Etc/UTC",
    // A refresh and the repair resume a suspended CronJob only if the field is stated.
    suspend,
    concurrencyPolicy: "Forbid",
    startingDeadlineSeconds: 3600,
    successfulJobsHistoryLimit: 1,
    failedJobsHistoryLimit: 3,
    jobTemplate: { spec: job },
  }) satisfies types.input.batch.v1.CronJobSpec;
