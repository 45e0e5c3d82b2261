name: kafka-platform
description: Apache Kafka on Kubernetes from one typed stack file
runtime:
  name: nodejs
  options:
    # deploy/program.mjs sees to it, and sooner.
    typescript: false
# Read from 3.219 on; older ones are told by stacks/state/engineCalls.ts.
requiredPulumiVersion: ">=3.217.0"
# Every key of a stack file, as `kafka-platform:<key>`, written by `npm run schema`. If a default is empty, the value comes from the
# preset, its environment and the components' defaults, and a stack's mapping is merged over them key by key.
# `npx kafka-platform explain <stack>` prints each resulting value and its source.
config:
  preset:
    type: string
    description: "Preset that provides the defaults: none, selfmonitor, voicecore, llm-analytics-hub, amazon-api"
    default: none
  environment:
    type: string
    description: "Environment, which selects the preset's sizes: dev, staging, prod"
    default: dev
  profile:
    type: string
    description: "How strict the rules are, which by default depends on the environment: development, production"
    default: ""
  labels:
    type: object
    description: Labels to add to every Kubernetes object that the stack creates
    default: {}
  kubernetes:
    type: object
    description: "Kubernetes cluster to deploy to: context, kubeconfig"
    default: {}
  namespace:
    type: object
    description: "Kubernetes namespace in which Kafka runs: name, create, clusterDomain, istioInjection, podSecurity, podUser, quota, limitRange, imagePullSecrets"
    default: {}
  coordination:
    type: object
    description: "Whether KRaft or ZooKeeper stores the cluster's metadata: mode, phase, quorum, clusterId, emptyVoters"
    default: {}
  kafka:
    type: object
    description: "Kafka brokers and the defaults for topics: version, metadataVersion, distribution, image, replicas, pools, restartFirst, maxConcurrentRestarts, restartTogether, heap, resources, storage, networkThreads, ioThreads, compression, autoCreateTopics, defaultPartitions, replicationFactor, minInSyncReplicas, retention, retentionBytes, terminationGrace, startupBudget, load, rebalance, diskGuard, config, jvmOptions, logLevels"
    default: {}
  listeners:
    type: object
    description: "Ports of the listeners, and additional listeners: client, replication, controller, additional"
    default: {}
  controllers:
    type: object
    description: "KRaft controllers: mode, joining, replicas, heap, jvmOptions, resources, storage, nodeSelector, tolerations"
    default: {}
  zookeeper:
    type: object
    description: "ZooKeeper ensemble: version, image, replicas, heap, chroot, resources, storage"
    default: {}
  topics:
    type: object
    description: "Topics, and the check for manual changes to them: items, deadLetter, drift"
    default: {}
  names:
    type: object
    description: "Names of the Kubernetes objects that the stack creates: brokers, headless, bootstrap, controllers, controllersHeadless, zookeeper, zookeeperClient, topicsJob, verifyJob, preflightJob, settleJob, volumesJob, client, aliases"
    default: {}
  security:
    type: object
    description: "Authentication, encryption and network policies: mode, betweenNodes, alongside, platformPasswords, tlsVersions, cipherSuites, tokens, networkPolicies"
    default: {}
  certificates:
    type: object
    description: "Certificates for the security mode scram-tls: certManager, certManagerVersion, issuer, authority, jks, duration, renewBefore, clients"
    default: {}
  users:
    type: object
    description: "Users with their roles, ACLs, quotas and passwords: items, anonymous"
    default: {}
  teams:
    type: object
    description: "Teams that declare their own topics and users: folder, grace, defaults, items"
    default: {}
  externalAccess:
    type: object
    description: "Access from outside the Kubernetes cluster: enabled, type, gateway, routeLabels, port, advertisedPort, hostTemplate, bootstrapHost, sharedHost, mirrorPort, closed, certificate, loadBalancerClass, annotations, bootstrapAnnotations, brokerAnnotations, sourceRanges, addresses, addressTimeout, nodePorts, trafficPolicy, tlsVersions, cipherSuites, maxConnections, maxConnectionCreationRate"
    default: {}
  rackAwareness:
    type: object
    description: "Rack awareness, which spreads replicas across zones: enabled, zones, strict"
    default: {}
  monitoring:
    type: object
    description: "Metrics, alerts and dashboards: enabled, prometheus, operator, labels, interval, nodes, exporter, allAlerts, alerts, dashboards, notify, runbooks"
    default: {}
  logging:
    type: object
    description: "Format of the pods' logs: format"
    default: {}
  schemaRegistry:
    type: object
    description: "Schema Registry: enabled, distribution, image, replicas, resources, compatibility, applicationsRegister, schemas, aliases"
    default: {}
  connect:
    type: object
    description: "Kafka Connect: enabled, replicas, heap, jvmOptions, logLevels, autoRestart, authentication, resources, aliases, accountAnnotations, config, plugins, connectors"
    default: {}
  mirrorMaker:
    type: object
    description: "MirrorMaker 2: enabled, alias, replicas, heap, jvmOptions, logLevels, autoRestart, authentication, resources, tasks, topics, groups, config, clusters"
    default: {}
  ksqldb:
    type: object
    description: "ksqlDB: enabled, image, replicas, resources, storage, reads, writes, namespaces, aliases"
    default: {}
  ui:
    type: object
    description: "Web UI: enabled, product, image, resources, login, oidc, namespaces, aliases, contextPath"
    default: {}
  backup:
    type: object
    description: "Backups to S3: enabled, bucket, region, endpoint, secret, oidcProvider, podIdentity, kmsKey, prefix, schedule, keep, topics, archiveEvery, drill"
    default: {}
  tieredStorage:
    type: object
    description: "Remote store for the older records of tiered topics: bucket, region, endpoint, secret, accountAnnotations, claim, prefix, localRetention, cache, plugin"
    default: {}
  benchmark:
    type: object
    description: "Throughput target of the brokers, and how it is measured: target, recordBytes, duration, threads, acks, compression, volumeThroughput, resources"
    default: {}
  clients:
    type: object
    description: "Namespaces of applications, and their client properties: namespaces, producer, consumer"
    default: {}
  scheduling:
    type: object
    description: "Kubernetes nodes and zones in which the pods run: antiAffinity, zoneSpread, nodeSelector, tolerations, priorityClass"
    default: {}
  podDefaults:
    type: string
    description: Revision of the pod templates, 1 or 2. If empty, a running stack keeps its revision
    default: ""
  imageRegistry:
    type: string
    description: Private registry that contains copies of the default images. If empty, the public registries are used
    default: ""
  additions:
    type: object
    description: Additions to pods, selected by their app label
    default: {}
  agent:
    type: object
    description: "The platform's Jobs, and the sidecar in each broker and controller pod: image, resources, sidecarResources"
    default: {}
  verify:
    type: object
    description: "Health check at the end of a deployment: enabled"
    default: {}
  repair:
    type: object
    description: "Repair of deleted and edited Kubernetes objects between deployments: enabled, createClientSecrets"
    default: {}
  maintenance:
    type: object
    description: "Times at which brokers, controllers and ZooKeeper servers may restart: timeZone, windows"
    default: {}
  deletionProtection:
    type: string
    description: If true, Pulumi does not delete resources that hold data. If empty, the environment decides
    default: ""
  unattended:
    type: string
    description: If true, every loss of data must be approved in allowDataLoss
    default: ""
  allowDataLoss:
    type: array
    items:
      type: string
    description: Losses of data that the next deployment may cause
    default: []
  allowUnsafe:
    type: array
    items:
      type: object
    description: Safety rules that this stack deliberately overrides
    default: []
