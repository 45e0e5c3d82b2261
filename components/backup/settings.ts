/** The part of the schema that says where backups go, of what, how often, and how long they stay. */

import * as z from "zod";
import type { PartStack } from "../shared/part.ts";
import type { RegistryKind } from "../shared/services.ts";
import { bucketKeys } from "../shared/settings/bucket.ts";
import { type SettingsOf, section, switchable } from "../shared/settings/section.ts";
import { duration, quantity } from "../shared/settings/values.ts";
import { ARCHIVE_SCHEDULES, type ArchiveInterval, KMS_KEY, OIDC_PROVIDER } from "./values.ts";

export const backupSettings = section({
  key: "backup",
  description: "Backups to S3",
  schema: switchable({
    ...bucketKeys,
    bucket: bucketKeys.bucket.meta({ description: "S3 bucket that exists; null makes one on AWS" }),
    oidcProvider: z
      .string()
      .regex(OIDC_PROVIDER, { error: 'expected an ARN such as "arn:aws:iam::123456789012:oidc-provider/…"' })
      .nullable()
      .meta({ description: "IAM OIDC provider of the EKS cluster, for the IAM role (IRSA); null for none" }),
    kmsKey: z
      .string()
      .regex(KMS_KEY, { error: 'expected an ARN such as "arn:aws:kms:eu-central-1:123456789012:key/…"' })
      .nullable()
      .meta({ description: "KMS key that encrypts the bucket on AWS, which the role may use; null for S3's own keys" }),
    prefix: z.string().nullable().meta({ description: "Folder in the bucket; null for <environment>/<namespace>" }),
    schedule: z.string().meta({ description: "Cron schedule of backups, in UTC" }),
    keep: duration.meta({
      description: "How long backups of metadata stay; the newest seven stay in any case, and so do archived records",
    }),
    topics: z
      .array(z.string().min(1))
      .meta({ description: "Topics whose records are archived in the bucket too, by their names" }),
    archiveEvery: z
      .enum(Object.keys(ARCHIVE_SCHEDULES) as [ArchiveInterval, ...ArchiveInterval[]])
      .meta({ description: "Time between two runs of the archive: newer records are only in Kafka" }),
    drill: z.strictObject({
      enabled: z.boolean().meta({
        description: "Restore a sample of each archived topic by schedule, compare it, and delete it again",
      }),
      schedule: z.string().meta({ description: "Cron schedule, in UTC" }),
      sample: quantity.meta({
        description: "About how much of each topic's archive is restored at a time; the next run continues after it",
      }),
    }),
  }),
  defaults: {
    enabled: false,
    bucket: null,
    region: null,
    endpoint: null,
    secret: null,
    oidcProvider: null,
    kmsKey: null,
    prefix: null,
    // Ours: by night in Europe and America, off the full hour; a month of backups.
    schedule: "17 2 * * *",
    keep: "30d",
    topics: [],
    archiveEvery: "1h", // ours: a run makes an object a partition, and thousands of them a day serve nobody
    drill: { enabled: true, schedule: "47 3 * * *", sample: "64Mi" }, // ours: after the backup, and some seconds a topic
  },
});

export type BackupSettings = SettingsOf<typeof backupSettings>;

export interface BackupStack extends PartStack {
  readonly backup: BackupSettings;
  readonly environment: string;
  readonly schemaRegistry: {
    readonly enabled: boolean;
    readonly distribution: RegistryKind;
    readonly applicationsRegister: boolean;
  };
}
