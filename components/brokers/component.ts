/** KafkaBrokers, KafkaClusterId, KafkaControllers, KafkaNodeMetrics, KafkaSidecar and KafkaVoters, for programs that use one alone. */

import { nodeIdBase } from "../../kafka/quorum.ts";
import { externalBrokers } from "../externalAccess/listener.ts";
import { component } from "../shared/component.ts";
import { learned } from "../shared/learned.ts";
import type { KafkaBrokersArgs, KafkaControllersArgs } from "./args.ts";
import { clusterIdObjects, type KafkaClusterIdArgs } from "./clusterIdObjects.ts";
import { type KafkaNodeMetricsArgs, nodeMetricsObjects } from "./metricsObjects.ts";
import { bootstrapAddress, brokerAddresses } from "./nodeSets.ts";
import { brokerObjects, controllerObjects } from "./objects.ts";
import { type KafkaSidecarArgs, sidecarObjects } from "./sidecarObjects.ts";
import { type KafkaVotersArgs, votersObjects } from "./votersObjects.ts";

export type { KafkaBrokersArgs } from "./args.ts";

const outside = ({ externalAccess, kafka }: KafkaBrokersArgs["cluster"]): string | undefined =>
  externalAccess.enabled ? externalBrokers(externalAccess, kafka.replicas, nodeIdBase("brokers")) : undefined;

export class KafkaBrokers extends component("KafkaBrokers", (args: KafkaBrokersArgs) => ({
  place: args,
  objects: brokerObjects(args),
  outputs: ({ one }) => ({
    /** Every broker, `host:port` separated by commas: what clients should be given. */
    brokers: brokerAddresses(args.cluster),
    /** The client Service, `host:port`. */
    bootstrap: bootstrapAddress(args.cluster),
    /** Every broker as clients outside the cluster dial it, `host:port` separated by commas; undefined without such access. */
    externalBrokers: outside(args.cluster),
    /** Escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
  state: ({ brokers, bootstrap, statefulSet }) => ({ brokers, bootstrap, statefulSet }),
})) {}

export * from "./clusterIdObjects.ts";

export class KafkaClusterId extends component("KafkaClusterId", (args: KafkaClusterIdArgs) => ({
  objects: clusterIdObjects(args),
  outputs: ({ text }) => ({
    /** 22 characters of URL-safe base64, as Kafka's Uuid reads them. */
    clusterId: text(learned("id")),
  }),
})) {}

export type { KafkaControllersArgs } from "./args.ts";

export class KafkaControllers extends component("KafkaControllers", (args: KafkaControllersArgs) => ({
  place: args,
  objects: controllerObjects(args),
  outputs: ({ one }) => ({
    /** Escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
})) {}

export * from "./metricsObjects.ts";

export class KafkaNodeMetrics extends component("KafkaNodeMetrics", (args: KafkaNodeMetricsArgs) => ({
  place: args,
  objects: nodeMetricsObjects(args),
  state: () => ({ names: args.names }),
})) {}

export * from "./sidecarObjects.ts";

export class KafkaSidecar extends component("KafkaSidecar", (args: KafkaSidecarArgs) => ({
  place: args,
  objects: sidecarObjects(args),
  state: () => ({ configMap: args.name }),
})) {}

export { votersName } from "../shared/statefulSets.ts";
export * from "./votersObjects.ts";

export class KafkaVoters extends component("KafkaVoters", (args: KafkaVotersArgs) => ({
  place: args,
  objects: votersObjects(args),
  state: () => ({ configMap: args.name }),
})) {}
