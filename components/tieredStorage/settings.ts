/** The settings for the remote store of tiered topics, and for the source of the brokers' plugin. */
import * as z from "zod";
import { connectSettings } from "../connect/settings.ts";
import { s3BucketSchemaFields } from "../shared/settings/bucket.ts";
import { defineSettingsSection, type SectionSettings } from "../shared/settings/section.ts";
import { durationSchema, existingSecretNameSchema, quantitySchema } from "../shared/settings/values.ts";

const { accountAnnotations, plugins } = connectSettings.schema.shape;
const { image, folder, archives } = plugins.valueType.shape;

export const tieredStorageSettings = defineSettingsSection({
  key: "tieredStorage",
  description: "Remote store for the older records of tiered topics",
  schema: z.strictObject({
    ...s3BucketSchemaFields,
    accountAnnotations: accountAnnotations.meta({
      description:
        "Annotations for the brokers' ServiceAccount, for example `eks.amazonaws.com/role-arn` to access the bucket through an IAM role",
    }),
    claim: existingSecretNameSchema.nullable().meta({
      description:
        "Name of an existing PersistentVolumeClaim that all brokers can write to, for example on NFS. Use it instead of a bucket",
    }),
    prefix: z
      .string()
      .regex(/^[\w.=-]+(?:\/[\w.=-]+)*\/?$/, { error: 'expected a folder such as "tiered/prod"' })
      .nullable()
      .meta({
        description: "Folder in the bucket in which segments are stored. Default: `tiered/<environment>/<namespace>`",
      }),
    localRetention: durationSchema.meta({
      description:
        "How long the records of tiered topics stay on the brokers' volumes, unless a topic sets its own `localRetention`",
    }),
    cache: quantitySchema.meta({
      description:
        "Size of each broker's cache for records that it reads from the remote store. The cache uses ephemeral storage on the Kubernetes node",
    }),
    plugin: z.strictObject({
      image: image.meta({
        description:
          "Container image that contains the jars of Aiven's tiered storage plugin, and the commands `find` and `cp`",
      }),
      folder: folder.meta({
        description: "Folder in the image that contains the jars, directly or in subfolders. Default: `/plugins`",
      }),
      archives: archives.meta({ description: "Archives of the plugin to download, as an alternative to `image`" }),
    }),
  }),
  defaults: {
    bucket: null,
    region: null,
    endpoint: null,
    secret: null,
    accountAnnotations: {},
    claim: null,
    prefix: null,
    // We chose one day, so that a consumer that was down overnight still reads from local disks.
    localRetention: "1d",
    cache: "2Gi",
    plugin: {},
  },
});

export type TieredStorageSettings = SectionSettings<typeof tieredStorageSettings>;

export const hasTieredStore = ({ bucket, claim }: Pick<TieredStorageSettings, "bucket" | "claim">): boolean =>
  bucket !== null || claim !== null;
