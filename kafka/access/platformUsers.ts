/** Users that the platform itself logs in as; no stack file declares them. */
export const PLATFORM_USERS = {
  /** Brokers among themselves. */
  broker: "kafka-broker",
  /** Those of the agent's Jobs that change the cluster, and people with the admin Secret. */
  admin: "kafka-admin",
  /** The verification Job. */
  verify: "kafka-verify",
} as const;

/** Who a connection is that did not log in. */
export const ANONYMOUS = "ANONYMOUS";

/** Topic of the produce-and-consume check of `verify`; the leading underscore marks it as nobody's data. */
export const ROUND_TRIP_TOPIC = "_kafka-platform-verify";
/** Group of the check; ids of its transactions begin with it and a hyphen. */
export const VERIFY_GROUP = "kafka-platform.verify";
