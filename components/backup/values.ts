/** The values that the backup settings accept. */

/**
 * The cron schedule for each archive interval. Every interval divides an hour or a day, and the longer ones avoid the
 * full hour.
 */
export const ARCHIVE_SCHEDULES = {
  "5m": "*/5 * * * *",
  "10m": "*/10 * * * *",
  "15m": "*/15 * * * *",
  "30m": "*/30 * * * *",
  "1h": "7 * * * *",
  "2h": "7 */2 * * *",
  "4h": "7 */4 * * *",
  "6h": "7 */6 * * *",
  "12h": "7 */12 * * *",
  "1d": "7 1 * * *",
} as const;
export type ArchiveInterval = keyof typeof ARCHIVE_SCHEDULES;

/**
 * Captures the partition, account and issuer of an ARN such as
 * `arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC`.
 */
export const OIDC_PROVIDER_ARN_PATTERN = /^arn:(aws[a-z-]*):iam::(\d{12}):oidc-provider\/(.+)$/;

/** Matches the ARN of a key but not of an alias, because policies can only refer to keys. */
export const KMS_KEY_ARN_PATTERN = /^arn:aws[a-z-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]+$/;
