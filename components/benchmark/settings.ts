/** The `benchmark` section of the stack file, which defines the throughput target and how it is measured. */

import * as z from "zod";
import { COMPRESSION_CODECS } from "../../kafka/compressions.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { countSchema, durationSchema, quantitySchema, resourcesSchema } from "../shared/settings/values.ts";

export const benchmarkSettings = defineSettingsSection({
  key: "benchmark",
  description: "Throughput target of the brokers, and how it is measured",
  schema: z.strictObject({
    target: z
      .strictObject({
        messagesPerSecond: z.number().gt(0).meta({ description: "Records a second that the brokers take" }),
        p99: durationSchema.nullable().meta({ description: "99th percentile of the write latency; null for any" }),
      })
      .nullable()
      .meta({ description: "Target that `npm run benchmark` measures against; null for none" }),
    recordBytes: countSchema.meta({ description: "Bytes of each record" }),
    duration: durationSchema.meta({ description: "How long a run writes" }),
    threads: countSchema.meta({ description: "Threads that write; as many read" }),
    acks: z.enum(["all", "1", "0"]).meta({ description: "acks of the producers" }),
    compression: z
      .enum(COMPRESSION_CODECS)
      .nullable()
      .meta({ description: "Codec; null for that of clients.producer" }),
    volumeThroughput: quantitySchema.nullable().meta({
      description: "Throughput of each broker's volume, per second, by its StorageClass; null for unknown",
    }),
    resources: resourcesSchema.meta({ description: "Resources of its pod" }),
  }),
  defaults: {
    target: null,
    // These defaults are the project's own choice. The run is long enough to reveal pauses on the scale of a minute.
    recordBytes: 1024,
    duration: "60s",
    threads: 2,
    acks: "all",
    compression: null,
    volumeThroughput: "125Mi", // the baseline throughput of the usual AWS volume type (gp3)
    resources: { requests: { cpu: "1", memory: "1Gi" }, limits: { memory: "2Gi" } },
  },
});
