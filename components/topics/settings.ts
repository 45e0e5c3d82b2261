/** Settings of topics. */
import * as z from "zod";
import { kafka } from "../brokers/settings.ts";
import { section } from "../shared/settings/section.ts";
import { duration, propertyMap, retention, retentionBytes } from "../shared/settings/values.ts";

const line = z.string().min(1).max(200);

const topic = z.strictObject({
  purpose: line.optional().meta({ description: "What a record is; shown on the exporter's page /topics" }),
  contact: line.optional().meta({ description: "Who owns the topic and how to reach them; shown on that page" }),
  partitions: z.int().optional().meta({ description: "Default kafka.defaultPartitions; may grow, never shrink" }),
  replicationFactor: z.int().optional().meta({ description: "Default kafka.replicationFactor" }),
  minInSyncReplicas: z.int().optional().meta({ description: "Default kafka.minInSyncReplicas" }),
  retention: retention
    .optional()
    .meta({ description: "How long records are kept, e.g. 7d, or unlimited; default kafka.retention" }),
  retentionBytes: retentionBytes
    .optional()
    .meta({ description: "retention.bytes of each partition; default kafka.retentionBytes" }),
  cleanupPolicy: z
    .enum(["delete", "compact", "compact,delete"])
    .optional()
    .meta({ description: "What happens to old records; default delete" }),
  compression: kafka.shape.compression.optional().meta({ description: "Default kafka.compression" }),
  critical: z
    .boolean()
    .optional()
    .meta({ description: "Exactly-once topic: replication is verified, no unclean election" }),
  tiered: z
    .union([z.boolean(), z.enum(["stopped"])], { error: 'expected true, false or "stopped"' })
    .optional()
    .meta({ description: "Older segments move to tieredStorage; stopped copies no more, and keeps those readable" }),
  localRetention: duration.optional().meta({
    description: "How long a tiered topic's records stay on the brokers; default tieredStorage.localRetention",
  }),
  config: propertyMap.optional().meta({ description: "Further topic configs" }),
  state: z.enum(["present", "absent"]).optional().meta({ description: "absent deletes the topic and its data" }),
  recreate: z
    .boolean()
    .optional()
    .meta({ description: "Allows fewer partitions by deleting and recreating the topic; all records are lost" }),
});

const topics = z.strictObject({
  items: z.record(z.string(), topic).meta({ description: "Topic name → its settings; null removes a preset's topic" }),
  deadLetter: z.string().nullable().meta({
    description: "Name of the dead-letter topic; null for none. Made with inherited values unless items declares it",
  }),
  drift: z.strictObject({
    schedule: z.string().nullable().meta({ description: "Cron schedule of the drift check; null for none" }),
    action: z
      .enum(["repair", "report"])
      .meta({ description: "repair reverts changes made by hand; report only logs them" }),
  }),
});

export const topicsSettings = section({
  key: "topics",
  description: "Topics",
  schema: topics,
  defaults: {
    items: {},
    deadLetter: null,
    drift: { schedule: "23 * * * *", action: "repair" }, // ours: hourly, off the full hour
  },
});
