/** The part of the schema that says where tiered topics keep their older segments, and where brokers get the plugin for it. */
import * as z from "zod";
import { connectSettings } from "../connect/settings.ts";
import { bucketKeys } from "../shared/settings/bucket.ts";
import { type SettingsOf, section } from "../shared/settings/section.ts";
import { duration, existingSecret, quantity } from "../shared/settings/values.ts";

const { accountAnnotations, plugins } = connectSettings.schema.shape;
const { image, folder, archives } = plugins.valueType.shape;

export const tieredStorageSettings = section({
  key: "tieredStorage",
  description: "Tiered storage, for topics with tiered: true",
  schema: z.strictObject({
    ...bucketKeys,
    accountAnnotations: accountAnnotations.meta({
      description: "Annotations of the brokers' ServiceAccount, for a cloud role, e.g. eks.amazonaws.com/role-arn",
    }),
    claim: existingSecret.nullable().meta({
      description: "In place of a bucket: a PersistentVolumeClaim that all brokers can write to, such as one of NFS",
    }),
    prefix: z
      .string()
      .regex(/^[\w.=-]+(?:\/[\w.=-]+)*\/?$/, { error: 'expected a folder such as "tiered/prod"' })
      .nullable()
      .meta({ description: "Folder in the bucket; null for tiered/<environment>/<namespace>" }),
    localRetention: duration.meta({ description: "How long records of tiered topics stay on the brokers' volumes" }),
    cache: quantity.meta({ description: "Cache of remote reads, on the ephemeral storage of each broker's node" }),
    plugin: z.strictObject({
      image: image.meta({ description: "Image with the jars of Aiven's plugin, and with find and cp" }),
      folder: folder.meta({ description: "Folder of that image with the jars, at any depth; default /plugins" }),
      archives: archives.meta({ description: "Archives of the plugin, in place of an image" }),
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
    // Ours: a consumer that was down for a night reads from the brokers.
    localRetention: "1d",
    cache: "2Gi",
    plugin: {},
  },
});

export type TieredSettings = SettingsOf<typeof tieredStorageSettings>;

export const hasStore = ({ bucket, claim }: Pick<TieredSettings, "bucket" | "claim">): boolean =>
  bucket !== null || claim !== null;
