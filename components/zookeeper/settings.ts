/** Settings of the ZooKeeper ensemble. */

import * as z from "zod";
import { defaultHeapSize } from "../../kafka/sizing.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import { inImageRegistry } from "../shared/settings/imageRegistry.ts";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import {
  countSchema,
  heapSizeSchema,
  imageSchema,
  nodeStorageSchema,
  resourcesSchema,
} from "../shared/settings/values.ts";
import { zookeeperImage } from "./zookeeper.ts";

export const zookeeperSettings = defineSettingsSection({
  key: "zookeeper",
  description: "ZooKeeper ensemble",
  schema: z.strictObject({
    version: z.string().meta({ description: "Version of Apache ZooKeeper, which must be 3.8.x or 3.9.x" }),
    image: imageSchema.optional().meta({
      description: "Container image of ZooKeeper. If you omit it, the official image for `zookeeper.version` is used",
    }),
    replicas: markSharedByNodes(countSchema.meta({ description: "Number of ZooKeeper servers, which must be odd" })),
    heap: markRestartOnly(
      heapSizeSchema
        .optional()
        .meta({ description: "Size of each server's JVM heap. Default: half of the memory request, up to `6g`" }),
    ),
    chroot: z
      .string()
      .regex(/^(?:\/[A-Za-z0-9._-]+)+$/, "expected a path such as /kafka")
      .nullable()
      .meta({
        description:
          "Path in ZooKeeper under which Kafka stores its metadata, for example `/kafka`. If null, Kafka uses the root",
      }),
    resources: markRestartOnly(resourcesSchema.meta({ description: "CPU and memory of each ZooKeeper server" })),
    storage: nodeStorageSchema.extend({
      logs: nodeStorageSchema.shape.logs.meta({
        description:
          "Size of a second volume for ZooKeeper's transaction log. If null, the transaction log is on the data volume",
      }),
    }),
  }),
  defaults: {
    version: "3.8.4", // the version that Kafka 3.9 ships with
    replicas: 3,
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } }, // our choice
    storage: { class: null, data: "10Gi", logs: null }, // our choice
    chroot: null, // Kafka's default
  },
  resolve: (values, stack) => ({
    ...values,
    image: values.image ?? inImageRegistry(zookeeperImage(values.version), stack),
    heap: values.heap ?? defaultHeapSize(parseQuantityBytes(values.resources.requests.memory) ?? 0),
  }),
});
