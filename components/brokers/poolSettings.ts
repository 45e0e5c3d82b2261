/** The settings of broker pools, which are the entries of `kafka.pools`. */

import * as z from "zod";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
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
  class: classNameSchema.nullable().optional().meta({
    description:
      "StorageClass of the pool's volumes, or null for the default class of the Kubernetes cluster. Default: `kafka.storage.class`",
  }),
  data: quantitySchema.optional().meta({
    description:
      "Size of each broker's data volume. You can increase it later, but not reduce it. Default: `kafka.storage.data`",
  }),
  logs: quantitySchema
    .nullable()
    .optional()
    .meta({ description: "Size of a second volume for log files, or null for none. Default: `kafka.storage.logs`" }),
  max: quantitySchema.nullable().optional().meta({
    description:
      "Size up to which the disk guard expands a data volume, or null for no automatic expansion. Default: `kafka.storage.max`",
  }),
});

const pool = z.strictObject({
  firstId: countOrZeroSchema.meta({
    description:
      "Id of the pool's first broker. The other brokers are numbered consecutively from there, and all ids must be below 100",
  }),
  replicas: countOrZeroSchema.meta({
    description: "Number of brokers in the pool. To remove a pool, first deploy it with 0 brokers",
  }),
  zone: zoneNameSchema.optional().meta({
    description: "Zone in which the pool's brokers run. It also becomes their `broker.rack`. Default: any zone",
  }),
  resources: markRestartOnly(
    z.strictObject({ requests: requests.partial().optional(), limits: limits.optional() }).optional().meta({
      description:
        "CPU and memory of each broker in the pool. Default: `kafka.resources`, for each value that you omit",
    }),
  ),
  heap: markRestartOnly(
    heapSizeSchema.optional().meta({
      description:
        "Size of each broker's JVM heap. Default: half of the pool's memory request, up to `6g`, or `kafka.heap` if the pool sets no request",
    }),
  ),
  storage: storage.optional().meta({ description: "Volumes of the pool's brokers" }),
  nodeSelector: markRestartOnly(
    labelsSchema.optional().meta({
      description:
        "Labels that a Kubernetes node must have to run the pool's brokers. They replace the default instead of adding to it. Default: `scheduling.nodeSelector`",
    }),
  ),
  tolerations: markRestartOnly(
    tolerationsSchema.optional().meta({
      description:
        "Tolerations of the pool's brokers. They replace the default instead of adding to it. Default: `scheduling.tolerations`",
    }),
  ),
});

/**
 * The key has no default, because the first pool of a running stack would otherwise count as already applied. It is
 * marked as shared, so that the rules also know a pool that an interrupted deployment has begun to create.
 */
export const poolsSchema = markSharedByNodes(
  z.record(z.string(), pool).optional().meta({
    description:
      "Additional groups of brokers, keyed by name. Each pool is a StatefulSet with its own size, zone, volumes and Kubernetes nodes",
  }),
);
