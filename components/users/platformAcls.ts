/** What the platform's own users may do where an access control entry has to say it. */

import {
  type Acl,
  CLUSTER_NAME,
  distinct,
  type Operation,
  type Pattern,
  type Resource,
} from "../../kafka/access/acl.ts";
import { PLATFORM_USERS, ROUND_TRIP_TOPIC, VERIFY_GROUP } from "../../kafka/access/platformUsers.ts";

type Row = readonly [operations: readonly Operation[], resource: Resource, name: string, pattern?: Pattern];

/** Exactly what components/verify asks. Read and Write include Describe; whoever may write in transactions may begin them. */
const VERIFY: readonly Row[] = [
  // Who votes and who lags behind; which replicas are moving; how full the volumes are.
  [["Describe"], "cluster", CLUSTER_NAME],
  // Whether the disk guard throttles producers. Kafka requires this right to list quotas, and still hides sensitive broker configs.
  [["DescribeConfigs"], "cluster", CLUSTER_NAME],
  // Where replicas are, which of them are in sync, and whether configs are as declared.
  [["Describe", "DescribeConfigs"], "topic", "*"],
  // A topic of its own, which it makes where it is missing, and may neither alter nor delete.
  [["Create", "Read", "Write"], "topic", ROUND_TRIP_TOPIC],
  [["Write"], "transactionalId", `${VERIFY_GROUP}-`, "prefixed"],
  // Whether groups find a coordinator; it reads without joining one.
  [["Describe"], "group", VERIFY_GROUP],
];

/** Entries of a platform user; none for nodes and the admin, who are super users. */
export const platformAcls = (user: string): Acl[] =>
  user === PLATFORM_USERS.verify
    ? distinct(
        VERIFY.flatMap(([operations, resource, name, pattern = "literal"]) =>
          operations.map((operation): Acl => ({ permission: "allow", operation, resource, pattern, name, host: "*" })),
        ),
      )
    : [];
