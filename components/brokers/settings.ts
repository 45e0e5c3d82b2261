/** The part of the schema that describes nodes: brokers, controllers, ZooKeeper and the ports that they listen on. */
import * as z from "zod";
import { TOPIC_COMPRESSIONS } from "../../kafka/compressions.ts";
import { kafkaRelease } from "../../kafka/images.ts";
import { defaultVersion } from "../../kafka/versions.ts";
import { sharedByNodes } from "../shared/settings/sharedByNodes.ts";
import {
  className,
  count,
  duration,
  heap,
  image,
  port,
  propertyMap,
  quantity,
  rate,
  resources,
  retention,
  retentionBytes,
  serverTime,
} from "../shared/settings/values.ts";

const volumes = {
  class: className.nullable().meta({ description: "StorageClass name; null uses the cluster's default class" }),
  data: quantity.meta({ description: "Size of the data volume, e.g. 500Gi; may grow, never shrink" }),
  logs: quantity.nullable().meta({ description: "Size of a second volume for logs; null for none" }),
};

const brokers = z.strictObject({
  version: z
    .string()
    .optional()
    .meta({
      description: `Apache Kafka version; default that of the image's tag, else ${defaultVersion("kraft")} on KRaft, ${defaultVersion("zookeeper")} on ZooKeeper`,
    }),
  metadataVersion: z.string().optional().meta({
    description:
      "metadata.version of the cluster, e.g. 4.2-IV1, finalized once all brokers run; never lowered; default that of version",
  }),
  distribution: z
    .enum(["apache", "confluent"])
    .meta({ description: "Distribution of the image; decides the paths in it" }),
  image: image.optional().meta({ description: "Image reference; default follows distribution and version" }),
  replicas: count.meta({ description: "Brokers; with combined controllers also voters" }),
  heap: heap
    .optional()
    .meta({ description: "Broker JVM heap (-Xms = -Xmx); default half of the memory request, 6g at most" }),
  resources,
  storage: z.strictObject(volumes),
  networkThreads: count.meta({ description: "num.network.threads; default 3" }),
  ioThreads: count.meta({ description: "num.io.threads; default 8" }),
  compression: z
    .enum(TOPIC_COMPRESSIONS)
    .meta({ description: "Default compression.type of topics; producer keeps the producer's" }),
  autoCreateTopics: z.boolean().meta({ description: "Brokers create topics on first use; default false" }),
  defaultPartitions: count.meta({ description: "Default partitions of topics; default 1" }),
  replicationFactor: count
    .optional()
    .meta({ description: "Default and internal replication factor; default 3, capped by replicas" }),
  minInSyncReplicas: count.optional().meta({ description: "Default 2, capped by replicationFactor - 1 (at least 1)" }),
  retention: retention.meta({ description: "Default retention of topics; default 7d" }),
  retentionBytes: retentionBytes.meta({
    description: "Default retention.bytes of topics, for each partition; default unlimited",
  }),
  terminationGrace: serverTime.meta({
    description: "Time that a broker gets to stop, at most half of it for waiting until that is safe; default 300s",
  }),
  startupBudget: serverTime.meta({ description: "Time a broker gets to come up, log recovery included; default 1h" }),
  load: z
    .strictObject({
      messagesPerSecond: z.number().min(0).meta({ description: "Mean records a second, of the whole cluster" }),
      recordBytes: count.meta({ description: "Mean bytes of a record" }),
    })
    .nullable()
    .meta({ description: "Expected mean write load; the disk rule compares it with retention. null skips the rule" }),
  rebalance: z
    .strictObject({
      throttle: rate.meta({
        description: "Replication throttle of each broker during reassignments, per second, or unlimited",
      }),
      timeout: duration.meta({
        description: "Maximum time for reassignments in one up; the next one continues; default 4h",
      }),
      onScaleUp: z.enum(["spread", "leave"]).meta({ description: "spread reassigns partitions to new brokers" }),
    })
    .meta({ description: "How replicas are reassigned when the number of brokers or a replication factor changes" }),
  config: propertyMap.meta({
    description: "Additional broker properties; keys that the program sets itself are refused",
  }),
  jvmOptions: z.array(z.string()).meta({ description: "JVM flags of brokers, after the program's own" }),
});

/** An image names its version too: who states the one need not state the other. */
export const kafka = brokers.overwrite((stated) => {
  const { image: reference, distribution, version } = stated;
  const release = version ?? (reference === undefined ? undefined : kafkaRelease(reference, distribution));
  return release === undefined ? stated : { ...stated, version: release };
});

export const controllers = z.strictObject({
  mode: z
    .enum(["combined", "dedicated"])
    .meta({ description: "combined: brokers are the voters; dedicated: own pods" }),
  joining: sharedByNodes(
    z.boolean().optional().meta({
      description:
        "true in the up in which dedicated controllers take over from combined nodes; these lose the role by the next up, without it",
    }),
  ),
  replicas: count.optional().meta({ description: "Voters in dedicated mode; odd; default 3, or 1 with one broker" }),
  heap: heap.meta({ description: "Controller JVM heap, e.g. 512m" }),
  jvmOptions: z.array(z.string()).meta({ description: "JVM flags of dedicated controllers, after the program's own" }),
  resources,
  storage: z.strictObject(volumes),
});

const listener = z.strictObject({ port: port.meta({ description: "TCP port, 1024 to 65535" }) });
export const listeners = z.strictObject({
  client: listener.meta({ description: "Where applications connect; default 9092" }),
  replication: listener.meta({ description: "Between brokers; default 9091" }),
  controller: listener.meta({ description: "Between brokers and controllers; default 9093" }),
});

export const zookeeper = z.strictObject({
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
  storage: z.strictObject(volumes),
});
