/** The top-level keys of the chart's values, from version 11 to version 32. */

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** The broker properties that have their own key up to chart 23. */
export const LEGACY_PROPERTY_KEYS: Readonly<Record<string, string>> = {
  allowEveryoneIfNoAclFound: "allow.everyone.if.no.acl.found",
  authorizerClassName: "authorizer.class.name",
  autoCreateTopicsEnable: "auto.create.topics.enable",
  defaultReplicationFactor: "default.replication.factor",
  deleteTopicEnable: "delete.topic.enable",
  logFlushIntervalMessages: "log.flush.interval.messages",
  logFlushIntervalMs: "log.flush.interval.ms",
  logRetentionBytes: "log.retention.bytes",
  logRetentionCheckIntervalMs: "log.retention.check.interval.ms",
  logRetentionHours: "log.retention.hours",
  logSegmentBytes: "log.segment.bytes",
  logsDirs: "log.dirs",
  maxMessageBytes: "message.max.bytes",
  numIoThreads: "num.io.threads",
  numNetworkThreads: "num.network.threads",
  numPartitions: "num.partitions",
  numRecoveryThreadsPerDataDir: "num.recovery.threads.per.data.dir",
  offsetsTopicReplicationFactor: "offsets.topic.replication.factor",
  socketReceiveBufferBytes: "socket.receive.buffer.bytes",
  socketRequestMaxBytes: "socket.request.max.bytes",
  socketSendBufferBytes: "socket.send.buffer.bytes",
  superUsers: "super.users",
  transactionStateLogMinIsr: "transaction.state.log.min.isr",
  transactionStateLogReplicationFactor: "transaction.state.log.replication.factor",
  zookeeperConnectionTimeoutMs: "zookeeper.connection.timeout.ms",
};

/** The keys that only chart 23 and older have. */
export const LEGACY_KEYS: ReadonlySet<string> = words(`
  ${Object.keys(LEGACY_PROPERTY_KEYS).join(" ")} advertisedListeners affinity allowPlaintextListener args auth brokerId
  command containerPorts containerSecurityContext customLivenessProbe customReadinessProbe customStartupProbe hostAliases
  hostIPC hostNetwork interBrokerListenerName lifecycleHooks listenerSecurityProtocolMap livenessProbe logPersistence
  minBrokerId minId nodeAffinityPreset nodeSelector pdb persistence podAffinityPreset podAnnotations podAntiAffinityPreset
  podLabels podManagementPolicy podSecurityContext priorityClassName readinessProbe replicaCount resources
  rollingUpdatePartition schedulerName startupProbe terminationGracePeriodSeconds tolerations topologySpreadConstraints
  updateStrategy`);

/** The keys that only chart 24 and newer have. */
export const CURRENT_KEYS: ReadonlySet<string> = words(`
  apiVersions broker brokerRackAssignmentApiVersion brokerRackAwareness clusterId controller defaultInitContainers
  dnsConfig dnsPolicy existingKraftSecret existingLog4j2ConfigMap existingSecretConfig extraConfig extraConfigYaml
  extraInit interBrokerProtocolVersion kraftVersion log4j2 namespaceOverride overrideConfiguration sasl secretConfig tls
  usePasswordFiles`);

/**
 * The keys that only some versions of a layout have, with the first and last major version. They may also appear in
 * `controller` and `broker`.
 */
export const KEY_VERSIONS: Readonly<Record<string, readonly [first: number, last: number]>> = {
  brokerRackAwareness: [32, Infinity],
  externalZookeeper: [0, 31],
  extraConfig: [24, 31],
  extraConfigYaml: [29, 31],
  kraft: [21, 31],
  overrideConfiguration: [32, Infinity],
  zookeeper: [0, 31],
};

/** The keys that both layouts have. */
export const SHARED_KEYS: ReadonlySet<string> = words(`
  brokerRackAssignment clusterDomain commonAnnotations commonLabels config diagnosticMode existingConfigmap
  existingLog4jConfigMap externalAccess externalZookeeper extraDeploy extraEnvVars extraEnvVarsCM extraEnvVarsSecret
  extraVolumeMounts extraVolumes fullnameOverride global heapOpts image initContainers kraft kubeVersion listeners log4j
  metrics nameOverride networkPolicy provisioning rbac service serviceAccount serviceBindings sidecars volumePermissions
  zookeeper zookeeperChrootPath`);

/** The values that other charts for Kafka are unlikely to have. */
export const KAFKA_CHART_PATHS: ReadonlySet<string> = words(`
  ${Object.keys(LEGACY_PROPERTY_KEYS).join(" ")} allowPlaintextListener auth.clientProtocol auth.interBrokerProtocol auth.sasl
  auth.jaas broker.persistence broker.replicaCount brokerRackAssignment brokerRackAwareness controller.controllerOnly
  controller.persistence controller.replicaCount controller.resourcesPreset existingKraftSecret existingLog4jConfigMap
  externalAccess.autoDiscovery externalAccess.broker externalAccess.controller externalAccess.service externalZookeeper
  extraConfig extraConfigYaml heapOpts kraft.enabled listeners.client.protocol listeners.controller.protocol
  listeners.external.protocol listeners.interbroker.protocol log4j log4j2 metrics.jmx metrics.kafka overrideConfiguration
  provisioning.topics sasl.client sasl.enabledMechanisms zookeeper.enabled zookeeper.replicaCount`);

/** The values that are typical of all of Bitnami's charts. */
export const BITNAMI_PATHS: ReadonlySet<string> = words(`
  clusterDomain diagnosticMode existingConfigmap extraDeploy extraEnvVars global.defaultStorageClass global.imageRegistry
  global.security global.storageClass volumePermissions`);

/** Further values that show the layout of Bitnami's Kafka chart, although they cannot outweigh unknown keys. */
export const LAYOUT_PATHS: ReadonlySet<string> = words(`
  broker controller externalAccess extraEnvVarsCM extraEnvVarsSecret listeners.client listeners.extraListeners
  listeners.interbroker nodeAffinityPreset podAffinityPreset podAntiAffinityPreset provisioning sasl.interbroker
  service.ports.client`);
