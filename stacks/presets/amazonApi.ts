/**
 * The preset for the amazon-api system, which runs a small cluster in the namespace of its applications. The system
 * specifies a single cluster size, which `prod` uses. The sizes of `dev` and `staging` are derived from that size.
 * "Assumed" marks values that the system does not specify.
 */
import type { SettingsInput } from "../../components/schema.ts";
import { DEV_CONTROLLER_RESOURCES, type Preset } from "./preset.ts";

/**
 * The size of the KRaft controllers is not specified, so they get the size of the ZooKeeper nodes that they replace.
 */
const CONTROLLERS: SettingsInput["controllers"] = {
  heap: "256m",
  resources: { requests: { cpu: "200m", memory: "512Mi" }, limits: { cpu: "500m", memory: "1Gi" } },
  storage: { data: "5Gi" },
};

export const AMAZON_API_PRESET: Preset = {
  base: {
    always: {
      namespace: { name: "amazon-api", create: false }, // Shared with the applications, so never created or deleted.
      coordination: { mode: "zookeeper" },
      kafka: { autoCreateTopics: true, defaultPartitions: 3, retention: "7d" },
      topics: {
        items: {
          "order.created": { partitions: 3, retention: "7d" },
          "order.updated": { partitions: 3, retention: "7d" },
          "user.created": { partitions: 3, retention: "7d" },
          "notification.email": { partitions: 3, retention: "3d" },
        },
      },
      clients: {
        namespaces: {
          "amazon-api": {
            env: {
              KAFKA_CLIENT_ID: "notifications-service",
              KAFKA_GROUP_ID: "notifications-service-group",
              KAFKA_TOPIC_ORDER_CREATED: "order.created",
            },
          },
        },
      },
      allowUnsafe: [
        { rule: "prod-auto-create", reason: "its services count on topics that appear when they are first used" },
      ],
    },
  },
  environments: {
    dev: {
      always: {
        deletionProtection: false,
        kafka: {
          replicas: 1,
          resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { cpu: "1", memory: "2Gi" } },
          storage: { data: "5Gi" },
          terminationGrace: "60s",
        },
        zookeeper: {
          replicas: 1,
          resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { cpu: "500m", memory: "1Gi" } },
          storage: { data: "2Gi", logs: "2Gi" },
        },
      },
      kraft: { controllers: { mode: "combined", resources: DEV_CONTROLLER_RESOURCES } },
    },
    staging: {
      always: {
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          resources: { requests: { cpu: "500m", memory: "1Gi" }, limits: { cpu: "1", memory: "2Gi" } },
          storage: { data: "5Gi" },
        },
        zookeeper: {
          replicas: 3,
          resources: { requests: { cpu: "200m", memory: "512Mi" }, limits: { cpu: "500m", memory: "1Gi" } },
          storage: { data: "2Gi", logs: "2Gi" },
        },
      },
      kraft: { controllers: CONTROLLERS },
    },
    prod: {
      always: {
        profile: "production",
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          resources: { requests: { cpu: "500m", memory: "1Gi" }, limits: { cpu: "1000m", memory: "2Gi" } },
          storage: { data: "10Gi" },
        },
        zookeeper: {
          replicas: 3,
          resources: { requests: { cpu: "200m", memory: "512Mi" }, limits: { cpu: "500m", memory: "1Gi" } },
          storage: { data: "5Gi", logs: "5Gi" },
        },
        scheduling: { antiAffinity: "required" }, // Assumed, because it must survive the loss of one node.
      },
      kraft: { controllers: CONTROLLERS },
    },
  },
};
