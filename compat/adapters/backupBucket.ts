/** Derives the backup bucket's name from a cluster id that the caller provides. */
import * as pulumi from "@pulumi/pulumi";
import {
  type BucketSettingsView,
  backupBucketName,
  GENERATED_BACKUP_NAME,
} from "../../components/backup/bucketAccess.ts";
import { deferredValuesToOutputs } from "./outputs.ts";

interface ClusterIdArgs {
  readonly clusterId: pulumi.Output<string>;
}

export const generatedBackupBucketName = ({ clusterId }: ClusterIdArgs): pulumi.Output<string> =>
  pulumi.output(deferredValuesToOutputs(GENERATED_BACKUP_NAME, clusterId));

/** One release passed a component's context, and the other passed the settings. */
export const resolveBackupBucket = (
  source: Pick<BucketSettingsView, "backup"> | (ClusterIdArgs & { readonly stack: BucketSettingsView }),
): pulumi.Input<string> =>
  "backup" in source
    ? backupBucketName(source)
    : deferredValuesToOutputs(backupBucketName(source.stack), source.clusterId);
