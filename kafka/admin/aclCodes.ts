/** Converts ACLs to and from the numeric codes of the Kafka protocol. */
import {
  AclOperations,
  type AclOperationValue,
  AclPermissionTypes,
  type AclPermissionTypeValue,
  ResourcePatternTypes,
  type ResourcePatternTypeValue,
  ResourceTypes,
  type ResourceTypeValue,
} from "@platformatic/kafka";
import type { Acl, AclOperation, AclPatternType, AclPermission, AclResourceType } from "../access/acl.ts";

const RESOURCE_CODES: Readonly<Record<AclResourceType, ResourceTypeValue>> = {
  topic: ResourceTypes.TOPIC,
  group: ResourceTypes.GROUP,
  transactionalId: ResourceTypes.TRANSACTIONAL_ID,
  cluster: ResourceTypes.CLUSTER,
  delegationToken: ResourceTypes.DELEGATION_TOKEN,
  user: ResourceTypes.USER,
};
const PATTERN_CODES: Readonly<Record<AclPatternType, ResourcePatternTypeValue>> = {
  literal: ResourcePatternTypes.LITERAL,
  prefixed: ResourcePatternTypes.PREFIXED,
};
const OPERATION_CODES: Readonly<Record<AclOperation, AclOperationValue>> = {
  All: AclOperations.ALL,
  Read: AclOperations.READ,
  Write: AclOperations.WRITE,
  Create: AclOperations.CREATE,
  Delete: AclOperations.DELETE,
  Alter: AclOperations.ALTER,
  Describe: AclOperations.DESCRIBE,
  ClusterAction: AclOperations.CLUSTER_ACTION,
  DescribeConfigs: AclOperations.DESCRIBE_CONFIGS,
  AlterConfigs: AclOperations.ALTER_CONFIGS,
  IdempotentWrite: AclOperations.IDEMPOTENT_WRITE,
  CreateTokens: AclOperations.CREATE_TOKENS,
  DescribeTokens: AclOperations.DESCRIBE_TOKENS,
  TwoPhaseCommit: AclOperations.TWO_PHASE_COMMIT,
};
const PERMISSION_CODES: Readonly<Record<AclPermission, AclPermissionTypeValue>> = {
  allow: AclPermissionTypes.ALLOW,
  deny: AclPermissionTypes.DENY,
};

/** An ACL in protocol form, without its principal. */
export interface EncodedAcl {
  readonly resourceType: ResourceTypeValue;
  readonly resourcePatternType: ResourcePatternTypeValue;
  readonly resourceName: string;
  readonly operation: AclOperationValue;
  readonly permissionType: AclPermissionTypeValue;
  readonly host: string;
}

export function encodeAcl({ permission, operation, resource, pattern, name, host }: Acl): EncodedAcl {
  return {
    resourceType: RESOURCE_CODES[resource],
    resourcePatternType: PATTERN_CODES[pattern],
    resourceName: name,
    operation: OPERATION_CODES[operation],
    permissionType: PERMISSION_CODES[permission],
    host,
  };
}

/**
 * Converts an ACL from its protocol form.
 * @throws Error if the broker returns a code that this program does not know
 */
export function decodeAcl(encoded: EncodedAcl): Acl {
  return {
    permission: nameForCode(PERMISSION_CODES, encoded.permissionType, "permission"),
    operation: nameForCode(OPERATION_CODES, encoded.operation, "operation"),
    resource: nameForCode(RESOURCE_CODES, encoded.resourceType, "resource"),
    pattern: nameForCode(PATTERN_CODES, encoded.resourcePatternType, "pattern"),
    name: encoded.resourceName,
    host: encoded.host,
  };
}

function nameForCode<T extends string>(codes: Readonly<Record<T, number>>, code: number, what: string): T {
  for (const name in codes) if (codes[name] === code) return name;
  throw new Error(`found ${what} ${code} in an access control entry, expected a code that Kafka 4.3 defines`);
}
