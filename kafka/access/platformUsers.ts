/** The users that the platform itself authenticates as. They are not declared in any stack file. */
export const PLATFORM_USERS = {
  /** The user for traffic between brokers. */
  broker: "kafka-broker",
  /** The user for agent Jobs that change the cluster, and for people who have the admin Secret. */
  admin: "kafka-admin",
  /** The user of the verification Job. */
  verify: "kafka-verify",
} as const;

/** The user that Kafka assigns to unauthenticated connections. */
export const ANONYMOUS_USER = "ANONYMOUS";
/** In an ACL, this name matches every user, including the anonymous user. */
export const EVERY_USER = "*";

/** The topic for the produce-and-consume check of `verify`. The leading underscore marks it as internal. */
export const VERIFY_TOPIC = "_kafka-platform-verify";
/** The consumer group of that check. Its transactional ids start with this name and a hyphen. */
export const VERIFY_CONSUMER_GROUP = "kafka-platform.verify";
