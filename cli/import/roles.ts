/**
 * Converts a user's ACLs to roles that grant the same permissions or fewer. The remaining ACLs become explicit entries.
 */
import {
  type Acl,
  type AclOperation,
  type AclPatternType,
  type AclResourceType,
  formatAcl,
} from "../../kafka/access/acl.ts";
import { deriveAcls, EMPTY_ROLE_GRANT, type RoleGrant } from "../../kafka/access/roles.ts";

/** ACLs that differ only in their operation, grouped as in a stack file. */
export interface ExplicitUserAcl extends Omit<Acl, "operation"> {
  readonly operations: readonly AclOperation[];
}

export interface RolesAndAcls {
  readonly grants: readonly RoleGrant[];
  readonly acls: readonly ExplicitUserAcl[];
}

/**
 * Splits ACLs into roles and explicit entries.
 * @param topics the topics that the stack declares, because a role cannot refer to other topics
 */
export function convertAclsToRoles(acls: readonly Acl[], topics: ReadonlySet<string>): RolesAndAcls {
  const resourceNames = (resource: AclResourceType, pattern: AclPatternType, operation: AclOperation): string[] =>
    acls
      .filter(
        (acl) =>
          acl.permission === "allow" &&
          acl.host === "*" &&
          acl.resource === resource &&
          acl.pattern === pattern &&
          acl.operation === operation &&
          // Roles treat names literally, and reject a prefix that contains an asterisk as a mistake.
          !acl.name.includes("*") &&
          (resource !== "topic" || pattern === "prefixed" || topics.has(acl.name)),
      )
      .map(({ name }) => name);
  const onTopics = (operation: AclOperation) => ({
    topics: resourceNames("topic", "literal", operation),
    prefixes: resourceNames("topic", "prefixed", operation),
  });
  const producer: RoleGrant = {
    ...EMPTY_ROLE_GRANT,
    role: "producer",
    ...onTopics("Write"),
    transactionalIds: resourceNames("transactionalId", "literal", "Write"),
    transactionalIdPrefixes: resourceNames("transactionalId", "prefixed", "Write"),
  };
  const consumer: RoleGrant = {
    ...EMPTY_ROLE_GRANT,
    role: "consumer",
    ...onTopics("Read"),
    groups: resourceNames("group", "literal", "Read"),
    groupPrefixes: resourceNames("group", "prefixed", "Read"),
  };
  const readsInGroup = consumer.groups.length + consumer.groupPrefixes.length > 0;
  const grants = [producer, ...(readsInGroup ? [consumer] : [])].filter(
    (grant) => grant.topics.length + grant.prefixes.length > 0,
  );
  const derived = new Set(deriveAcls(grants).map(formatAcl));
  return {
    grants,
    acls: groupByResource(acls.filter((acl) => !derived.has(formatAcl(acl)) && !isImplied(acl, derived))),
  };
}

/** Checks whether an ACL is implied by a role's ACLs, or is granted to every user since Kafka 2.8 (KIP-679). */
function isImplied(acl: Acl, derived: ReadonlySet<string>): boolean {
  if (acl.permission !== "allow") return false;
  if (acl.operation === "IdempotentWrite") return true;
  const others: readonly AclOperation[] = ["Read", "Write"];
  return acl.operation === "Describe" && others.some((operation) => derived.has(formatAcl({ ...acl, operation })));
}

function groupByResource(acls: readonly Acl[]): ExplicitUserAcl[] {
  const groups = new Map<string, ExplicitUserAcl>();
  for (const { operation, ...others } of acls) {
    const key = formatAcl({ ...others, operation: "All" });
    groups.set(key, { ...others, operations: [...(groups.get(key)?.operations ?? []), operation].sort() });
  }
  return [...groups.values()];
}
