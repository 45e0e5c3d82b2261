/**
 * Tracks which DENY ACLs the stack owns. Kafka does not record who created an ACL, and a DENY that an operator adds by
 * hand in an emergency must survive every deployment. Each DENY that the stack declares therefore gets a marker, which
 * is the same ACL for a host that no client has. The marker blocks nobody, and shows that the DENY can be deleted once
 * the stack no longer declares it.
 */
import { ACL_CLUSTER_RESOURCE_NAME, type Acl, type AclResourceType, formatAcl } from "./acl.ts";

const MARKER_HOST_PREFIX = "kafka-platform:";

const toMarkerAcl = (denial: Acl): Acl => ({ ...denial, host: `${MARKER_HOST_PREFIX}${denial.host}` });
const isMarkerAcl = ({ permission, host }: Acl): boolean =>
  permission === "deny" && host.startsWith(MARKER_HOST_PREFIX);

/** Adds a marker for each DENY ACL, which gives the list as it is stored in Kafka. */
export const addMarkerForEachDenyAcl = (acls: readonly Acl[]): Acl[] =>
  acls.flatMap((acl) => (acl.permission === "deny" && !isMarkerAcl(acl) ? [toMarkerAcl(acl), acl] : [acl]));

/** Sorts ACLs into creation order, so that a DENY ACL never exists without its marker. */
export const sortDenyMarkersFirst = (acls: readonly Acl[]): Acl[] => [
  ...acls.filter(isMarkerAcl),
  ...acls.filter((acl) => !isMarkerAcl(acl)),
];

/** Returns those of a principal's DENY ACLs that have no marker, which means that someone added them by hand. */
export function findManualDenyAcls(found: readonly Acl[]): Acl[] {
  const known = new Set(found.map(formatAcl));
  return found.filter(
    (acl) => acl.permission === "deny" && !isMarkerAcl(acl) && !known.has(formatAcl(toMarkerAcl(acl))),
  );
}

const denyAll = (resource: AclResourceType, name: string): Acl => ({
  permission: "deny",
  operation: "All",
  pattern: "literal",
  host: "*",
  resource,
  name,
});

/**
 * Shows that the ACLs and quotas of the anonymous user belong to the stack. Without it, they were made by hand or by
 * another tool, and a stack that has no listener without authentication leaves them alone.
 */
export const ANONYMOUS_MARKER_ACL: Acl = {
  ...denyAll("cluster", ACL_CLUSTER_RESOURCE_NAME),
  host: `${MARKER_HOST_PREFIX}declared`,
};

export const hasAnonymousMarker = (acls: readonly Acl[]): boolean =>
  acls.some((acl) => formatAcl(acl) === formatAcl(ANONYMOUS_MARKER_ACL));

/**
 * The ACLs that block everything a user does. They also affect open connections, because brokers check ACLs on every
 * request.
 */
export const USER_LOCK_ACLS: readonly Acl[] = [
  denyAll("topic", "*"),
  denyAll("group", "*"),
  denyAll("transactionalId", "*"),
  denyAll("cluster", ACL_CLUSTER_RESOURCE_NAME),
];
