/**
 * Defines a Kafka ACL and its one-line text form, which is shown in reviews and used to compare ACLs. For example:
 *
 * `allow Read on topic "user.events" from "*"`
 * `allow Write on prefixed topic "llm-" from "*"`
 */

import { ipVersion } from "../values/ipVersion.ts";

export const ACL_RESOURCE_TYPES = ["topic", "group", "transactionalId", "cluster", "delegationToken", "user"] as const;
export type AclResourceType = (typeof ACL_RESOURCE_TYPES)[number];

export const ACL_PATTERN_TYPES = ["literal", "prefixed"] as const;
export type AclPatternType = (typeof ACL_PATTERN_TYPES)[number];

/**
 * The operations as Kafka names them (KIP-11 and later). Read, Write, Delete and Alter imply Describe, and AlterConfigs
 * implies DescribeConfigs.
 */
export const ACL_OPERATIONS = [
  "All",
  "Read",
  "Write",
  "Create",
  "Delete",
  "Alter",
  "Describe",
  "ClusterAction",
  "DescribeConfigs",
  "AlterConfigs",
  "IdempotentWrite",
  "CreateTokens",
  "DescribeTokens",
  "TwoPhaseCommit",
] as const;
export type AclOperation = (typeof ACL_OPERATIONS)[number];

export const ACL_PERMISSIONS = ["allow", "deny"] as const;
export type AclPermission = (typeof ACL_PERMISSIONS)[number];

/** An ACL without its principal, which is stored separately. */
export interface Acl {
  readonly permission: AclPermission;
  readonly operation: AclOperation;
  readonly resource: AclResourceType;
  readonly pattern: AclPatternType;
  /** The name of the resource. With a literal pattern, `*` matches every resource. */
  readonly name: string;
  /** The client's address, or `*` for any address. */
  readonly host: string;
}

/** The fixed name that Kafka uses for the cluster resource in ACLs. */
export const ACL_CLUSTER_RESOURCE_NAME = "kafka-cluster";

/**
 * Expands an IPv6 address to all eight groups, as Java writes it, because Kafka compares hosts as text. Other hosts are
 * returned unchanged.
 */
export function normalizeAclHost(host: string): string {
  if (ipVersion(host) !== 6 || /[.%]/.test(host)) return host;
  const [head = [], tail = []] = host
    .split("::")
    .map((part) => part.split(":").flatMap((group) => (group === "" ? [] : [Number.parseInt(group, 16).toString(16)])));
  return [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail].join(":");
}

/** Formats an ACL as one line. Equal ACLs give equal lines. */
export function formatAcl({ permission, operation, resource, pattern, name, host }: Acl): string {
  const prefixed = pattern === "prefixed" ? "prefixed " : "";
  return `${permission} ${operation} on ${prefixed}${resource} ${JSON.stringify(name)} from ${JSON.stringify(host)}`;
}

const QUOTED_STRING = '("(?:[^"\\\\]|\\\\.)*")';
const ACL_LINE = new RegExp(`^(\\w+) (\\w+) on (prefixed )?(\\w+) ${QUOTED_STRING} from ${QUOTED_STRING}$`);

/** Parses a line that {@link formatAcl} wrote. Returns undefined if the line is not an ACL. */
export function parseAcl(line: string): Acl | undefined {
  const [, permission, operation, prefixed, resource, name, host] = ACL_LINE.exec(line) ?? [];
  const known = {
    permission: ACL_PERMISSIONS.find((candidate) => candidate === permission),
    operation: ACL_OPERATIONS.find((candidate) => candidate === operation),
    resource: ACL_RESOURCE_TYPES.find((candidate) => candidate === resource),
  };
  if (!known.permission || !known.operation || !known.resource || name === undefined || host === undefined) {
    return undefined;
  }
  try {
    return {
      permission: known.permission,
      operation: known.operation,
      resource: known.resource,
      pattern: prefixed === undefined ? "literal" : "prefixed",
      name: JSON.parse(name) as string,
      host: JSON.parse(host) as string,
    };
  } catch {
    return undefined;
  }
}

/** Removes duplicate ACLs and sorts the rest by their text form. */
export function uniqueSortedAcls(acls: readonly Acl[]): Acl[] {
  const byText = new Map(acls.map((acl) => [formatAcl(acl), acl]));
  return [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, acl]) => acl);
}

/** Returns one ALLOW ACL on the resource for each operation. */
export const allowAcls = (
  operations: readonly AclOperation[],
  resource: AclResourceType,
  name: string,
  pattern: Acl["pattern"] = "literal",
): Acl[] => operations.map((operation) => ({ permission: "allow", operation, resource, pattern, name, host: "*" }));
