/** The base input for tests of the nodes' configuration, which describes three combined nodes on Kafka 4.3.1. */
import type { ServerPropertiesInput } from "../../../components/brokers/config/serverProperties.ts";

export const INPUT = {
  namespace: { name: "kafka", clusterDomain: "cluster.local" },
  coordination: { mode: "kraft", phase: "zookeeper" },
  zookeeper: { replicas: 3, chroot: null },
  names: {
    zookeeper: "zookeeper",
    brokers: "kafka",
    headless: "kafka-headless",
    controllers: "kafka-controller",
    controllersHeadless: "kafka-controller-headless",
  },
  listeners: { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } },
  rackAwareness: { enabled: false },
  monitoring: { enabled: false, nodes: { exporter: "reporter", include: [], jmx: { image: null, jar: "" } } },
  security: { mode: "plaintext", betweenNodes: "tls" },
  externalAccess: {
    enabled: false,
    type: "loadBalancer",
    port: 9094,
    advertisedPort: null,
    addresses: { brokers: [] },
    hostTemplate: null,
    nodePorts: { bootstrap: null, first: null },
  },
  controllers: { mode: "combined", replicas: 3 },
  kafka: {
    version: "4.3.1",
    replicas: 3,
    networkThreads: 8,
    ioThreads: 16,
    compression: "lz4",
    autoCreateTopics: false,
    defaultPartitions: 3,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    retention: 604_800_000,
    retentionBytes: "unlimited",
    resources: { requests: { cpu: "2" }, limits: { cpu: "4" } },
    config: {},
  },
} as const satisfies ServerPropertiesInput;

/** Returns {@link INPUT} with changed broker settings. */
export function withKafka(
  kafka: Partial<ServerPropertiesInput["kafka"]>,
  more: Partial<ServerPropertiesInput> = {},
): ServerPropertiesInput {
  return { ...INPUT, ...more, kafka: { ...INPUT.kafka, ...kafka } };
}

/** {@link INPUT} with dedicated controllers. */
export const DEDICATED: ServerPropertiesInput = { ...INPUT, controllers: { mode: "dedicated", replicas: 3 } };
