/**
 * The request versions that Kafka 3.9 accepts from clients and Kafka 4 rejects (KIP-896). They come from
 * `validVersions` in the files common/message/*Request.json of the kafka-clients jars. A broker's ApiVersions response
 * is no substitute, because Kafka 4 still lists Produce from version 0 and then closes the connection.
 */

export interface RequestVersionLimit {
  /** The request's name, as in the `request` label of the brokers' metrics. */
  readonly name: string;
  readonly apiKey: number;
  /** The oldest version that Kafka 4 accepts. */
  readonly minVersion: number;
}

export const KAFKA_4_REQUEST_LIMITS: readonly RequestVersionLimit[] = [
  { name: "Produce", apiKey: 0, minVersion: 3 },
  { name: "Fetch", apiKey: 1, minVersion: 4 },
  { name: "ListOffsets", apiKey: 2, minVersion: 1 },
  { name: "OffsetCommit", apiKey: 8, minVersion: 2 },
  { name: "OffsetFetch", apiKey: 9, minVersion: 1 },
  { name: "CreateTopics", apiKey: 19, minVersion: 2 },
  { name: "DeleteTopics", apiKey: 20, minVersion: 1 },
  { name: "OffsetForLeaderEpoch", apiKey: 23, minVersion: 2 },
  { name: "DescribeAcls", apiKey: 29, minVersion: 1 },
  { name: "CreateAcls", apiKey: 30, minVersion: 1 },
  { name: "DeleteAcls", apiKey: 31, minVersion: 1 },
  { name: "DescribeConfigs", apiKey: 32, minVersion: 1 },
  { name: "AlterReplicaLogDirs", apiKey: 34, minVersion: 1 },
  { name: "DescribeLogDirs", apiKey: 35, minVersion: 1 },
  { name: "CreateDelegationToken", apiKey: 38, minVersion: 1 },
  { name: "RenewDelegationToken", apiKey: 39, minVersion: 1 },
  { name: "ExpireDelegationToken", apiKey: 40, minVersion: 1 },
  { name: "DescribeDelegationToken", apiKey: 41, minVersion: 1 },
];

/**
 * Counts a broker's requests since its start, by `request` and `version`. Kafka's DeprecatedRequestsPerSec counts the
 * same requests, but running stacks do not expose it, so it would have no history.
 */
export const REQUEST_COUNT_METRIC = "kafka_network_requestmetrics_requestspersec_total";

/** Whether a Kafka release, such as `3.9.2`, still accepts the request versions that Kafka 4 rejects. */
export const acceptsOldRequests = (kafkaVersion: string): boolean => kafkaVersion.startsWith("3.");
