/** Values that the settings of backups may have. */

/** Times between two runs of the archive, and when CronJobs run it: spans that fit into an hour or a day, off the full hour. */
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

/** Partition, account and issuer of `arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC`. */
export const OIDC_PROVIDER = /^arn:(aws[a-z-]*):iam::(\d{12}):oidc-provider\/(.+)$/;

/** Of a key, not of an alias: policies name keys alone. */
export const KMS_KEY = /^arn:aws[a-z-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]+$/;
