/**
 * Maps each user role to the minimum ACLs that such a client needs on its topics. A user's ACLs depend only on its
 * roles, so deriving them always gives the same result.
 */
import { type Acl, type AclOperation, type AclPatternType, type AclResourceType, uniqueSortedAcls } from "./acl.ts";

export const USER_ROLES = ["producer", "consumer", "queueConsumer", "streamProcessor", "admin"] as const;
export type UserRole = (typeof USER_ROLES)[number];

/** A role that a user is granted, with the resources that it applies to. */
export interface RoleGrant {
  readonly role: UserRole;
  /** Exact topic names. For a stream processor these are the input topics. */
  readonly topics: readonly string[];
  /** Prefixes of topic names. */
  readonly prefixes: readonly string[];
  /** The topics that a stream processor writes to. */
  readonly outputs: readonly string[];
  /** The exact names of a consumer's groups, or of a queue consumer's share groups. */
  readonly groups: readonly string[];
  /** Prefixes of a consumer's group names. */
  readonly groupPrefixes: readonly string[];
  /** A producer's exact transactional ids. */
  readonly transactionalIds: readonly string[];
  /** Prefixes of a producer's transactional ids. */
  readonly transactionalIdPrefixes: readonly string[];
  /**
   * A stream processor's `application.id`. It is the group name, and the prefix of the internal topics and
   * transactional ids.
   */
  readonly applicationId: string | null;
}

/** The fields of a grant that covers no resources. */
export const EMPTY_ROLE_GRANT: Omit<RoleGrant, "role"> = {
  topics: [],
  prefixes: [],
  outputs: [],
  groups: [],
  groupPrefixes: [],
  transactionalIds: [],
  transactionalIdPrefixes: [],
  applicationId: null,
};

type NameSelector = (grant: RoleGrant) => readonly string[];
interface AclTemplate {
  readonly resource: AclResourceType;
  readonly pattern: AclPatternType;
  readonly names: NameSelector;
  readonly operations: readonly AclOperation[];
}

const topics: NameSelector = (grant) => grant.topics;
const prefixes: NameSelector = (grant) => grant.prefixes;
const application: NameSelector = ({ applicationId }) => (applicationId === null ? [] : [applicationId]);
/** Returns the prefix of a stream processor's internal topics and transactional ids. */
export const streamsInternalPrefix = (applicationId: string): string => `${applicationId}-`;
const applicationPrefixes: NameSelector = ({ applicationId }) =>
  applicationId === null ? [] : [streamsInternalPrefix(applicationId)];

const onTopics = (operations: readonly AclOperation[]): AclTemplate[] => [
  { resource: "topic", pattern: "literal", names: topics, operations },
  { resource: "topic", pattern: "prefixed", names: prefixes, operations },
];

/**
 * The tables below never list Describe, because Read, Write and Delete imply it. Since Kafka 2.8 an idempotent producer
 * needs no extra ACL (KIP-679), and a transactional producer needs Write on its id (KIP-98). The resources that Kafka
 * Streams creates start with its application id (see "Required ACL setting for secure Kafka clusters" in its
 * documentation).
 */
const CONSUMER_ACLS: readonly AclTemplate[] = [
  ...onTopics(["Read"]),
  { resource: "group", pattern: "literal", names: (grant) => grant.groups, operations: ["Read"] },
  { resource: "group", pattern: "prefixed", names: (grant) => grant.groupPrefixes, operations: ["Read"] },
];

const ACLS_BY_ROLE: Readonly<Record<UserRole, readonly AclTemplate[]>> = {
  producer: [
    ...onTopics(["Write"]),
    {
      resource: "transactionalId",
      pattern: "literal",
      names: (grant) => grant.transactionalIds,
      operations: ["Write"],
    },
    {
      resource: "transactionalId",
      pattern: "prefixed",
      names: (grant) => grant.transactionalIdPrefixes,
      operations: ["Write"],
    },
  ],
  consumer: CONSUMER_ACLS,
  // Fetching and acknowledging only need the Read permission (KIP-932).
  queueConsumer: CONSUMER_ACLS,
  streamProcessor: [
    ...onTopics(["Read"]),
    { resource: "topic", pattern: "literal", names: (grant) => grant.outputs, operations: ["Write"] },
    {
      resource: "topic",
      pattern: "prefixed",
      names: applicationPrefixes,
      operations: ["Create", "Delete", "DescribeConfigs", "Read", "Write"],
    },
    { resource: "group", pattern: "literal", names: application, operations: ["Delete", "Read"] },
    { resource: "transactionalId", pattern: "prefixed", names: applicationPrefixes, operations: ["Write"] },
  ],
  admin: [
    ...onTopics(["Alter", "AlterConfigs", "Create", "Delete", "Read"]),
    { resource: "group", pattern: "literal", names: (grant) => grant.groups, operations: ["Delete", "Read"] },
    { resource: "group", pattern: "prefixed", names: (grant) => grant.groupPrefixes, operations: ["Delete", "Read"] },
  ],
};

const GROUP_ROLES = ["consumer", "queueConsumer", "admin"] as const;

/** The grant fields that only apply to some roles, with those roles. */
const ROLES_BY_GRANT_KEY: readonly (readonly [key: keyof RoleGrant, roles: readonly UserRole[]])[] = [
  ["outputs", ["streamProcessor"]],
  ["groups", GROUP_ROLES],
  ["groupPrefixes", GROUP_ROLES],
  ["transactionalIds", ["producer"]],
  ["transactionalIdPrefixes", ["producer"]],
  ["applicationId", ["streamProcessor"]],
];

/** Returns the fields that a grant sets but its role does not use, each with the roles that do use it. */
export const findInapplicableGrantKeys = (
  grant: RoleGrant,
): { readonly key: keyof RoleGrant; readonly roles: readonly UserRole[] }[] =>
  ROLES_BY_GRANT_KEY.filter(([key, roles]) => !roles.includes(grant.role) && (grant[key] ?? "").length > 0).map(
    ([key, roles]) => ({ key, roles }),
  );

/** Returns the ACLs that the grants need, sorted and without duplicates. */
export function deriveAcls(grants: readonly RoleGrant[]): Acl[] {
  return uniqueSortedAcls(
    grants.flatMap((grant) =>
      ACLS_BY_ROLE[grant.role].flatMap(({ resource, pattern, names, operations }) =>
        names(grant).flatMap((name) =>
          operations.map((operation): Acl => ({ permission: "allow", operation, resource, pattern, name, host: "*" })),
        ),
      ),
    ),
  );
}
