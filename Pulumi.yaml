name: kafka-platform
description: Apache Kafka on Kubernetes from one typed stack file
runtime:
  name: nodejs
  options:
    # deploy/program.mjs sees to it, and sooner.
    typescript: false
# Read from 3.219 on; older ones are told by stacks/engineVersion.ts.
requiredPulumiVersion: ">=3.217.0"
# Every key of a stack file, as `kafka-platform:<key>`. An empty default says nothing: the value comes from the preset, its
# environment and components/defaults.ts, and a stack's mapping is merged over them key by key.
# `npm run config -- explain <stack>` prints every value that comes out, and where it is from.
config:
  preset:
    type: string
    description: "System to start from: none, selfmonitor, voicecore, llm-analytics-hub or amazon-api"
    default: none
  environment:
    type: string
    description: "Size of the system: dev, staging or prod"
    default: dev
  profile:
    type: string
    description: "development or production, which turns warnings of the safety rules into refusals; empty as the environment has it"
    default: ""
  labels:
    type: object
    description: Additional labels of every object
    default: {}
  kubernetes:
    type: object
    description: "Cluster to deploy to: context, kubeconfig"
    default: {}
  namespace:
    type: object
    description: "Namespace: name, create, clusterDomain, istioInjection, podSecurity, quota, limitRange, imagePullSecrets"
    default: {}
  coordination:
    type: object
    description: "Where cluster metadata lives: mode kraft or zookeeper, phase of the way from one to the other"
    default: {}
  kafka:
    type: object
    description: "Brokers: version, replicas, heap, resources, storage, threads, topic defaults, config, jvmOptions"
    default: {}
  listeners:
    type: object
    description: "Ports: client.port, replication.port, controller.port"
    default: {}
  controllers:
    type: object
    description: "KRaft voters: mode combined or dedicated, replicas, heap, resources, storage"
    default: {}
  zookeeper:
    type: object
    description: "ZooKeeper ensemble: version, replicas, heap, resources, storage"
    default: {}
  topics:
    type: object
    description: "Topics: items by name, deadLetter, drift"
    default: {}
  names:
    type: object
    description: "Names of Kubernetes objects: brokers, headless, bootstrap, controllers, jobs, aliases"
    default: {}
  security:
    type: object
    description: "Security: mode plaintext, scram or scram-tls; betweenNodes; platformPasswords; networkPolicies"
    default: {}
  certificates:
    type: object
    description: "Certificates of scram-tls: issuer, duration, renewBefore"
    default: {}
  users:
    type: object
    description: "Users by name: roles over topics, further ACLs, quotas, which password is valid"
    default: {}
  teams:
    type: object
    description: "Teams that declare their own topics and users: items by name, each with namespaces, prefixes and limits; folder of their files; defaults for all"
    default: {}
  externalAccess:
    type: object
    description: "Access from outside the cluster: enabled, type, port, hosts, addresses, source ranges"
    default: {}
  rackAwareness:
    type: object
    description: "Replicas spread over zones by broker.rack: enabled, zones"
    default: {}
  schemaRegistry:
    type: object
    description: "Schema Registry: enabled, schemas, compatibility, distribution, replicas, resources …"
    default: {}
  connect:
    type: object
    description: "Kafka Connect: enabled, replicas, resources, plugins, connectors by name"
    default: {}
  ksqldb:
    type: object
    description: "ksqlDB: enabled, replicas, resources, storage, reads, writes, namespaces"
    default: {}
  ui:
    type: object
    description: "Web UI: enabled, product, image, resources, login, namespaces, contextPath"
    default: {}
  monitoring:
    type: object
    description: "Exporters, alerts and dashboards: enabled, prometheus, operator, labels, interval, nodes, exporter"
    default: {}
  mirrorMaker:
    type: object
    description: "MirrorMaker 2: enabled"
    default: {}
  backup:
    type: object
    description: "Backups of metadata to S3: bucket, region, endpoint, schedule, keep …"
    default: {}
  benchmark:
    type: object
    description: "What the brokers are to keep up with, and how it is measured: target, recordBytes, duration, threads, acks"
    default: {}
  clients:
    type: object
    description: "Namespaces whose applications connect, and the client properties recommended to them"
    default: {}
  scheduling:
    type: object
    description: "Placement: antiAffinity, zoneSpread, nodeSelector, tolerations, priorityClass"
    default: {}
  agent:
    type: object
    description: "Jobs inside the cluster: image, resources"
    default: {}
  verify:
    type: object
    description: "Verification Job after each change: enabled"
    default: {}
  deletionProtection:
    # A string, because a boolean has no way to say nothing; true and false are accepted as they are.
    type: string
    description: "true: Pulumi refuses to delete what holds data; empty as the environment has it"
    default: ""
  allowUnsafe:
    type: array
    items:
      type: object
    description: "Rules that this stack breaks on purpose: rule, reason, until"
    default: []
