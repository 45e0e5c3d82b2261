/**
 * What a stack gets where neither its preset nor its file says anything. Kafka's own defaults are named as such; every
 * other number is ours, small enough for a test cluster and said to be so.
 */
import type { SettingsInput } from "./schema.ts";

export const DEFAULTS: SettingsInput = {
  preset: "none",
  environment: "dev",
  profile: "development",
  labels: {},
  kubernetes: { context: null, kubeconfig: null },
  namespace: {
    name: "kafka",
    create: true,
    clusterDomain: "cluster.local", // Kubernetes' default
    istioInjection: false,
    podSecurity: "restricted",
    quota: null,
    limitRange: null,
    imagePullSecrets: [],
  },
  coordination: { mode: "kraft", quorum: null, emptyVoters: [] },
  kafka: {
    distribution: "apache",
    replicas: 3,
    // Ours. No CPU limit: throttling makes a broker fall out of the ISR.
    resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } },
    storage: { class: null, data: "20Gi", logs: null },
    networkThreads: 3, // Kafka's default
    ioThreads: 8, // Kafka's default
    compression: "producer", // Kafka's default
    autoCreateTopics: false, // Kafka's default is true; it hides misspelt names
    defaultPartitions: 1, // Kafka's default
    retention: "7d", // Kafka's default
    retentionBytes: "unlimited", // Kafka's default
    terminationGrace: "300s", // ours: a broker moves its leaders away before it stops
    startupBudget: "1h", // ours: the port opens only after log recovery (KAFKA-14658)
    load: null,
    rebalance: { throttle: "50Mi", timeout: "4h", onScaleUp: "spread" }, // ours: less than half of a 1 Gbit/s link
    config: {},
    jvmOptions: [],
  },
  listeners: { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } },
  controllers: {
    mode: "dedicated",
    // Ours: metadata of some thousand partitions fits many times over.
    heap: "512m",
    jvmOptions: [],
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
    storage: { class: null, data: "10Gi", logs: null },
  },
  zookeeper: {
    version: "3.8.4", // what Kafka 3.9 ships
    replicas: 3,
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } }, // ours
    storage: { class: null, data: "10Gi", logs: null }, // ours
    chroot: null, // Kafka's default
  },
  topics: {
    items: {},
    deadLetter: null,
    drift: { schedule: "23 * * * *", action: "repair" }, // ours: hourly, off the full hour
  },
  names: {
    brokers: "kafka",
    headless: "kafka-headless",
    bootstrap: "kafka",
    controllers: "kafka-controller",
    controllersHeadless: "kafka-controller-headless",
    zookeeper: "zookeeper",
    zookeeperClient: "zookeeper-client",
    topicsJob: "kafka-topics-init",
    verifyJob: "kafka-verify",
    preflightJob: "kafka-preflight",
    settleJob: "kafka-settle",
    volumesJob: "kafka-volumes",
    client: "kafka-client",
    aliases: [],
  },
  security: {
    mode: "plaintext",
    betweenNodes: "tls",
    alongside: null,
    platformPasswords: { generation: 1, rotation: "done" },
    networkPolicies: false,
  },
  certificates: {
    certManager: "present",
    issuer: null,
    authority: { generation: 1, rotation: "done" },
    jks: false,
    // cert-manager's own: 90 days, a third before
    duration: "90d",
    renewBefore: "30d",
  },
  users: { items: {} },
  teams: { folder: "teams", grace: "1d", defaults: { contact: null, limits: {}, configs: [] }, items: {} },
  externalAccess: {
    enabled: false,
    type: "loadBalancer",
    port: 9094,
    advertisedPort: null,
    hostTemplate: null,
    bootstrapHost: null,
    annotations: {},
    sourceRanges: [],
    addresses: { bootstrap: null, brokers: [] },
    nodePorts: { bootstrap: null, first: null },
    trafficPolicy: "Cluster",
  },
  rackAwareness: { enabled: false, zones: [] },
  // VoiceCore's sizes, the only ones that a system states.
  schemaRegistry: {
    enabled: false,
    distribution: "apicurio",
    image: null,
    resources: { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
    compatibility: "BACKWARD",
    applicationsRegister: false,
    schemas: {},
    aliases: [],
  },
  connect: {
    enabled: false,
    replicas: 2,
    heap: "2g", // ours: half, as sinks that write files keep what they gather beside it
    resources: { requests: { cpu: "2", memory: "4Gi" }, limits: { memory: "4Gi" } },
    aliases: [],
    accountAnnotations: {},
    config: {},
    plugins: {},
    connectors: {},
  },
  ksqldb: {
    enabled: false,
    image: "docker.io/confluentinc/ksqldb-server:0.29.0", // that of Confluent Platform 7.4
    replicas: 1,
    resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } }, // ours
    storage: { class: null, data: "10Gi" }, // ours
    reads: ["*"],
    writes: [],
    namespaces: [],
    aliases: [],
  },
  ui: {
    enabled: false,
    product: "kafbat",
    resources: { requests: { cpu: "100m", memory: "768Mi" }, limits: { memory: "768Mi" } }, // ours
    login: null,
    namespaces: [],
    aliases: [],
    contextPath: "",
  },
  monitoring: {
    enabled: false,
    // Ours: the usual namespace, and the label that Prometheus Operator and the usual charts set.
    prometheus: { namespace: "monitoring", labels: { "app.kubernetes.io/name": "prometheus" } },
    operator: true,
    labels: {},
    interval: "30s", // ours, as the usual charts
    nodes: {
      exporter: "reporter",
      include: [],
      jmx: { image: null, jar: "/opt/jmx_exporter/jmx_prometheus_javaagent.jar" }, // where koperator's image has it
    },
    exporter: {
      resources: { requests: { cpu: "50m", memory: "128Mi" }, limits: { memory: "192Mi" } }, // ours
      groupExclude: [],
    },
    allAlerts: true,
    alerts: {},
    runbooks: "docs/runbooks",
    notify: { contact: null, slack: null, pagerduty: null, email: null },
    dashboards: ["overview", "consumers", "brokers", "topics", "runtime", "connect"], // ours: everything once
  },
  mirrorMaker: {
    enabled: false,
    alias: "source",
    // Ours: one worker carries some ten MiB a second; the second takes over when it goes.
    replicas: 2,
    heap: "1g",
    resources: { requests: { cpu: "500m", memory: "1536Mi" }, limits: { memory: "1536Mi" } },
    tasks: 4,
    topics: [".*"],
    groups: [".*"],
    config: {},
    clusters: {},
  },
  backup: {
    enabled: false,
    bucket: null,
    region: null,
    endpoint: null,
    secret: null,
    oidcProvider: null,
    kmsKey: null,
    prefix: null,
    // Ours: by night in Europe and America, off the full hour; a month of backups.
    schedule: "17 2 * * *",
    keep: "30d",
    topics: [],
    archiveEvery: "1h", // ours: a run makes an object a partition, and thousands of them a day serve nobody
    drill: { enabled: true, schedule: "47 3 * * *", sample: "64Mi" }, // ours: after the backup, and some seconds a topic
  },
  benchmark: {
    target: null,
    // Ours: long enough that pauses of a minute's length show.
    recordBytes: 1024,
    duration: "60s",
    threads: 2,
    acks: "all",
    compression: null,
    volumeThroughput: "125Mi", // what volumes of the usual class have on AWS (gp3) unless more is paid for
    resources: { requests: { cpu: "1", memory: "1Gi" }, limits: { memory: "2Gi" } },
  },
  clients: {
    namespaces: {},
    producer: { acks: "all", "enable.idempotence": "true" }, // what Kafka's own producer does since 3.0
    consumer: {},
  },
  scheduling: {
    antiAffinity: "preferred",
    zoneSpread: "preferred",
    nodeSelector: {},
    tolerations: [],
    priorityClass: null,
  },
  agent: {
    image: "docker.io/library/node:24.21.0-bookworm-slim",
    resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } }, // ours: about twice its need
    sidecarResources: { requests: { cpu: "10m", memory: "96Mi" }, limits: { memory: "160Mi" } },
  },
  verify: { enabled: true },
  deletionProtection: true,
  allowUnsafe: [],
};
