/** The paragraphs that introduce the sections of docs/settings.md. */

/** Introduces the top-level keys that have no entry in {@link SECTION_INTRODUCTIONS}. */
export const GENERAL_INTRODUCTION =
  "These settings apply to the stack as a whole. See [Stack files and presets](stack-files.md), [Rules](rules.md), " +
  "[Pod defaults](additions.md#pod-defaults) and [Private registry](platforms/private-registry.md).";

/** Each top-level key that is listed here gets its own section. */
export const SECTION_INTRODUCTIONS: Readonly<Record<string, string>> = {
  namespace:
    "The stack can create its Kubernetes namespace or use an existing namespace. See [Installing](install.md) and [Permissions](platforms/permissions.md).",
  coordination:
    "These settings determine where Kafka stores its metadata. See the [runbook for controllers](runbooks/coordination.md) and " +
    "[From ZooKeeper to KRaft](guides/zookeeper-to-kraft.md).",
  kafka:
    "These settings configure the brokers, and the defaults that topics inherit. See [Sizing](sizing.md), [Broker pools](broker-pools.md), " +
    "[Balancing](balance.md), [The disk guard](disk-guard.md) and [Upgrading](upgrading.md).",
  listeners:
    "Here you can change the ports of the three standard listeners, and add listeners for clients. See [Additional listeners](listeners.md).",
  controllers:
    "The KRaft controllers store the cluster's metadata if `coordination.mode` is `kraft`. See the [runbook for controllers](runbooks/coordination.md).",
  zookeeper:
    "ZooKeeper stores the cluster's metadata if `coordination.mode` is `zookeeper`. See the [runbook for ZooKeeper](runbooks/zookeeper.md).",
  topics:
    "The platform creates the topics that you declare here, and reverts manual changes to them. See [Topics](topics.md).",
  names:
    "These are the names of the Kubernetes objects that [a deployment creates](deploying.md). Choose them before the first deployment, " +
    "because you cannot rename a StatefulSet or a headless Service later.",
  security:
    "These settings control authentication, encryption and network access. See [Users and ACLs](security/authentication.md), " +
    "[Tokens](security/tokens.md) and [Network policies](security/network-policies.md).",
  certificates:
    "With `security.mode: scram-tls`, cert-manager issues and renews the certificates. See [Certificates](security/certificates.md) and " +
    "[Client certificates](security/client-certificates.md).",
  users:
    "If clients must authenticate, declare a user for each application, with the topics that it may access. See [Users and ACLs](security/authentication.md).",
  teams:
    "Application teams can declare their own topics and users, within the limits that you set here. See [Teams](teams.md).",
  externalAccess:
    "These settings let clients connect from outside the Kubernetes cluster. See [External access](external-access.md). " +
    "For `sharedHost`, `mirrorPort` and `closed`, see [Failover by name](failover-by-name.md).",
  rackAwareness:
    "Rack awareness spreads replicas across zones, so that the cluster can survive the loss of one zone. See [Zones](platforms/zones.md).",
  monitoring:
    "The platform provides metrics, alerts and dashboards for a Prometheus and a Grafana that you run. See [Monitoring](monitoring.md) and " +
    "[Alerts](runbooks/alerts.md).",
  schemaRegistry:
    "The optional schema registry stores the schemas of your records, and checks that new versions are compatible. See [Schema Registry](schema-registry.md).",
  connect:
    "Kafka Connect runs connectors that copy data between Kafka and other systems. See [Kafka Connect](connect.md) and " +
    "[Restarting failed connectors](connect.md#automatic-restart-of-connectors).",
  mirrorMaker:
    "MirrorMaker 2 replicates topics and consumer offsets between this cluster and other Kafka clusters. See [MirrorMaker 2](mirror-maker.md) and " +
    "[Failover](failover.md).",
  ksqldb: "ksqlDB is an optional server that runs SQL queries on topics. See [ksqlDB](ksqldb.md).",
  ui: "The optional web UI lets people browse topics, records and consumer groups. See [Web UI](ui.md).",
  backup:
    "Backups copy the cluster's metadata, and the records of the topics that you select, to an S3 bucket. See [Backups](backup.md).",
  tieredStorage:
    "These settings configure the remote store to which topics with `tiered: true` move their older records. See [Tiered storage](tiered-storage.md).",
  benchmark:
    "The `benchmark` command measures whether the brokers reach the throughput and latency that you specify here. See [Benchmark](benchmark.md).",
  clients:
    "The platform publishes connection settings to the namespaces of your applications. See [Client applications](clients.md).",
  scheduling:
    "These settings control which Kubernetes nodes and zones the pods run in. See [Scheduling](sizing.md#scheduling).",
  additions:
    "You can add containers, volumes, environment variables and other fields to the platform's pods. See [Additions to pods](additions.md).",
  agent:
    "The [agent](glossary.md#agent) is the program that runs in the platform's Jobs and sidecars. See [How it works](how-it-works.md).",
};
