/** Keys that name an S3 bucket and the credentials for it. */
import * as z from "zod";
import { existingSecret } from "./values.ts";

/** Names that S3 takes, and its servers of other makers. */
const BUCKET = /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/;

export const bucketKeys = {
  bucket: z
    .string()
    .regex(BUCKET, { error: 'expected the name of a bucket such as "kafka-backups"' })
    .nullable()
    .meta({ description: "S3 bucket that exists; null for none" }),
  region: z
    .string()
    .regex(/^[\w.-]+$/, { error: 'expected a region such as "eu-central-1", or "fr-par" of another server' })
    .nullable()
    .meta({
      description: "Region of the bucket, as its server calls it: eu-central-1, fr-par, garage; null where it has none",
    }),
  endpoint: z
    .string()
    .regex(/^https?:\/\/[^/\s]+\/?$/, { error: 'expected a URL such as "https://s3.example.com"' })
    .nullable()
    .meta({ description: "Endpoint of an S3-compatible server, as pods reach it; null for AWS" }),
  secret: existingSecret.nullable().meta({
    description:
      "Secret in the platform's namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; null: use an IAM role (IRSA)",
  }),
};
