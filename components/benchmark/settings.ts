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
        messagesPerSecond: z.number().gt(0).meta({ description: "Records per second that the brokers must accept" }),
        p99: durationSchema
          .nullable()
          .meta({ description: "Limit for the 99th percentile of the write latency; null for no limit" }),
      })
      .nullable()
      .meta({ description: "Target that the `benchmark` command compares its results with; null for none" }),
    recordBytes: countSchema.meta({ description: "Size of each record in bytes" }),
    duration: durationSchema.meta({ description: "How long the benchmark writes records" }),
    threads: countSchema.meta({ description: "Number of producer threads, and also of consumer threads" }),
    acks: z.enum(["all", "1", "0"]).meta({ description: "The producers' acks setting" }),
    compression: z
      .enum(COMPRESSION_CODECS)
      .nullable()
      .meta({ description: "Compression codec. If null, the codec in clients.producer is used" }),
    volumeThroughput: quantitySchema.nullable().meta({
      description: "Throughput per second that the StorageClass provides for each broker's volume; null if unknown",
    }),
    resources: resourcesSchema.meta({ description: "Resources of the benchmark pod" }),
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
