/** Explains which Strimzi fields are not imported, and which stack settings replace them. */

export type StrimziKind = "Kafka" | "KafkaNodePool" | "KafkaTopic" | "KafkaUser";

/** A resource and the paths of its fields that the import did not read. */
export interface UnreadStrimziFields {
  readonly kind: StrimziKind;
  readonly name: string;
  readonly paths: readonly (readonly string[])[];
}

type SkipReason = readonly [path: string, why: string];

const PROBES = "the stack has probes of its own; kafka.startupBudget gives a start more time";
const METRICS = "monitoring.enabled has metrics, alerts and dashboards";
const SCHEDULING = "scheduling has node selector, tolerations and priority class";
const OBJECTS = "the stack makes Kubernetes objects of its own; labels are for all of them";
const LOG_LEVELS = "log levels are Kafka's own";
const JVM_FLAGS = "they depend on the Java release; kafka.jvmOptions has room for them";
const VOLUMES = "volumes follow kafka.storage, and are kept when the stack goes";
const OPERATORS = "the stack's own Jobs make topics, users and ACLs";
const CERTIFICATES = "certificates has issuer and durations";
const IMAGES = "images follow kafka.version; kafka.image names one of your own";
const NODE_POOLS = "its KafkaNodePools count";
const RESOURCES = "kafka.resources has CPU and memory";
const PASSWORDS = "the stack draws passwords itself";

/**
 * The first row whose path is a prefix of the field applies. A path ends in a dot if some of its other fields are
 * imported.
 */
const SKIP_REASONS: Readonly<Record<StrimziKind, readonly SkipReason[]>> = {
  Kafka: [
    ["kafka.image", IMAGES],
    ["kafka.brokerRackInitImage", IMAGES],
    ["kafka.listeners.networkPolicyPeers", "security.networkPolicies admits the namespaces of clients"],
    ["kafka.listeners.authentication.", "security.tokens has logins by tokens"],
    ["kafka.listeners.", "externalAccess has hosts, ports and addresses for clients outside the cluster"],
    ["kafka.authorization.", "rights are roles and ACLs of users here"],
    ["kafka.rack", "rackAwareness reads the zone label of nodes alone, topology.kubernetes.io/zone"],
    ["kafka.livenessProbe", PROBES],
    ["kafka.readinessProbe", PROBES],
    ["kafka.jvmOptions.", JVM_FLAGS],
    ["kafka.jmxOptions", METRICS],
    ["kafka.metricsConfig", METRICS],
    ["kafka.metrics", METRICS],
    ["kafka.logging", LOG_LEVELS],
    ["kafka.affinity", SCHEDULING],
    ["kafka.tolerations", SCHEDULING],
    ["kafka.template.pod.affinity", SCHEDULING],
    ["kafka.template.pod.tolerations", SCHEDULING],
    ["kafka.template.pod.priorityClassName", SCHEDULING],
    ["kafka.template.pod.terminationGracePeriodSeconds", "kafka.terminationGrace is that time"],
    ["kafka.template.pod.imagePullSecrets", "namespace.imagePullSecrets has them"],
    ["kafka.template", OBJECTS],
    ["kafka.tieredStorage", "tieredStorage has it, with a store that begins empty"],
    ["kafka.quotas", "quotas belong to users here"],
    ["kafka.replicas", NODE_POOLS],
    ["kafka.storage.", VOLUMES],
    ["kafka.resources.", RESOURCES],
    ["kafka.tlsSidecar", OBJECTS],
    ["zookeeper", "controllers keep the metadata, by KRaft"],
    ["topicOperator", OPERATORS],
    ["entityOperator", OPERATORS],
    ["clusterCa", CERTIFICATES],
    ["clientsCa", CERTIFICATES],
    ["cruiseControl", "kafka.rebalance moves replicas when brokers come or go"],
    ["jmxTrans", METRICS],
    ["kafkaExporter", METRICS],
    ["maintenanceTimeWindows", "nodes restart when somebody runs up"],
  ],
  KafkaNodePool: [
    ["resources.", RESOURCES],
    ["jvmOptions.", JVM_FLAGS],
    ["storage.", VOLUMES],
    ["template.pod.affinity", SCHEDULING],
    ["template.pod.tolerations", SCHEDULING],
    ["template.pod.priorityClassName", SCHEDULING],
    ["template.pod.terminationGracePeriodSeconds", "kafka.terminationGrace is that time"],
    ["template.pod.imagePullSecrets", "namespace.imagePullSecrets has them"],
    ["template", OBJECTS],
  ],
  KafkaTopic: [],
  KafkaUser: [
    ["authentication.", PASSWORDS],
    ["template", "Secrets of users are made for the namespaces of clients"],
  ],
};

const DEFAULT_REASON = "a stack file has no setting for it";

/** Returns one line for each reason, listing the fields that it applies to. */
export function describeSkippedStrimziFields(resources: readonly UnreadStrimziFields[]): string[] {
  /** The names of the resources that have each field, by reason and then by field. */
  const reasons = new Map<string, Map<string, Set<string>>>();
  for (const { kind, name, paths } of resources)
    for (const path of paths) {
      // List indexes are dropped, so that all entries of a list are reported together.
      const fullPath = path.filter((part) => !/^\d+$/.test(part)).join(".");
      const [start = "", why = DEFAULT_REASON] =
        SKIP_REASONS[kind].find((row) => `${fullPath}.`.startsWith(`${row[0]}.`.replace("..", "."))) ?? [];
      const fields = reasons.get(why) ?? new Map<string, Set<string>>();
      reasons.set(why, fields);
      const reportedPath = start === "" || start.endsWith(".") ? fullPath : start;
      const field = kind === "Kafka" ? reportedPath : `${kind} ${reportedPath}`;
      fields.set(field, (fields.get(field) ?? new Set()).add(name));
    }
  return [...reasons].map(([why, fields]) => {
    const labels = [...fields].map(([field, names]) =>
      field.startsWith("Kafka") ? `${field} (${[...names].join(", ")})` : field,
    );
    return `${labels.join(", ")}: ${why}`;
  });
}
