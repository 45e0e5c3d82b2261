/**
 * Lists the operations that Kafka accepts for each resource type (AclEntry.supportedOperations). It rejects all others.
 */
import type { AclOperation, AclResourceType } from "./acl.ts";

export const VALID_ACL_OPERATIONS: Readonly<Record<AclResourceType, readonly AclOperation[]>> = {
  topic: ["All", "Read", "Write", "Create", "Describe", "Delete", "Alter", "DescribeConfigs", "AlterConfigs"],
  group: ["All", "Read", "Describe", "Delete", "DescribeConfigs", "AlterConfigs"],
  transactionalId: ["All", "Describe", "Write", "TwoPhaseCommit"],
  cluster: [
    ...["All", "Create", "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite"],
    ...["Alter", "Describe"],
  ] as AclOperation[],
  delegationToken: ["All", "Describe"],
  user: ["All", "CreateTokens", "DescribeTokens"],
};
