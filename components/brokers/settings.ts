/** The settings of the Kafka nodes: brokers, controllers, the quorum, zones and listeners. */

import * as z from "zod";
import { countBrokers, hasPools } from "../../kafka/brokers/ids.ts";
import { TOPIC_COMPRESSION_TYPES } from "../../kafka/compressions.ts";
import { MIGRATION_PHASES } from "../../kafka/coordination.ts";
import { kafkaVersionFromImage } from "../../kafka/images.ts";
import { QUORUM_KINDS } from "../../kafka/quorum.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { additionalListenersSchema } from "../externalAccess/additionalListenerSettings.ts";
import { logLevelsSchema } from "../shared/settings/logLevels.ts";
import { defineSettingsSection, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import {
  byteRateSchema,
  countOrZeroSchema,
  countSchema,
  durationSchema,
  heapSizeSchema,
  imageSchema,
  nodeStorageSchema,
  propertyMapSchema,
  quantitySchema,
  resourcesSchema,
  retentionBytesSchema,
  retentionSchema,
  serverTimeoutSchema,
  unprivilegedPortSchema,
  zoneNameSchema,
} from "../shared/settings/values.ts";
import { poolsSchema } from "./poolSettings.ts";

const brokers = z.strictObject({
  version: z
    .string()
    .optional()
    .meta({
      description: `Apache Kafka version. Default: the version in the image's tag, or else ${defaultKafkaVersion("kraft")} on KRaft and ${defaultKafkaVersion("zookeeper")} on ZooKeeper`,
    }),
  metadataVersion: z.string().optional().meta({
    description:
      "The cluster's metadata.version, such as 4.2-IV1. It is finalized once all brokers are running, and cannot be lowered. Default: the metadata version of kafka.version",
  }),
  distribution: z
    .enum(["apache", "confluent"])
    .meta({ description: "Kafka distribution in the image, which determines the paths inside it" }),
  image: imageSchema
    .optional()
    .meta({ description: "Image reference. Default: derived from distribution and version" }),
  replicas: countOrZeroSchema.meta({
    description:
      "Number of brokers in the default pool, which may be 0 if other pools have brokers. With combined controllers, this is also the number of voters",
  }),
  pools: poolsSchema,
  restartFirst: z.string().optional().meta({
    description:
      "Pool that a deployment restarts before the others. Set it to take back a change that stopped a broker of that pool",
  }),
  restartTogether: z.boolean().optional().meta({
    description:
      "Updates all pools at the same time. Set it for one deployment if brokers of several pools are down and wait for each other",
  }),
  heap: heapSizeSchema
    .optional()
    .meta({ description: "Broker JVM heap (-Xms and -Xmx). Default: half of the memory request, at most 6g" }),
  resources: resourcesSchema,
  storage: nodeStorageSchema.extend({
    max: quantitySchema.nullable().meta({
      description:
        "Maximum size to which the disk guard expands a data volume that is 75 % full. The default, null, disables expansion",
    }),
  }),
  networkThreads: countSchema.meta({ description: "num.network.threads; default 3" }),
  ioThreads: countSchema.meta({ description: "num.io.threads; default 8" }),
  compression: z.enum(TOPIC_COMPRESSION_TYPES).meta({
    description: "Default compression.type of topics. The value producer keeps the codec that the producer used",
  }),
  autoCreateTopics: z.boolean().meta({ description: "Brokers create topics on first use; default false" }),
  defaultPartitions: countSchema.meta({ description: "Default number of partitions per topic; default 1" }),
  replicationFactor: countSchema.optional().meta({
    description:
      "Default replication factor, also used for internal topics. Default: 3, or the number of brokers if that is lower",
  }),
  minInSyncReplicas: countSchema.optional().meta({
    description: "Default min.insync.replicas of topics. Default: 2, or 1 if the replication factor is below 3",
  }),
  retention: retentionSchema.meta({ description: "Default retention of topics; default 7d" }),
  retentionBytes: retentionBytesSchema.meta({
    description: "Default retention.bytes of topics, per partition; default unlimited",
  }),
  terminationGrace: serverTimeoutSchema.meta({
    description:
      "Time that a broker has to stop. Up to half of it is spent waiting until stopping is safe; default 300s",
  }),
  startupBudget: serverTimeoutSchema.meta({
    description: "Time that a broker has to start, including log recovery; default 1h",
  }),
  load: z
    .strictObject({
      messagesPerSecond: z
        .number()
        .min(0)
        .meta({ description: "Average number of records per second for the whole cluster" }),
      recordBytes: countSchema.meta({ description: "Average record size in bytes" }),
    })
    .nullable()
    .meta({
      description:
        "Expected average write load, used to check that the volumes can hold the retained records. If null, the check is skipped",
    }),
  rebalance: z
    .strictObject({
      throttle: byteRateSchema.meta({
        description: "Replication throttle during reassignments, in bytes per second for each broker, or unlimited",
      }),
      timeout: durationSchema.meta({
        description: "Maximum time for reassignments in one deployment. The next deployment continues them; default 4h",
      }),
      onScaleUp: z.enum(["spread", "leave"]).meta({
        description: "What happens when brokers are added: spread moves partitions to them, and leave does not",
      }),
      within: z.number().min(1).max(100).meta({
        description:
          "How many percent a broker may be above the average before `rebalance` moves partitions; default 10",
      }),
      schedule: z.string().nullable().meta({
        description: "Cron schedule for automatic rebalancing, in UTC. The default, null, disables it",
      }),
    })
    .meta({ description: "How replicas are reassigned when the number of brokers or a replication factor changes" }),
  diskGuard: z
    .strictObject({
      free: z.number().min(1).max(50).meta({
        description: "Producers are throttled when less than this percentage of a data volume is free; default 5",
      }),
      producersPerClientId: countSchema.optional().meta({
        description:
          "How many producers may share a user and client id and still resume within a minute of throttling; default 4",
      }),
    })
    .nullable()
    .meta({ description: "Throttles producers before a broker's disk is full; null disables the disk guard" }),
  config: propertyMapSchema.meta({
    description: "Additional broker properties. Properties that the platform sets itself are rejected",
  }),
  jvmOptions: z
    .array(z.string())
    .meta({ description: "JVM flags of the brokers, added after the platform's own flags" }),
  logLevels: logLevelsSchema(
    "Log levels of brokers and controllers, by class, package or root. A change restarts no node",
  ),
});

/** Reports a stack without brokers. Without pools, `replicas` is an ordinary count that must be at least 1. */
function checkHasBrokers({ value: kafka, issues }: z.core.ParsePayload<z.output<typeof brokers>>): void {
  if (kafka.replicas !== 0 || countBrokers({ kafka }) !== 0) return;
  const found = { path: ["replicas"], input: kafka.replicas };
  issues.push(
    hasPools({ kafka })
      ? { ...found, code: "custom", message: "expected at least 1, because no pool in kafka.pools has brokers" }
      : { ...found, code: "too_small", origin: "number", minimum: 1, inclusive: true },
  );
}

/** The schema of the `kafka` section. If only an image is specified, the version is taken from its tag. */
export const kafkaSchema = brokers.check(checkHasBrokers).overwrite((input) => {
  const { image: reference, distribution, version } = input;
  const release = version ?? (reference === undefined ? undefined : kafkaVersionFromImage(reference, distribution));
  return release === undefined ? input : { ...input, version: release };
});

export const kafkaSettings = defineSettingsSection({
  key: "kafka",
  description: "Brokers",
  schema: kafkaSchema,
  defaults: {
    distribution: "apache",
    replicas: 3,
    // Our choice. There is no CPU limit, because throttling makes a broker fall out of the ISR.
    resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } },
    storage: { class: null, data: "20Gi", logs: null, max: null },
    networkThreads: 3, // Kafka's default
    ioThreads: 8, // Kafka's default
    compression: "producer", // Kafka's default
    autoCreateTopics: false, // Kafka defaults to true, which hides typos in topic names
    defaultPartitions: 1, // Kafka's default
    retention: "7d", // Kafka's default
    retentionBytes: "unlimited", // Kafka's default
    terminationGrace: "300s", // allows a broker to move its leaders before it stops
    startupBudget: "1h", // the port opens only after log recovery (KAFKA-14658)
    load: null,
    // We chose a throttle below half of a 1 Gbit/s link.
    rebalance: { throttle: "50Mi", timeout: "4h", onScaleUp: "spread", within: 10, schedule: null },
    diskGuard: { free: 5 },
    config: {},
    jvmOptions: [],
  },
});

