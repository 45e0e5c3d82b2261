/** The `backup` settings: where backups go, what they contain, how often they run and how long they are kept. */

import * as z from "zod";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { SchemaRegistryKind } from "../shared/services.ts";
import { s3BucketSchemaFields } from "../shared/settings/bucket.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { durationSchema, quantitySchema } from "../shared/settings/values.ts";
import { ARCHIVE_SCHEDULES, type ArchiveInterval, KMS_KEY_ARN_PATTERN, OIDC_PROVIDER_ARN_PATTERN } from "./values.ts";

export const backupSettings = defineSettingsSection({
  key: "backup",
  description: "Backups to S3",
  schema: schemaWithEnabledFlag({
    enabled: z
      .boolean()
      .meta({ description: "Whether to back up topic configs, ACLs, quotas, consumer offsets and schemas to S3" }),
    ...s3BucketSchemaFields,
    bucket: s3BucketSchemaFields.bucket.meta({
      description: "Name of an existing S3 bucket. If null, the stack creates a bucket on AWS",
    }),
    oidcProvider: z
      .string()
      .regex(OIDC_PROVIDER_ARN_PATTERN, {
        error: 'expected an ARN such as "arn:aws:iam::123456789012:oidc-provider/…"',
      })
      .nullable()
      .meta({
        description:
          "ARN of the EKS cluster's IAM OIDC provider. Set it to access the bucket through an IAM role for service accounts (IRSA)",
      }),
    podIdentity: z.boolean().meta({
      description:
        "Whether to access the bucket through EKS Pod Identity instead of IRSA or a Secret. You must create the association for the backups' ServiceAccount",
    }),
    kmsKey: z
      .string()
      .regex(KMS_KEY_ARN_PATTERN, { error: 'expected an ARN such as "arn:aws:kms:eu-central-1:123456789012:key/…"' })
      .nullable()
      .meta({
        description:
          "ARN of the KMS key that encrypts the bucket on AWS. The IAM role gets permission to use it. If null, S3 manages the keys",
      }),
    prefix: z
      .string()
      .nullable()
      .meta({ description: "Folder in the bucket in which backups are stored. Default: `<environment>/<namespace>`" }),
    schedule: z.string().meta({ description: "Cron schedule, in UTC, on which the metadata is backed up" }),
    keep: durationSchema.meta({
      description:
        "How long metadata backups are kept. The newest seven backups and all archived records are always kept",
    }),
    topics: z
      .array(z.string().min(1))
      .meta({ description: "Names of the topics whose records are also archived in the bucket" }),
    archiveEvery: z.enum(Object.keys(ARCHIVE_SCHEDULES) as [ArchiveInterval, ...ArchiveInterval[]]).meta({
      description:
        "How often new records are archived. Records that were written after the last run exist only in Kafka",
    }),
    drill: z.strictObject({
      enabled: z.boolean().meta({
        description:
          "Whether to test the archive regularly. Each drill restores a sample of each archived topic, compares it and deletes the copy",
      }),
      schedule: z.string().meta({ description: "Cron schedule, in UTC, on which the restore drill runs" }),
      sample: quantitySchema.meta({
        description:
          "Approximate amount of data that one drill restores from each topic's archive. The next drill continues where this one stopped",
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
    podIdentity: false,
    kmsKey: null,
    prefix: null,
    // Our own defaults: run at night in Europe and America, not on the full hour, and keep a month of backups.
    schedule: "17 2 * * *",
    keep: "30d",
    topics: [],
    archiveEvery: "1h", // our choice: each run writes an object per partition, and thousands a day help nobody
    drill: { enabled: true, schedule: "47 3 * * *", sample: "64Mi" }, // our choice: after the backup; seconds per topic
  },
});

/** `podIdentity` is optional, because programs written for earlier releases build these settings without it. */
export type BackupSettings = Omit<SectionSettings<typeof backupSettings>, "podIdentity"> & {
  readonly podIdentity?: boolean;
};

export interface BackupSettingsView extends BaseSettings {
  readonly backup: BackupSettings;
  readonly environment: string;
  readonly schemaRegistry: {
    readonly enabled: boolean;
    readonly distribution: SchemaRegistryKind;
    readonly applicationsRegister: boolean;
  };
}
