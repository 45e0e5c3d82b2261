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
        messagesPerSecond: z
          .number()
          .gt(0)
          .meta({ description: "Number of records per second that the brokers must accept" }),
        p99: durationSchema.nullable().meta({
          description:
            "Highest acceptable 99th percentile of the write latency, for example `50ms`, or null for no limit",
        }),
      })
      .nullable()
      .meta({
        description:
          "Throughput and latency with which the `benchmark` command compares its results, or null for no target",
      }),
    recordBytes: countSchema.meta({ description: "Size of each test record in bytes" }),
    duration: durationSchema.meta({ description: "How long the benchmark writes records" }),
    threads: countSchema.meta({ description: "Number of producer threads, and also of consumer threads" }),
    acks: z.enum(["all", "1", "0"]).meta({ description: "Value of `acks` for the benchmark's producers" }),
    compression: z.enum(COMPRESSION_CODECS).nullable().meta({
      description: "Compression codec of the benchmark's producers. If null, the codec from `clients.producer` is used",
    }),
    volumeThroughput: quantitySchema.nullable().meta({
      description:
        "Bytes per second that your StorageClass provides for one broker's volume, or null if unknown. `check` compares it with the target",
    }),
    resources: resourcesSchema.meta({ description: "CPU and memory of the benchmark's pod" }),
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
