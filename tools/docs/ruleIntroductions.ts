/** The sentences that introduce each subject in docs/rules.md, keyed by the subject's heading. */

export const SUBJECT_INTRODUCTIONS: Readonly<Record<string, string>> = {
  // The keys of RULES_BY_SUBJECT
  "Additions to pods":
    "An [addition](additions.md) is a container, volume, environment variable or other field that you add to the platform's pods. These rules make sure that the pods still start.",
  Backups: "These rules check the bucket and the archived topics of [backups](backup.md).",
  "Balance and disk guard":
    "This section covers the maximum size to which the [disk guard](disk-guard.md) expands volumes.",
  Benchmark: "This section covers the throughput target of the [benchmark](benchmark.md).",
  "Broker pools": "These rules check the names, ids and zones of [broker pools](broker-pools.md).",
  Brokers: "These rules check the brokers' replication, zones, disk sizes and ports.",
  Certificates:
    "These rules check the lifetime and the issuer of the platform's [certificates](security/certificates.md).",
  "Client certificates":
    "These rules apply if clients [log in with certificates](security/client-certificates.md). A *company CA* is a CA that you operate outside the platform.",
  Clients: "This section covers the properties that the stack recommends to [client applications](clients.md).",
  "Controllers and ZooKeeper":
    "These rules check the quorum and the size of the cluster. A *voter* is a controller or ZooKeeper server that takes part in electing a leader.",
  "External access":
    "These rules check how [external clients](external-access.md) and the clients of [additional listeners](listeners.md) reach the brokers.",
  "Images and Kafka properties":
    "These rules check the Kafka properties that you set directly, in `kafka.config` or in a topic's `config`.",
  "JVM flags":
    "These rules check your [JVM flags](additions.md#jvm-flags), because a flag that Java rejects would stop a rolling restart.",
  "Kafka Connect": "These rules check the plugins, connectors and workers of [Kafka Connect](connect.md).",
  "Kafka versions": "These rules make sure that the Kafka release, the metadata version and the images fit together.",
  ksqlDB: "These rules check the topics that [ksqlDB](ksqldb.md) may use.",
  "Kubernetes names and namespaces":
    "These rules find names, labels and quotas that Kubernetes would reject, or that would keep pods from starting.",
  "Log levels":
    "These rules make sure that [log levels](logs.md#log-levels) take effect, and that no secret ends up in a log.",
  "Memory and sizes":
    "These rules compare heaps with memory limits, and find values that probably have the wrong unit.",
  "MirrorMaker 2":
    "These rules check [replication between clusters](mirror-maker.md) and the settings for a [failover](failover.md).",
  Monitoring: "These rules check the scrape interval, the alerts and the receivers of [monitoring](monitoring.md).",
  "Names and patterns":
    "This section covers lists of topic and group names, for example in roles and for MirrorMaker 2.",
  Production:
    "These rules apply only in the `production` profile. See also the [production checklist](install.md#production-checklist).",
  "Schema Registry": "These rules check the schemas that you declare for [Schema Registry](schema-registry.md).",
  "Team requests":
    "These rules apply if a [team](teams.md) declares its topics and users with *requests*, which are ConfigMaps in the team's own namespaces.",
  Teams: "These rules keep [teams](teams.md) apart from each other, and within their limits.",
  "Tiered storage": "These rules check the plugin and the remote store of [tiered storage](tiered-storage.md).",
  Topics: "These rules check the names, partitions and retention of [topics](topics.md).",
  "Unattended deployments":
    "This rule applies to stacks whose [losses of data are approved in git](plans.md#approve-losses-in-git).",
  "Unused settings": "These rules find settings that have no effect, usually because another setting is missing.",
  "Users and ACLs":
    "These rules check [users, roles and ACLs](security/authentication.md), and [tokens](security/tokens.md). A *generation* is the version number of a password or certificate, and a *subject* is the name by which a token identifies its client.",
  "Web UI": "These rules make sure that the [web UI](ui.md) is protected by a login.",

  // The keys of CHANGE_RULES_BY_SUBJECT
  "Changes to broker pools":
    "These rules ensure that you add and remove [broker pools](broker-pools.md) in a safe order.",
  "Changes to listeners": "These rules protect the ports and addresses that clients and Kafka nodes connect to.",
  "Changes to memory and volumes":
    "These rules refuse changes that cannot be applied to running pods or existing volumes.",
  "Changes to names and namespaces":
    "These rules protect the names and namespaces that volumes and applications depend on.",
  "Changes to scheduling and zones":
    "These rules make sure that each pod can still reach its volume, and that replicas stay spread over [zones](platforms/zones.md).",
  "Changes to schemas":
    "These rules keep existing records readable when you change [Schema Registry](schema-registry.md).",
  "Changes to security":
    "You must change the security mode, a CA or the platform's passwords in several steps, so that Kafka nodes and clients stay connected. These rules enforce those steps.",
  "Changes to the quorum":
    "These rules make sure that the [controllers](runbooks/coordination.md) or ZooKeeper servers can elect a leader during and after a change.",
  "Changes to tiered storage":
    "These rules protect the records that exist only in the [remote store](tiered-storage.md).",
  "Changes to topics":
    "These rules cover changes to [topics](topics.md) that delete records, move data or cannot be undone.",
  "Changes to users and credentials":
    "These rules keep applications logged in while credentials change, and keep revoked credentials from becoming valid again.",
  "Upgrades and migrations":
    "These rules check [Kafka upgrades](upgrading.md), downgrades and the [migration to KRaft](guides/zookeeper-to-kraft.md).",
};
