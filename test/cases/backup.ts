/** Backups: what only a person can name. */

import { constantSeries, type PromtoolSeries, SECONDS_PER_DAY } from "../support/monitoring/series.ts";
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const SERVER = { enabled: true, endpoint: "http://s3.storage:7070" };
const READY = { ...SERVER, bucket: "ours", secret: "backup-keys" };

const RULES: CasesByRule = {
  "backup-waits": [
    {
      what: "backups without a bucket or a region",
      bad: { backup: { enabled: true } },
      good: { backup: { enabled: false } },
      at: "backup.region",
      says: "the AWS region of the bucket",
    },
    {
      what: "backups without credentials for their bucket",
      bad: { backup: { ...SERVER, bucket: "ours" } },
      good: { backup: { ...SERVER, bucket: "ours", secret: "backup-keys" } },
      at: "backup.secret",
      says: "backup.enabled=false",
    },
  ],
  "backup-region-unknown": ["fr-par", "gra", "garage", "eu-central-003"].map((region) => ({
    what: `the region ${region} of another S3 server without its endpoint`,
    bad: { backup: { region } },
    good: { backup: { region, endpoint: "https://s3.example.com" } },
    at: "backup.region",
    says: "backup.endpoint",
  })),
  "backup-bucket-unreachable": [
    {
      what: "Azure Blob Storage as the server",
      bad: { backup: { ...READY, endpoint: "https://acme.blob.core.windows.net" } },
      good: { backup: READY },
      at: "backup.endpoint",
      says: "S3 API",
    },
  ],
  "archive-of-unknown-topic": [
    {
      what: "an archive of a topic whose name is misspelt",
      bad: { backup: { ...READY, topics: ["user.evnts"] }, topics: { items: { "user.events": {} } } },
      good: { backup: { ...READY, topics: ["user.events"] }, topics: { items: { "user.events": {} } } },
      at: "backup.topics[0]",
      says: "did you mean user.events?",
    },
    {
      what: "a wildcard in backup.topics",
      bad: { backup: { ...READY, topics: ["orders*"] }, topics: { items: { "orders.eu": {}, "orders.us": {} } } },
      good: { backup: { ...READY, topics: ["orders.eu"] }, topics: { items: { "orders.eu": {}, "orders.us": {} } } },
      at: "backup.topics[0]",
      says: "write orders.eu, orders.us",
    },
  ],
  "archive-behind-retention": [
    {
      what: "an archived topic whose records expire before the second archive run",
      bad: { backup: { ...READY, topics: ["short"] }, topics: { items: { short: { retention: "1h" } } } },
      good: { backup: { ...READY, topics: ["short"] }, topics: { items: { short: { retention: "2h" } } } },
      at: "backup.topics[0]",
      says: "backup.archiveEvery",
    },
    {
      what: "an archived compacted topic whose tombstones expire before the second archive run",
      bad: {
        backup: { ...READY, topics: ["state"], archiveEvery: "1d" },
        topics: { items: { state: { cleanupPolicy: "compact" } } },
      },
      good: {
        backup: { ...READY, topics: ["state"], archiveEvery: "12h" },
        topics: { items: { state: { cleanupPolicy: "compact", config: { "delete.retention.ms": "86400000" } } } },
      },
      at: "backup.topics[0]",
      says: "delete.retention.ms",
    },
  ],
};

const GOOD_BACKUP = 'kube_cronjob_status_last_successful_time{cronjob="kafka-backup"}';
const GOOD_ARCHIVE = 'kube_cronjob_status_last_successful_time{cronjob="kafka-archive"}';
const PROVEN = 'kafka_last_proven_restore_timestamp_seconds{topic="user.events"}';
const GOOD_DRILL = 'kube_cronjob_status_last_successful_time{cronjob="kafka-drill"}';
const MADE_DRILL = 'kube_cronjob_created{cronjob="kafka-drill"}';

/** A topic whose archive no drill has restored yet, since so many days. */
export const neverProven = (days: number): PromtoolSeries => ({
  [PROVEN]: null,
  [GOOD_DRILL]: null,
  [MADE_DRILL]: constantSeries(-SECONDS_PER_DAY * days),
});

export const cases: ComponentCases = {
  needs: { backup: { region: "eu-central-1", bucket: "backups", secret: "backup", topics: ["orders"] } },
  rules: RULES,
  well: {
    [GOOD_BACKUP]: constantSeries(0),
    [GOOD_ARCHIVE]: constantSeries(0),
    [GOOD_DRILL]: constantSeries(0),
    [PROVEN]: constantSeries(0),
  },
  alerts: {
    KafkaBackupJobFailed: { [GOOD_BACKUP]: constantSeries(-SECONDS_PER_DAY * 1.1) },
    KafkaArchiveJobFailed: { [GOOD_ARCHIVE]: constantSeries(-3600 * 2) },
    KafkaRestoreNotProven: { [PROVEN]: constantSeries(-SECONDS_PER_DAY * 1.1) },
  },
  metrics: {
    kube_cronjob_status_last_successful_time: "kube-state-metrics",
    kube_cronjob_created: "kube-state-metrics",
  },
};
