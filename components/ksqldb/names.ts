import { SHARED_SERVICES } from "../shared/services.ts";

/** The full name of the Kafka user is `kafka-platform-ksqldb`. */
export const KSQLDB_USER = "platform-ksqldb";
/** The name of the headless Service through which the servers find each other. */
export const KSQLDB_HEADLESS_SERVICE = `${SHARED_SERVICES.ksqldb.app}-nodes`;
/** The name of the Job that expands the volumes, and of its ServiceAccount. */
export const KSQLDB_VOLUMES_JOB = `${SHARED_SERVICES.ksqldb.app}-volumes`;
