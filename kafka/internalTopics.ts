/**
 * The topics that Kafka itself creates and writes to. Other topics can also start with two underscores, for example
 * those of Debezium and Cruise Control.
 */
export const KAFKA_INTERNAL_TOPICS: readonly string[] = [
  "__consumer_offsets",
  "__transaction_state",
  "__share_group_state",
  "__cluster_metadata",
  "__remote_log_metadata",
];
