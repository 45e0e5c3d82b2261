/** The part of the schema that says what the brokers are to keep up with, and how that is measured. */

import * as z from "zod";
import { COMPRESSIONS } from "../../kafka/compressions.ts";
import { section } from "../shared/settings/section.ts";
import { count, duration, quantity, resources } from "../shared/settings/values.ts";

export const benchmarkSettings = section({
  key: "benchmark",
  description: "Throughput target of the brokers, and how it is measured",
  schema: z.strictObject({
    target: z
      .strictObject({
        messagesPerSecond: z.number().gt(0).meta({ description: "Records a second that the brokers take" }),
        p99: duration.nullable().meta({ description: "99th percentile of the write latency; null for any" }),
      })
      .nullable()
      .meta({ description: "Target that `npm run benchmark` measures against; null for none" }),
    recordBytes: count.meta({ description: "Bytes of each record" }),
    duration: duration.meta({ description: "How long a run writes" }),
    threads: count.meta({ description: "Threads that write; as many read" }),
    acks: z.enum(["all", "1", "0"]).meta({ description: "acks of the producers" }),
    compression: z.enum(COMPRESSIONS).nullable().meta({ description: "Codec; null for that of clients.producer" }),
    volumeThroughput: quantity.nullable().meta({
      description: "Throughput of each broker's volume, per second, by its StorageClass; null for unknown",
    }),
    resources: resources.meta({ description: "Resources of its pod" }),
  }),
  defaults: {
    target: null,
    // Ours: long enough that pauses of a minute's length show.
    recordBytes: 1024,
    duration: "60s",
    threads: 2,
    acks: "all",
    compression: null,
    volumeThroughput: "125Mi", // what volumes of the usual class have on AWS (gp3) unless more is paid for
    resources: { requests: { cpu: "1", memory: "1Gi" }, limits: { memory: "2Gi" } },
  },
});
