/** Settings of the ZooKeeper ensemble. */

import * as z from "zod";
import { defaultHeapSize } from "../../kafka/sizing.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import { inImageRegistry } from "../shared/settings/imageRegistry.ts";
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
    version: z.string().meta({ description: "Apache ZooKeeper version, 3.8.x or 3.9.x" }),
    image: imageSchema.optional().meta({ description: "Image reference. Default: the official image for the version" }),
    replicas: markSharedByNodes(countSchema.meta({ description: "Number of ZooKeeper servers, which must be odd" })),
    heap: heapSizeSchema.optional().meta({ description: "ZooKeeper JVM heap; default half of the memory request" }),
    chroot: z
      .string()
      .regex(/^(?:\/[A-Za-z0-9._-]+)+$/, "expected a path such as /kafka")
      .nullable()
      .meta({ description: "Path in ZooKeeper for Kafka's data, e.g. /kafka; null for the root" }),
    resources: resourcesSchema,
    storage: nodeStorageSchema,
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