const controllers = z.strictObject({
  mode: z.enum(["combined", "dedicated"]).meta({
    description: "combined: the brokers are also the controllers; dedicated: the controllers run in their own pods",
  }),
  joining: markSharedByNodes(
    z.boolean().optional().meta({
      description:
        "Set to true for the deployment in which dedicated controllers join combined nodes. When you remove it, the next deployment takes the controller role away from the brokers",
    }),
  ),
  replicas: countSchema.optional().meta({
    description: "Number of dedicated controllers, which must be odd. Default: 3, or 1 if there is one broker",
  }),
  heap: heapSizeSchema.meta({ description: "Controller JVM heap, e.g. 512m" }),
  jvmOptions: z
    .array(z.string())
    .meta({ description: "JVM flags of dedicated controllers, added after the platform's own flags" }),
  resources: resourcesSchema,
  storage: nodeStorageSchema,
});

export const controllersSettings = defineSettingsSection({
  key: "controllers",
  description: "KRaft controllers",
  schema: controllers,
  defaults: {
    mode: "dedicated",
    // Our choice. It is many times what the metadata of a few thousand partitions needs.
    heap: "512m",
    jvmOptions: [],
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
    storage: { class: null, data: "10Gi", logs: null },
  },
  resolve: (values, stack) => {
    const count = countBrokers(stack);
    return { ...values, replicas: values.replicas ?? (values.mode === "combined" || count === 1 ? count : 3) };
  },
});

