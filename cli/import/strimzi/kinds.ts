/** The kinds of Strimzi's resources that the import reads. */

export const STRIMZI_API_GROUP = "kafka.strimzi.io/";
export const CLUSTER_LABEL = "strimzi.io/cluster";

const IMPORTED_KINDS = ["Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser"] as const;
export type StrimziKind = (typeof IMPORTED_KINDS)[number];

export const isImportedKind = (kind: unknown): kind is StrimziKind => IMPORTED_KINDS.some((known) => known === kind);

export const EXPORT_COMMAND = `kubectl get ${IMPORTED_KINDS.join(",").toLowerCase()} -o yaml`;
