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
  description: "Tiered storage, for topics with tiered: true",
  schema: z.strictObject({
    ...s3BucketSchemaFields,
    accountAnnotations: accountAnnotations.meta({
      description: "Annotations of the brokers' ServiceAccount, for example eks.amazonaws.com/role-arn for an IAM role",
    }),
    claim: existingSecretNameSchema.nullable().meta({
      description:
        "PersistentVolumeClaim that all brokers can write to, for example on NFS, as an alternative to a bucket",
    }),
    prefix: z
      .string()
      .regex(/^[\w.=-]+(?:\/[\w.=-]+)*\/?$/, { error: 'expected a folder such as "tiered/prod"' })
      .nullable()
      .meta({ description: "Folder in the bucket; null for tiered/<environment>/<namespace>" }),
    localRetention: durationSchema.meta({
      description: "How long records of tiered topics stay on the brokers' volumes",
    }),
    cache: quantitySchema.meta({
      description: "Cache of remote reads, on the ephemeral storage of each broker's node",
    }),
    plugin: z.strictObject({
      image: image.meta({ description: "Image that contains the jars of Aiven's plugin and the commands find and cp" }),
      folder: folder.meta({
        description: "Folder in the image that contains the jars, at any depth; default /plugins",
      }),
      archives: archives.meta({ description: "Archives of the plugin, as an alternative to an image" }),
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