const listener = z.strictObject({ port: unprivilegedPortSchema.meta({ description: "TCP port, 1024 to 65535" }) });
const sharedListener = (description: string) => markSharedByNodes(listener.meta({ description }));
export const listenersSchema = z.strictObject({
  client: sharedListener("Listener for applications; default port 9092"),
  replication: sharedListener("Listener for traffic between brokers; default port 9091"),
  controller: sharedListener("Listener for traffic between brokers and controllers; default port 9093"),
});

export const listenersSettings = defineSettingsSection({
  key: "listeners",
  description: "Ports of the listeners, and additional listeners",
  // Nodes need not agree on the additional listeners, because no node connects to them. A listener whose first
  // deployment failed can therefore be taken back.
  schema: listenersSchema.extend({ additional: additionalListenersSchema }),
  defaults: { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } },
});

export const coordinationSettings = defineSettingsSection({
  key: "coordination",
  description: "Where the cluster metadata is stored: KRaft or ZooKeeper",
  schema: z.strictObject({
    mode: z.enum(["kraft", "zookeeper"]).meta({
      description: "Where the cluster metadata is stored. Kafka 3.9 is the last release that supports ZooKeeper",
    }),
    // The last phase cannot be rolled back. For the other phases, the preflight checks the brokers' progress.
    phase: markSharedByNodes(
      z
        .enum(MIGRATION_PHASES)
        .optional()
        .meta({ description: "Phase of the migration from ZooKeeper to KRaft. Default: zookeeper, the first phase" }),
      { only: '"kraft"' },
    ),
    quorum: z.enum(QUORUM_KINDS).nullable().meta({
      description:
        "With a dynamic quorum (Kafka 4.1 and newer), the number of voters can change, and a voter that lost its volume is replaced. If null, a running stack keeps its quorum, a new stack gets dynamic, and `render` uses static",
    }),
    clusterId: z
      .string()
      .regex(/^[\w-]{22}$/, { error: "expected 22 characters (letters, digits, - and _), as in meta.properties" })
      .optional()
      .meta({
        description:
          "Id of the Kafka cluster that the existing volumes in the namespace belong to. Default: the id in Secret kafka-identity, or else a new id",
      }),
    emptyVoters: z
      .array(z.string())
      .meta({ description: "Voters that have lost their volume and may start again with an empty one" }),
  }),
  defaults: { mode: "kraft", quorum: null, emptyVoters: [] },
  // A KRaft cluster is at the end of the migration, a ZooKeeper cluster at its start.
  resolve: (values) => ({ ...values, phase: values.phase ?? values.mode }),
});

export const rackAwarenessSettings = defineSettingsSection({
  key: "rackAwareness",
  description: "Spreading of replicas across zones with broker.rack",
  schema: schemaWithEnabledFlag({
    zones: z.array(zoneNameSchema).meta({
      description:
        "Zones that are assigned to the brokers in turn, by ordinal. Use it if pods may not read Kubernetes nodes. If empty, each broker reads the zone of its node",
    }),
    strict: z.boolean().nullable().meta({
      description:
        "If true, a pod stays Pending rather than put too many controllers or brokers into one zone. If null, a running stack keeps its value, a new stack gets true, and `render` uses false",
    }),
  }),
  defaults: { enabled: false, zones: [], strict: null },
});
