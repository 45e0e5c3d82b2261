/** Settings of the ZooKeeper ensemble. */
import * as z from "zod";
import { defaultHeap } from "../../kafka/sizing.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { section } from "../shared/settings/section.ts";
import { sharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { count, heap, image, nodeStorage, resources } from "../shared/settings/values.ts";
import { zookeeperImage } from "./zookeeper.ts";

export const zookeeperSettings = section({
  key: "zookeeper",
  description: "ZooKeeper ensemble",
  schema: z.strictObject({
    version: z.string().meta({ description: "Apache ZooKeeper version, of the lines 3.8 and 3.9" }),
    image: image.optional().meta({ description: "Image reference; default the official one of the version" }),
    replicas: sharedByNodes(count.meta({ description: "Nodes of the ensemble; odd" })),
    heap: heap.optional().meta({ description: "ZooKeeper JVM heap; default half of the memory request" }),
    chroot: z
      .string()
      .regex(/^(?:\/[A-Za-z0-9._-]+)+$/, "expected a path such as /kafka")
      .nullable()
      .meta({ description: "Path in ZooKeeper for Kafka's data, e.g. /kafka; null for the root" }),
    resources,
    storage: nodeStorage,
  }),
  defaults: {
    version: "3.8.4", // what Kafka 3.9 ships
    replicas: 3,
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } }, // ours
    storage: { class: null, data: "10Gi", logs: null }, // ours
    chroot: null, // Kafka's default
  },
  resolve: (own) => ({
    ...own,
    image: own.image ?? zookeeperImage(own.version),
    heap: own.heap ?? defaultHeap(quantityBytes(own.resources.requests.memory) ?? 0),
  }),
});
