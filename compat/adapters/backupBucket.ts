/** Derives the backup bucket's name from a cluster id that the caller provides. */
import * as pulumi from "@pulumi/pulumi";
import {
  type BucketSettingsView,
  backupBucketName,
  GENERATED_BACKUP_NAME,
} from "../../components/backup/bucketAccess.ts";
import { withOutputs } from "./outputs.ts";

interface ClusterIdArgs {
  readonly clusterId: pulumi.Output<string>;
}

export const ownName = ({ clusterId }: ClusterIdArgs): pulumi.Output<string> =>
  pulumi.output(withOutputs(GENERATED_BACKUP_NAME, clusterId));

/** One release passed a component's context, and the other passed the settings. */
export const bucketOf = (
  source: Pick<BucketSettingsView, "backup"> | (ClusterIdArgs & { readonly stack: BucketSettingsView }),
): pulumi.Input<string> =>
  "backup" in source ? backupBucketName(source) : withOutputs(backupBucketName(source.stack), source.clusterId);
