/** The settings of broker pools, which are the entries of `kafka.pools`. */

import * as z from "zod";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import {
  classNameSchema,
  countOrZeroSchema,
  heapSizeSchema,
  labelsSchema,
  quantitySchema,
  resourcesSchema,
  tolerationsSchema,
  zoneNameSchema,
} from "../shared/settings/values.ts";

const { requests, limits } = resourcesSchema.shape;

const storage = z.strictObject({
  class: classNameSchema
    .nullable()
    .optional()
    .meta({ description: "StorageClass, or null for the cluster's default. Default: kafka.storage.class" }),
  data: quantitySchema
    .optional()
    .meta({ description: "Size of the data volume, which can grow but not shrink. Default: kafka.storage.data" }),
  logs: quantitySchema
    .nullable()
    .optional()
    .meta({ description: "Size of a second volume for logs, or null for none. Default: kafka.storage.logs" }),
  max: quantitySchema.nullable().optional().meta({
    description:
      "Maximum size to which the disk guard expands a data volume, or null for no expansion. Default: kafka.storage.max",
  }),
});

const pool = z.strictObject({
  firstId: countOrZeroSchema.meta({
    description: "Id of the pool's first broker. The other brokers follow it, and all ids must be below 100",
  }),
  replicas: countOrZeroSchema.meta({ description: "Number of brokers. Set it to 0 before you remove the pool" }),
  zone: zoneNameSchema
    .optional()
    .meta({ description: "Zone in which the pool's brokers run, which is also their broker.rack. Default: any zone" }),
  resources: z
    .strictObject({ requests: requests.partial().optional(), limits: limits.optional() })
    .optional()
    .meta({ description: "Requests and limits of the pool's brokers. Each value defaults to kafka.resources" }),
  heap: heapSizeSchema.optional().meta({
    description: "Broker JVM heap. Default: half of the pool's own memory request, at most 6g, or else kafka.heap",
  }),
  storage: storage.optional().meta({ description: "Volumes of the pool's brokers" }),
  nodeSelector: labelsSchema
    .optional()
    .meta({ description: "Labels that a Kubernetes node must have. They replace scheduling.nodeSelector" }),
  tolerations: tolerationsSchema
    .optional()
    .meta({ description: "Tolerations of the pool's brokers. They replace scheduling.tolerations" }),
});

/**
 * The key has no default, because the first pool of a running stack would otherwise count as already applied. It is
 * marked as shared, so that the rules also know a pool that an interrupted deployment has begun to create.
 */
export const poolsSchema = markSharedByNodes(
  z.record(z.string(), pool).optional().meta({
    description:
      "Additional pools of brokers, by name. Each pool is a StatefulSet with its own size, zone, volumes and Kubernetes nodes",
  }),
);
