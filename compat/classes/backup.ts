/** The KafkaBackup and KafkaBackupAhead classes, for programs that use them on their own. */

import type { BackupArgs } from "../../components/backup/agentRun.ts";
import { backupObjectNames } from "../../components/backup/location.ts";
import {
  backupCronJobObjects,
  type PreChangeBackupOptions,
  preChangeBackupJobObjects,
} from "../../components/backup/objects.ts";
import { warnAboutJobProblem } from "../../components/shared/jobs/jobProblem.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaBackup extends defineComponentClass("KafkaBackup", (args: BackupArgs) => ({
  location: args.context,
  objects: backupCronJobObjects(args),
  outputs: () => ({
    /** The names of the CronJobs that make backups, and of the CronJob that serves as the template for restore Jobs. */
    cronJobs: backupObjectNames(args.context.stack.names.brokers),
  }),
})) {}

export interface AheadArgs extends BackupArgs, PreChangeBackupOptions {}

/**
 * Makes a backup before a change, and creates the ServiceAccount that all backup pods use. A failed backup is only a
 * warning.
 */
export class KafkaBackupAhead extends defineComponentClass("KafkaBackupAhead", (args: AheadArgs) => ({
  location: args.context,
  objects: preChangeBackupJobObjects(args),
  state: (_, { one }) => {
    const job = one("Job", "job");
    warnAboutJobProblem(job, "No backup was made before this change");
    return { job: job.metadata.name };
  },
})) {}
