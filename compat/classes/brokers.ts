/**
 * KafkaBrokers, KafkaClusterId, KafkaControllers, KafkaNodeMetrics, KafkaSidecar and KafkaVoters as standalone Pulumi
 * components.
 */

import { clusterIdObjects, type KafkaClusterIdArgs } from "../../components/brokers/clusterIdObjects.ts";
import { type KafkaNodeMetricsArgs, nodeMetricsObjects } from "../../components/brokers/metricsObjects.ts";
import { bootstrapAddress, brokerAddresses } from "../../components/brokers/roles.ts";
import { type KafkaSidecarArgs, sidecarObjects } from "../../components/brokers/sidecarObjects.ts";
import { initialVotersConfigMapObjects, type KafkaVotersArgs } from "../../components/brokers/votersObjects.ts";
import { externalBrokerAddresses } from "../../components/externalAccess/listener.ts";
import { deferred } from "../../components/shared/deferred.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
import type { KafkaBrokersArgs, KafkaControllersArgs } from "../adapters/nodeArgs.ts";
import { rollingBrokerObjects, rollingControllerObjects } from "../adapters/rollingUpdates.ts";
import { defineComponentClass } from "./base.ts";

export type { KafkaBrokersArgs } from "../adapters/nodeArgs.ts";

const externalAddresses = ({ externalAccess, kafka }: KafkaBrokersArgs["cluster"]): string | undefined =>
  externalAccess.enabled ? externalBrokerAddresses(externalAccess, listBrokerIds({ kafka })) : undefined;

export class KafkaBrokers extends defineComponentClass("KafkaBrokers", (args: KafkaBrokersArgs) => ({
  location: args,
  objects: rollingBrokerObjects(args),
  outputs: ({ one }) => ({
    /** The comma-separated `host:port` addresses of all brokers. Clients should use this list. */
    brokers: brokerAddresses(args.cluster),
    /** The client Service, `host:port`. */
    bootstrap: bootstrapAddress(args.cluster),
    /**
     * The comma-separated `host:port` addresses of all brokers for external clients, or undefined if external access is
     * disabled.
     */
    externalBrokers: externalAddresses(args.cluster),
    /** The underlying StatefulSet, as an escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
  state: ({ brokers, bootstrap, statefulSet }) => ({ brokers, bootstrap, statefulSet }),
})) {}

export * from "../../components/brokers/clusterIdObjects.ts";

export class KafkaClusterId extends defineComponentClass("KafkaClusterId", (args: KafkaClusterIdArgs) => ({
  objects: clusterIdObjects(args),
  outputs: ({ text }) => ({
    /** The cluster id as 22 characters of URL-safe base64, which is the format of Kafka's Uuid. */
    clusterId: text(deferred("id")),
  }),
})) {}

export type { KafkaControllersArgs } from "../adapters/nodeArgs.ts";

export class KafkaControllers extends defineComponentClass("KafkaControllers", (args: KafkaControllersArgs) => ({
  location: args,
  objects: rollingControllerObjects(args),
  outputs: ({ one }) => ({
    /** The underlying StatefulSet, as an escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
})) {}

export * from "../../components/brokers/metricsObjects.ts";

export class KafkaNodeMetrics extends defineComponentClass("KafkaNodeMetrics", (args: KafkaNodeMetricsArgs) => ({
  location: args,
  objects: nodeMetricsObjects(args),
  state: () => ({ names: args.names }),
})) {}

export * from "../../components/brokers/sidecarObjects.ts";

export class KafkaSidecar extends defineComponentClass("KafkaSidecar", (args: KafkaSidecarArgs) => ({
  location: args,
  objects: sidecarObjects(args),
  state: () => ({ configMap: args.name }),
})) {}

export * from "../../components/brokers/votersObjects.ts";
export { votersConfigMapName } from "../../components/shared/statefulSets.ts";

export class KafkaVoters extends defineComponentClass("KafkaVoters", (args: KafkaVotersArgs) => ({
  location: args,
  objects: initialVotersConfigMapObjects(args),
  state: () => ({ configMap: args.name }),
})) {}
