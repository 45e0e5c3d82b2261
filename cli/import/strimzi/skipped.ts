/** Explains which Strimzi fields are not imported, and which stack settings replace them. */
import { SKIP_REASONS } from "../skipReasons.ts";
import type { StrimziKind } from "./kinds.ts";

/** A resource and the paths of its fields that the import did not read. */
export interface UnreadStrimziFields {
  readonly kind: StrimziKind;
  readonly name: string;
  readonly paths: readonly (readonly string[])[];
}

type SkipReason = readonly [path: string, why: string];

const NODE_POOLS = "the values of the KafkaNodePools are used instead";
const CLIENTS_CA = "use certificates.clients for the lifetime of client certificates, and for your company's CAs";
const USER_LIFETIME = "certificates.clients sets one lifetime for the certificates of all users";

/**
 * The first row whose path is a prefix of the field applies. A path ends in a dot if some of its other fields are
 * imported.
 */
const REASONS: Readonly<Record<StrimziKind, readonly SkipReason[]>> = {
  Kafka: [
    ["kafka.image", SKIP_REASONS.images],
    ["kafka.brokerRackInitImage", SKIP_REASONS.images],
    ["kafka.listeners.networkPolicyPeers", SKIP_REASONS.networkPolicies],
    [
      "kafka.listeners.authentication.listenerConfig",
      "the stack has no custom authentication; use security.tokens for tokens, and clientCa in listeners.additional for client certificates",
    ],
    ["kafka.listeners.authentication.", SKIP_REASONS.tokens],
    [
      "kafka.listeners.configuration.brokerCertChainAndKey",
      "use certificate.secret in externalAccess or listeners.additional",
    ],
    [
      "kafka.listeners.",
      "use externalAccess or listeners.additional for the hosts, ports and addresses of external clients",
    ],
    ["kafka.authorization.", "permissions are the users' roles and ACLs"],
    ["kafka.rack", SKIP_REASONS.rack],
    ["kafka.livenessProbe", SKIP_REASONS.probes],
    ["kafka.readinessProbe", SKIP_REASONS.probes],
    ["kafka.jvmOptions.", SKIP_REASONS.jvmFlags],
    ["kafka.jmxOptions", SKIP_REASONS.metrics],
    ["kafka.metricsConfig", SKIP_REASONS.metrics],
    ["kafka.metrics", SKIP_REASONS.metrics],
    ["kafka.logging", SKIP_REASONS.logLevels],
    ["kafka.affinity", SKIP_REASONS.scheduling],
    ["kafka.tolerations", SKIP_REASONS.scheduling],
    ["kafka.template.pod.affinity", SKIP_REASONS.scheduling],
    ["kafka.template.pod.topologySpreadConstraints", SKIP_REASONS.scheduling],
    ["kafka.template.pod.tolerations", SKIP_REASONS.scheduling],
    ["kafka.template.pod.priorityClassName", SKIP_REASONS.scheduling],
    ["kafka.template.pod.terminationGracePeriodSeconds", "use kafka.terminationGrace"],
    ["kafka.template.pod.imagePullSecrets", "use namespace.imagePullSecrets"],
    ["kafka.template.", SKIP_REASONS.objects],
    ["kafka.tieredStorage", "use tieredStorage, whose store starts empty"],
    [
      "kafka.quotas",
      "use kafka.diskGuard to throttle producers before a disk is full, and users.items for the rates of each user",
    ],
    ["kafka.replicas", NODE_POOLS],
    ["kafka.storage.", SKIP_REASONS.volumes],
    ["kafka.resources.", SKIP_REASONS.resources],
    ["kafka.tlsSidecar", SKIP_REASONS.objects],
    ["zookeeper", `${SKIP_REASONS.zookeeper}; use controllers for their number and size`],
    ["topicOperator", SKIP_REASONS.jobs],
    ["entityOperator", SKIP_REASONS.jobs],
    ["clusterCa", SKIP_REASONS.certificates],
    ["clientsCa.", CLIENTS_CA],
    ["cruiseControl", "kafka.rebalance moves replicas when brokers are added or removed"],
    ["jmxTrans", SKIP_REASONS.metrics],
    ["kafkaExporter", SKIP_REASONS.metrics],
  ],
  KafkaNodePool: [
    ["resources.", SKIP_REASONS.resources],
    ["jvmOptions.", SKIP_REASONS.jvmFlags],
    ["storage.", SKIP_REASONS.volumes],
    ["template.pod.affinity", SKIP_REASONS.scheduling],
    ["template.pod.topologySpreadConstraints", SKIP_REASONS.scheduling],
    ["template.pod.tolerations", SKIP_REASONS.scheduling],
    ["template.pod.priorityClassName", SKIP_REASONS.scheduling],
    ["template.pod.terminationGracePeriodSeconds", "use kafka.terminationGrace"],
    ["template.pod.imagePullSecrets", "use namespace.imagePullSecrets"],
    ["template.", SKIP_REASONS.objects],
  ],
  KafkaTopic: [],
  KafkaUser: [
    ["authentication.validityDays", USER_LIFETIME],
    ["authentication.renewalDays", USER_LIFETIME],
    ["authentication.", SKIP_REASONS.passwords],
    ["template", "users' Secrets are created in the client namespaces"],
  ],
};

/** A template is reported by its objects and by the fields of its pod, instead of value by value. */
const TEMPLATE_FIELD = /(\btemplate\.(?:(?:pod|kafkaContainer)\.)?\w+)\..*/;

/** Returns one line for each reason, listing the fields that it applies to. */
export function describeSkippedStrimziFields(resources: readonly UnreadStrimziFields[]): string[] {
  /** The names of the resources that have each field, by reason and then by field. */
  const reasons = new Map<string, Map<string, Set<string>>>();
  for (const { kind, name, paths } of resources)
    for (const path of paths) {
      // List indexes are dropped, so that all entries of a list are reported together.
      const fullPath = path.filter((part) => !/^\d+$/.test(part)).join(".");
      const [start = "", why = SKIP_REASONS.unknown] =
        REASONS[kind].find((row) => `${fullPath}.`.startsWith(`${row[0]}.`.replace("..", "."))) ?? [];
      const fields = reasons.get(why) ?? new Map<string, Set<string>>();
      reasons.set(why, fields);
      const reportedPath = start === "" || start.endsWith(".") ? fullPath.replace(TEMPLATE_FIELD, "$1") : start;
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
