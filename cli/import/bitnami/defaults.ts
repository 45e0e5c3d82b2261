/**
 * Recognises the default values of charts 11 to 32, so that a copy of the chart's own values.yaml gets a short report.
 * A key that is not listed here is empty or false by default. If the default of a switch has changed, only the value that
 * matches a stack is listed, so that the other value is reported.
 */
import { createHash } from "node:crypto";
import type { FieldReader } from "../fields.ts";

/**
 * Each key is the end of a path, and the longest matching key applies. Alternatives from different chart versions are
 * separated by `|`, and the items of a list by commas.
 */
const DEFAULTS: Readonly<Record<string, string>> = {
  // Pods
  accessModes: "ReadWriteOnce",
  "persistence.enabled": "true",
  "persistence.mountPath": "/bitnami/kafka",
  "logPersistence.mountPath": "/opt/bitnami/kafka/logs",
  size: "8Gi",
  replicaCount: "0|1",
  "controller.replicaCount": "3",
  minId: "0|100",
  minBrokerId: "0",
  brokerId: "-1",
  minReadySeconds: "0",
  heapOpts: "-Xmx1024m -Xms1024m|-XX:InitialRAMPercentage=75 -XX:MaxRAMPercentage=75",
  resourcesPreset: "none|nano|micro|small",
  command: "/scripts/setup.sh",
  "diagnosticMode.command": "sleep",
  "diagnosticMode.args": "infinity",
  enableServiceLinks: "true",
  automountServiceAccountToken: "false",
  "serviceAccount.automountServiceAccountToken": "true|false",
  "serviceAccount.create": "true",
  "provisioning.serviceAccount.create": "true|false",
  "pdb.create": "true",
  "pdb.maxUnavailable": "1",
  podAntiAffinityPreset: "soft",
  podManagementPolicy: "Parallel",
  updateStrategy: "RollingUpdate",
  "updateStrategy.type": "RollingUpdate",
  updateMode: "Auto",
  whenDeleted: "Retain",
  whenScaled: "Retain",
  adaptSecurityContext: "auto|disabled",
  usePasswordFiles: "true",
  // Probes and security contexts
  "livenessProbe.enabled": "true",
  "readinessProbe.enabled": "true",
  "tcpSocket.port": "kafka-client",
  initialDelaySeconds: "5|10|30|60",
  timeoutSeconds: "1|5|10",
  periodSeconds: "5|10",
  failureThreshold: "3|6|15",
  successThreshold: "1",
  "podSecurityContext.enabled": "true",
  "containerSecurityContext.enabled": "true",
  fsGroup: "1001",
  fsGroupChangePolicy: "Always",
  runAsUser: "1001",
  "volumePermissions.containerSecurityContext.runAsUser": "0",
  "volumePermissions.securityContext.runAsUser": "0",
  runAsGroup: "1001",
  runAsNonRoot: "true",
  readOnlyRootFilesystem: "true",
  "capabilities.drop": "ALL",
  "seccompProfile.type": "RuntimeDefault",
  // Images
  "image.registry": "docker.io",
  "image.pullPolicy": "IfNotPresent|Always",
  "image.repository": ["kafka", "kubectl", "jmx-exporter", "kafka-exporter", "os-shell", "bitnami-shell", "minideb"]
    .map((name) => `bitnami/${name}`)
    .join("|"),
  // Broker properties up to chart 23
  allowEveryoneIfNoAclFound: "true",
  allowPlaintextListener: "true",
  autoCreateTopicsEnable: "true",
  defaultReplicationFactor: "1",
  interBrokerListenerName: "INTERNAL",
  logFlushIntervalMessages: "10000|_10000",
  logFlushIntervalMs: "1000",
  logRetentionBytes: "_1073741824",
  logRetentionCheckIntervalMs: "300000",
  logRetentionHours: "168",
  logSegmentBytes: "_1073741824",
  logsDirs: "/bitnami/kafka/data|/opt/bitnami/kafka/logs",
  maxMessageBytes: "_1000012",
  numIoThreads: "8",
  numNetworkThreads: "3",
  numPartitions: "1",
  numRecoveryThreadsPerDataDir: "1",
  offsetsTopicReplicationFactor: "1",
  socketReceiveBufferBytes: "102400",
  socketRequestMaxBytes: "_104857600",
  socketSendBufferBytes: "102400",
  superUsers: "User:admin",
  transactionStateLogMinIsr: "1",
  transactionStateLogReplicationFactor: "1",
  zookeeperConnectionTimeoutMs: "6000",
  // Quorum and racks
  "kraft.enabled": "true|false",
  "kraft.clusterId": "kafka_cluster_id_test1",
  "kraft.controllerListenerNames": "CONTROLLER",
  "kraft.processRoles": "broker,controller",
  kraftVersion: "1",
  azureApiVersion: "2023-11-15",
  brokerRackAssignmentApiVersion: "2023-11-15",
  // Listeners and Services
  clusterDomain: "cluster.local",
  "client.containerPort": "9092",
  "controller.containerPort": "9093",
  "interbroker.containerPort": "9094",
  "external.containerPort": "9095",
  "client.name": "CLIENT",
  "controller.name": "CONTROLLER",
  "interbroker.name": "INTERNAL",
  "external.name": "EXTERNAL",
  protocol: "SASL_PLAINTEXT",
  client: "9092",
  controller: "9093|9095",
  interbroker: "9094",
  internal: "9093|9094",
  external: "9094|9095",
  metrics: "5556|9308",
  "service.port": "9092|9094|5556|9308",
  "service.internalPort": "9093",
  "service.externalPort": "9094",
  "service.type": "ClusterIP",
  "externalAccess.service.type": "LoadBalancer",
  "broker.service.type": "LoadBalancer",
  "controller.service.type": "LoadBalancer",
  allocateLoadBalancerNodePorts: "true",
  externalTrafficPolicy: "Cluster",
  sessionAffinity: "None",
  "networkPolicy.enabled": "true|false",
  addExternalClientAccess: "true",
  allowExternal: "true",
  allowExternalEgress: "true",
  // Authentication and TLS
  clientProtocol: "plaintext",
  controllerProtocol: "plaintext",
  interBrokerProtocol: "plaintext",
  clientUser: "user",
  clientUsers: "user",
  "client.users": "user1",
  interBrokerUser: "admin",
  "interbroker.user": "inter_broker_user",
  "interbroker.clientId": "inter_broker_client",
  "controller.user": "controller_user",
  "controller.clientId": "controller_broker_client",
  mechanisms: "plain,scram-sha-256,scram-sha-512",
  saslMechanisms: "plain,scram-sha-256,scram-sha-512",
  enabledMechanisms: "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
  controllerMechanism: "PLAIN",
  interBrokerMechanism: "plain|PLAIN",
  saslInterBrokerMechanism: "plain",
  subClaimName: "sub",
  "tls.type": "jks|JKS",
  "tls.sslClientAuth": "required",
  endpointIdentificationAlgorithm: "https",
  tlsEndpointIdentificationAlgorithm: "https",
  verifyHostname: "true",
  existingSecretKeystoreKey: "zookeeper.keystore.jks",
  existingSecretTruststoreKey: "zookeeper.truststore.jks",
  passwordsSecretKeystoreKey: "keystore-password",
  passwordsSecretTruststoreKey: "truststore-password",
  "autoGenerated.enabled": "true",
  "autoGenerated.engine": "helm",
  "certManager.duration": "2160h",
  "certManager.renewBefore": "360h",
  "certManager.keyAlgorithm": "RSA",
  "certManager.keySize": "2048",
  // Metrics
  kafkaJmxPort: "5555",
  whitelistObjectNames: "kafka.controller:*,kafka.server:*,java.lang:*,kafka.network:*,kafka.log:*",
  "serviceMonitor.path": "/metrics",
  "service.annotations.prometheus.io/scrape": "true",
  "service.annotations.prometheus.io/path": "/|/metrics",
  tlsCaCert: "ca-file",
  tlsCert: "cert-file",
  tlsKey: "key-file",
  // Provisioning
  "provisioning.parallel": "1",
  "provisioning.replicationFactor": "1",
  useHelmHooks: "true",
  waitForKafka: "true",
  "tls.caCert": "ca.crt",
  "tls.cert": "tls.crt",
  "tls.key": "tls.key",
  "tls.keystore": "keystore.jks",
  "tls.truststore": "truststore.jks",
  keyPasswordSecretKey: "key-password",
  keystorePasswordSecretKey: "keystore-password",
  truststorePasswordSecretKey: "truststore-password",
};

