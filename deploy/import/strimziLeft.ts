/** What a stack file doesn't take over of Strimzi's resources, with what there is in its place. */

export type Kind = "Kafka" | "KafkaNodePool" | "KafkaTopic" | "KafkaUser";

/** A resource with the paths that nobody asked for. */
export interface Left {
  readonly kind: Kind;
  readonly name: string;
  readonly paths: readonly (readonly string[])[];
}

type Row = readonly [path: string, why: string];

const PROBES = "the stack has probes of its own; kafka.startupBudget gives a start more time";
const METRICS = "monitoring.enabled has metrics, alerts and dashboards";
const PLACES = "scheduling has node selector, tolerations and priority class";
const OBJECTS = "the stack makes Kubernetes objects of its own; labels are for all of them";
const LEVELS = "log levels are Kafka's own";
const FLAGS = "they depend on the Java release; kafka.jvmOptions has room for them";
const VOLUMES = "volumes follow kafka.storage, and are kept when the stack goes";
const OPERATORS = "the stack's own Jobs make topics, users and ACLs";
const CERTIFICATES = "certificates has issuer and durations";
const IMAGES = "images follow kafka.version; kafka.image names one of your own";
const POOLED = "its KafkaNodePools count";
const RESERVED = "kafka.resources has CPU and memory";
const ROTATED = "the stack draws passwords itself";

/** The first row counts whose path is the beginning; one that ends in a dot has other fields that are taken over. */
const ROWS: Readonly<Record<Kind, readonly Row[]>> = {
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
    ["kafka.jvmOptions.", FLAGS],
    ["kafka.jmxOptions", METRICS],
    ["kafka.metricsConfig", METRICS],
    ["kafka.metrics", METRICS],
    ["kafka.logging", LEVELS],
    ["kafka.affinity", PLACES],
    ["kafka.tolerations", PLACES],
    ["kafka.template.pod.affinity", PLACES],
    ["kafka.template.pod.tolerations", PLACES],
    ["kafka.template.pod.priorityClassName", PLACES],
    ["kafka.template.pod.terminationGracePeriodSeconds", "kafka.terminationGrace is that time"],
    ["kafka.template.pod.imagePullSecrets", "namespace.imagePullSecrets has them"],
    ["kafka.template", OBJECTS],
    ["kafka.tieredStorage", "tieredStorage has it, with a store that begins empty"],
    ["kafka.quotas", "quotas belong to users here"],
    ["kafka.replicas", POOLED],
    ["kafka.storage.", VOLUMES],
    ["kafka.resources.", RESERVED],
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
    ["resources.", RESERVED],
    ["jvmOptions.", FLAGS],
    ["storage.", VOLUMES],
    ["template.pod.affinity", PLACES],
    ["template.pod.tolerations", PLACES],
    ["template.pod.priorityClassName", PLACES],
    ["template.pod.terminationGracePeriodSeconds", "kafka.terminationGrace is that time"],
    ["template.pod.imagePullSecrets", "namespace.imagePullSecrets has them"],
    ["template", OBJECTS],
  ],
  KafkaTopic: [],
  KafkaUser: [
    ["authentication.", ROTATED],
    ["template", "Secrets of users are made for the namespaces of clients"],
  ],
};

const UNKNOWN = "a stack file has no setting for it";

/** A line for each reason, with the fields that it is true of. */
export function tellLeft(resources: readonly Left[]): string[] {
  /** Reason → field → names of the resources that have it. */
  const reasons = new Map<string, Map<string, Set<string>>>();
  for (const { kind, name, paths } of resources)
    for (const path of paths) {
      // Entries of a list are told by what they are.
      const whole = path.filter((part) => !/^\d+$/.test(part)).join(".");
      const [start = "", why = UNKNOWN] =
        ROWS[kind].find((row) => `${whole}.`.startsWith(`${row[0]}.`.replace("..", "."))) ?? [];
      const fields = reasons.get(why) ?? new Map<string, Set<string>>();
      reasons.set(why, fields);
      const named = start === "" || start.endsWith(".") ? whole : start;
      const field = kind === "Kafka" ? named : `${kind} ${named}`;
      fields.set(field, (fields.get(field) ?? new Set()).add(name));
    }
  return [...reasons].map(([why, fields]) => {
    const told = [...fields].map(([field, names]) =>
      field.startsWith("Kafka") ? `${field} (${[...names].join(", ")})` : field,
    );
    return `${told.join(", ")}: ${why}`;
  });
}
