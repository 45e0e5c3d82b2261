/** The ACLs of the platform's own users that are not super users. */

import {
  ACL_CLUSTER_RESOURCE_NAME,
  type Acl,
  type AclOperation,
  type AclPatternType,
  type AclResourceType,
  uniqueSortedAcls,
} from "../../kafka/access/acl.ts";
import { PLATFORM_USERS, VERIFY_CONSUMER_GROUP, VERIFY_TOPIC } from "../../kafka/access/platformUsers.ts";

type AclRow = readonly [
  operations: readonly AclOperation[],
  resource: AclResourceType,
  name: string,
  pattern?: AclPatternType,
];

/**
 * Exactly the permissions that components/verify needs. Read and Write imply Describe, and Write on a transactional id
 * allows starting transactions.
 */
const VERIFY_USER_ACLS: readonly AclRow[] = [
  // Needed to read the quorum's voters and their lag, the ongoing reassignments and the volume usage.
  [["Describe"], "cluster", ACL_CLUSTER_RESOURCE_NAME],
  // Needed to see whether the disk guard throttles producers. Kafka requires this permission to list quotas, and still
  // hides sensitive broker configs.
  [["DescribeConfigs"], "cluster", ACL_CLUSTER_RESOURCE_NAME],
  // Needed to read the replica assignments, the in-sync replicas and the topic configs.
  [["Describe", "DescribeConfigs"], "topic", "*"],
  // The verification creates its own topic if it is missing, but may neither alter nor delete it.
  [["Create", "Read", "Write"], "topic", VERIFY_TOPIC],
  [["Write"], "transactionalId", `${VERIFY_CONSUMER_GROUP}-`, "prefixed"],
  // Needed to check that a group can find its coordinator. The verification reads without joining the group.
  [["Describe"], "group", VERIFY_CONSUMER_GROUP],
];

/** Returns the ACLs of a platform user. Brokers, controllers and the admin need none, because they are super users. */
export const platformUserAcls = (user: string): Acl[] =>
  user === PLATFORM_USERS.verify
    ? uniqueSortedAcls(
        VERIFY_USER_ACLS.flatMap(([operations, resource, name, pattern = "literal"]) =>
          operations.map((operation): Acl => ({ permission: "allow", operation, resource, pattern, name, host: "*" })),
        ),
      )
    : [];