/** The start of the SHA-256 of `metrics.jmx.config` without its whitespace, up to chart 23 and since chart 24. */
const JMX_CONFIG_HASHES = ["e07a9c610c1d", "8941db630c68"];

/** The defaults that differ in every release of the chart, or that are too long to list. */
const DEFAULT_TESTS: Readonly<Record<string, (text: string) => boolean>> = {
  "image.tag": (text) => /(?:^|-)debian-\d+-r\d+$|^(?:buster|\d\d)$/.test(text),
  "service.annotations.prometheus.io/port": (text) => text.startsWith("{{ .Values.metrics."),
  "jmx.config": (text) => {
    const hash = createHash("sha256").update(text.replaceAll(/\s/g, "")).digest("hex");
    return JMX_CONFIG_HASHES.some((start) => hash.startsWith(start));
  },
};

export function hasChartDefault({ path, value, isEmpty }: FieldReader): boolean {
  if (isEmpty) return true;
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  if (items.some((item) => typeof item === "object")) return false;
  const text = items.join(",");
  const segments = path.split(".").slice(-8);
  for (const end of segments.map((_, index) => segments.slice(index).join("."))) {
    if (Object.hasOwn(DEFAULT_TESTS, end)) return DEFAULT_TESTS[end]?.(text) ?? false;
    if (Object.hasOwn(DEFAULTS, end)) return DEFAULTS[end]?.split("|").includes(text) ?? false;
  }
  return text === "false";
}
