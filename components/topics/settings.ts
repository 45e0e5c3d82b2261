/** The `topics` section of the stack file. */
import * as z from "zod";
import { kafkaSchema } from "../brokers/settings.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { durationSchema, propertyMapSchema, retentionBytesSchema, retentionSchema } from "../shared/settings/values.ts";

const shortText = z.string().min(1).max(200);

const topicSchema = z.strictObject({
  purpose: shortText.optional().meta({
    description:
      "Description of the topic's content. It appears in the list of topics that the exporter serves at `/topics`",
  }),
  contact: shortText.optional().meta({
    description:
      "Owner of the topic, and how to reach them. It appears in the list of topics that the exporter serves at `/topics`",
  }),
  partitions: z.int().optional().meta({
    description:
      "Number of partitions. You can add partitions later, but not remove them. Default: `kafka.defaultPartitions`",
  }),
  replicationFactor: z
    .int()
    .optional()
    .meta({ description: "Number of replicas of each partition. Default: `kafka.replicationFactor`" }),
  minInSyncReplicas: z.int().optional().meta({
    description:
      "Number of in-sync replicas that a write with `acks=all` requires. Default: `kafka.minInSyncReplicas`. A topic with a different replication factor gets 2, or 1 if its factor is below 3",
  }),
  retention: retentionSchema.optional().meta({
    description:
      "How long records are kept, for example `30d` or `unlimited`. Lowering it deletes older records. Default: `kafka.retention`, or `unlimited` if `cleanupPolicy` is `compact`",
  }),
  retentionBytes: retentionBytesSchema.optional().meta({
    description:
      "Size limit of each partition, for example `10Gi` or `unlimited`. The oldest records beyond the limit are deleted. Default: `kafka.retentionBytes`",
  }),
  cleanupPolicy: z.enum(["delete", "compact", "compact,delete"]).optional().meta({
    description:
      "How old records are removed. `delete` removes them by age or size, and `compact` keeps only the last record of each key. Default: `delete`",
  }),
  compression: kafkaSchema.shape.compression.optional().meta({
    description:
      "Codec with which the brokers store the topic's records. With `producer`, they keep the codec that the producer used. Default: `kafka.compression`",
  }),
  critical: z.boolean().optional().meta({
    description:
      "Whether the topic is used for exactly-once processing. If true, unclean leader election is disabled, and in production the topic must have at least three replicas. Default: false",
  }),
  tiered: z
    .union([z.boolean(), z.enum(["stopped"])], { error: 'expected true, false or "stopped"' })
    .optional()
    .meta({
      description:
        "Whether older segments move to tiered storage. With `stopped`, no further segments are copied, but the existing copies remain readable. Default: false",
    }),
  localRetention: durationSchema.optional().meta({
    description:
      "How long the records of a tiered topic stay on the brokers' volumes. Default: `tieredStorage.localRetention`",
  }),
  localRetentionBytes: retentionBytesSchema.optional().meta({
    description:
      "How much data each partition of a tiered topic keeps on the brokers' volumes. Default: the topic's `retentionBytes`",
  }),
  config: propertyMapSchema
    .optional()
    .meta({ description: "Additional topic configs, with their names in Kafka, for example `max.message.bytes`" }),
  state: z.enum(["present", "absent"]).optional().meta({
    description:
      "Set it to `absent` to delete the topic with all its records. Removing the entry does not delete the topic. Default: `present`",
  }),
  recreate: z.boolean().optional().meta({
    description:
      "Whether the topic may be deleted and created again to reduce its partitions. All its records are then lost. Default: false",
  }),
});

const topicsSchema = z.strictObject({
  items: z.record(z.string(), topicSchema).meta({
    description:
      "Topics to create and manage, keyed by name. To remove a topic that the preset declares, set its entry to null",
  }),
  deadLetter: z.string().nullable().meta({
    description:
      "Name of a topic to which all consumers may write records that they cannot process. It gets the default settings unless `topics.items` declares it",
  }),
  drift: z.strictObject({
    schedule: z.string().nullable().meta({
      description:
        "Cron schedule, in UTC, of the check for manual changes to topics, users and broker configs. If null, the check does not run",
    }),
    action: z.enum(["repair", "report"]).meta({
      description:
        "How the drift check treats manual changes. `repair` reverts them unless that could delete records, and `report` only logs them",
    }),
  }),
});

export const topicsSettings = defineSettingsSection({
  key: "topics",
  description: "Topics, and the check for manual changes to them",
  schema: topicsSchema,
  defaults: {
    items: {},
    deadLetter: null,
    drift: { schedule: "23 * * * *", action: "repair" }, // hourly, but not on the hour (the project's own choice)
  },
});
