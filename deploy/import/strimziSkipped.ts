/** Explains which Strimzi fields are not imported, and which stack settings replace them. */

export type StrimziKind = "Kafka" | "KafkaNodePool" | "KafkaTopic" | "KafkaUser";

/** A resource and the paths of its fields that the import did not read. */
export interface UnreadStrimziFields {
  readonly kind: StrimziKind;
  readonly name: string;
  readonly paths: readonly (readonly string[])[];
}

type SkipReason = readonly [path: string, why: string];

const PROBES = "the stack has its own probes; raise kafka.startupBudget to allow a slower start";
const METRICS = "use monitoring.enabled for metrics, alerts and dashboards";
const SCHEDULING = "use scheduling for the node selector, tolerations and priority class";
const OBJECTS = "the stack creates its own Kubernetes objects; use labels to label all of them";
const LOG_LEVELS = "the stack uses Kafka's default log levels";
const JVM_FLAGS = "they depend on the Java release; add the flags that you need to kafka.jvmOptions";
const VOLUMES = "volumes follow kafka.storage, and are not deleted with their StatefulSet";
const OPERATORS = "the stack's own Jobs create topics, users and ACLs";
const CERTIFICATES = "use certificates for the issuer and the durations";
const IMAGES = "images follow kafka.version; use kafka.image for your own image";
const NODE_POOLS = "the values of the KafkaNodePools are used instead";
const RESOURCES = "use kafka.resources for CPU and memory";
const PASSWORDS = "the stack generates its own passwords";

/**
 * The first row whose path is a prefix of the field applies. A path ends in a dot if some of its other fields are
 * imported.
 */
const SKIP_REASONS: Readonly<Record<StrimziKind, readonly SkipReason[]>> = {
  Kafka: [
    ["kafka.image", IMAGES],
    ["kafka.brokerRackInitImage", IMAGES],
    ["kafka.listeners.networkPolicyPeers", "security.networkPolicies admits the namespaces of clients"],
    ["kafka.listeners.authentication.", "use security.tokens for token authentication"],
    ["kafka.listeners.", "use externalAccess for the hosts, ports and addresses of external clients"],
    ["kafka.authorization.", "permissions are the users' roles and ACLs"],
    ["kafka.rack", "rackAwareness reads only the node label topology.kubernetes.io/zone"],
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
    ["kafka.template.pod.terminationGracePeriodSeconds", "use kafka.terminationGrace"],
    ["kafka.template.pod.imagePullSecrets", "use namespace.imagePullSecrets"],
    ["kafka.template", OBJECTS],
    ["kafka.tieredStorage", "use tieredStorage, whose store starts empty"],
    ["kafka.quotas", "quotas are set for each user"],
    ["kafka.replicas", NODE_POOLS],
    ["kafka.storage.", VOLUMES],
    ["kafka.resources.", RESOURCES],
    ["kafka.tlsSidecar", OBJECTS],
    ["zookeeper", "KRaft controllers store the metadata"],
    ["topicOperator", OPERATORS],
    ["entityOperator", OPERATORS],
    ["clusterCa", CERTIFICATES],
    ["clientsCa", CERTIFICATES],
    ["cruiseControl", "kafka.rebalance moves replicas when brokers are added or removed"],
    ["jmxTrans", METRICS],
    ["kafkaExporter", METRICS],
    ["maintenanceTimeWindows", "a deployment restarts the nodes when you run it"],
  ],
  KafkaNodePool: [
    ["resources.", RESOURCES],
    ["jvmOptions.", JVM_FLAGS],
    ["storage.", VOLUMES],
    ["template.pod.affinity", SCHEDULING],
    ["template.pod.tolerations", SCHEDULING],
    ["template.pod.priorityClassName", SCHEDULING],
    ["template.pod.terminationGracePeriodSeconds", "use kafka.terminationGrace"],
    ["template.pod.imagePullSecrets", "use namespace.imagePullSecrets"],
    ["template", OBJECTS],
  ],
  KafkaTopic: [],
  KafkaUser: [
    ["authentication.", PASSWORDS],
    ["template", "users' Secrets are created in the client namespaces"],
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
