/** Creates the backup components under the resource names that they have in a stack. */
import * as pulumi from "@pulumi/pulumi";
import type { BackupArgs } from "../../../components/backup/agentRun.ts";
import { backupKeyPrefix, findMissingBackupSetting } from "../../../components/backup/location.ts";
import { OIDC_PROVIDER_ARN_PATTERN } from "../../../components/backup/values.ts";
import { KafkaBackup, KafkaBackupAhead } from "../../classes/backup.ts";
import { backupInAws } from "../backupAws.ts";
import { bucketOf, ownName } from "../backupBucket.ts";
import { withOutputs } from "../outputs.ts";
import type { PartOutputs } from "../parts/types.ts";

/** @param change differs for each change of the stack, so that each change gets a backup */
export function beforeChange(context: BackupArgs["context"], change: string): pulumi.Resource[] {
  const { backup } = context.stack;
  if (findMissingBackupSetting(backup)) return [];
  const [, partition = "", account = ""] = OIDC_PROVIDER_ARN_PATTERN.exec(backup.oidcProvider ?? "") ?? [];
  const role =
    backup.secret === null ? pulumi.interpolate`arn:${partition}:iam::${account}:role/${ownName(context)}` : undefined;
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- defineComponentClass extends ComponentResource.
  return [new KafkaBackupAhead("backup-ahead", { context, bucket: bucketOf(context), role, change }, context.options)];
}

export function make(context: BackupArgs["context"]): PartOutputs {
  const { stack, namespace, clusterId, options } = context;
  const { backup } = stack;
  if (findMissingBackupSetting(backup)) return { outputs: {} };
  const bucket = bucketOf(context);
  new KafkaBackup("backup", { context, bucket }, options);
  backupInAws(stack, context.labels("kafka"), {
    scope: { prefix: "", options: {} },
    provider: undefined,
    text: (text) => pulumi.output(withOutputs(text, clusterId)),
    namespace,
    // Pulumi also accepts an Output of resources as an element of this list.
    dependsOn: [options.dependsOn ?? []].flat() as pulumi.Resource[],
  });
  const location = pulumi.interpolate`${backup.endpoint ?? "s3:/"}/${bucket}/${backupKeyPrefix(backup, stack)}`;
  return { outputs: { backups: location } };
}
