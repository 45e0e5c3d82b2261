/** The names of MirrorMaker's Kafka user and failover CronJobs. */

import { MIRROR_MAKER_NAME } from "./connectors.ts";

/** The key of MirrorMaker's platform user. Its Kafka user name is `kafka-platform-mirror-maker`. */
export const MIRROR_MAKER_USER = "platform-mirror-maker";

/** The CronJobs that the `dr` commands use as pod templates. `status` inspects replication, and `switch` moves clients. */
export const FAILOVER_CRON_JOB_NAMES = {
  status: `${MIRROR_MAKER_NAME}-status`,
  switch: `${MIRROR_MAKER_NAME}-switch`,
} as const;
