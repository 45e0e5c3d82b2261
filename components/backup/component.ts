/** KafkaBackup and KafkaBackupAhead for programs that use them alone. */
import { component } from "../shared/component.ts";
import { warnOfProblem } from "../shared/jobs/jobProblem.ts";
import { type Ahead, aheadObjects, backupPods } from "./objects.ts";
import { backupNames } from "./part.ts";
import type { BackupArgs } from "./run.ts";

export class KafkaBackup extends component("KafkaBackup", (args: BackupArgs) => ({
  place: args.context,
  objects: backupPods(args),
  outputs: () => ({
    /** Names of the CronJobs: what makes backups, and what Jobs that restore one are made from. */
    cronJobs: backupNames(args.context.stack.names.brokers),
  }),
})) {}

export interface AheadArgs extends BackupArgs, Ahead {}

/** A backup before a change, with the account that all pods of backups run under. Whatever goes wrong with it is a warning. */
export class KafkaBackupAhead extends component("KafkaBackupAhead", (args: AheadArgs) => ({
  place: args.context,
  objects: aheadObjects(args),
  state: (_, { one }) => {
    const job = one("Job", "job");
    warnOfProblem(job, "No backup was made before this change");
    return { job: job.metadata.name };
  },
})) {}
