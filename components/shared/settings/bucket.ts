/** Defines the settings that specify an S3 bucket and its credentials. */
import * as z from "zod";
import { existingSecretNameSchema } from "./values.ts";

/** Matches the bucket names that S3 and compatible servers accept. */
const BUCKET_NAME = /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/;

export const s3BucketSchemaFields = {
  bucket: z
    .string()
    .regex(BUCKET_NAME, { error: 'expected the name of a bucket such as "kafka-backups"' })
    .nullable()
    .meta({ description: "Name of an existing S3 bucket, or null for none" }),
  region: z
    .string()
    .regex(/^[\w.-]+$/, { error: 'expected a region such as "eu-central-1", or "fr-par" for another S3 provider' })
    .nullable()
    .meta({
      description:
        "Region of the bucket, for example `eu-central-1`, `fr-par` or `garage`. Leave it null if your S3 server has no regions",
    }),
  endpoint: z
    .string()
    .regex(/^https?:\/\/[^/\s]+\/?$/, { error: 'expected a URL such as "https://s3.example.com"' })
    .nullable()
    .meta({ description: "URL at which the pods reach your S3-compatible server. Leave it null for Amazon S3" }),
  secret: existingSecretNameSchema.nullable().meta({
    description:
      "Name of a Secret in the platform's namespace with the keys `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`. Leave it null to use an IAM role",
  }),
};
