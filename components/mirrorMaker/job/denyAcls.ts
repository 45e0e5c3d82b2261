/**
 * Manages the DENY ACLs that block clients from topics and groups on one cluster. They apply to `User:*`, and a second
 * ACL, for a host that does not exist, marks them as ours. Tools that manage the cluster's ACLs may delete them at any
 * time, so they do not show what has moved.
 */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { type Acl, type AclOperation, formatAcl } from "../../../kafka/access/acl.ts";
import { decodeAcl, encodeAcl } from "../../../kafka/admin/aclCodes.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { BrokerTarget, KafkaClusterClient } from "../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { MATCH_ALL_ACLS_FILTER } from "../../users/job/observe.ts";

export interface AclBinding {
  /** The principal, such as `User:orders`. */
  readonly principal: string;
  readonly acl: Acl;
}
export interface DenyAclTarget {
  readonly resource: "topic" | "group";
  readonly name: string;
}

const ALL_USERS = "User:*";
const MARKER_HOST = "kafka-platform-dr";
/**
 * `deny` is the operation that clients use to change records or offsets, and `keep` lists the operations that
 * MirrorMaker still needs.
 */
const OPERATIONS: Readonly<Record<DenyAclTarget["resource"], { deny: AclOperation; keep: readonly AclOperation[] }>> = {
  topic: { deny: "Write", keep: ["Read", "DescribeConfigs"] },
  group: { deny: "Read", keep: ["Describe"] },
};
const NO_AUTHORIZER = "SECURITY_DISABLED";
const NOT_AUTHORIZED = "CLUSTER_AUTHORIZATION_FAILED";
const ACLS_PER_REQUEST = 1_000;
/** Brokers receive a new ACL within milliseconds, unless something deletes it first. */
const MAX_APPLY_MS = 5_000;

const literalAcl = ({ resource, name }: DenyAclTarget, operation: AclOperation, rest: Partial<Acl>): Acl => ({
  permission: "deny",
  operation,
  resource,
  pattern: "literal",
  name,
  host: "*",
  ...rest,
});
const denyBinding = (target: DenyAclTarget): AclBinding => ({
  principal: ALL_USERS,
  acl: literalAcl(target, OPERATIONS[target.resource].deny, {}),
});
const markerBinding = (target: DenyAclTarget): AclBinding => ({
  principal: ALL_USERS,
  acl: literalAcl(target, OPERATIONS[target.resource].deny, { host: MARKER_HOST }),
});
const mirrorExemptions = (target: DenyAclTarget, principal: string): AclBinding[] =>
  OPERATIONS[target.resource].keep.map((operation) => ({
    principal,
    acl: literalAcl(target, operation, { permission: "allow" }),
  }));

const bindingText = ({ principal, acl }: AclBinding): string => `${principal} ${formatAcl(acl)}`;
const includesBinding = (acls: readonly AclBinding[], binding: AclBinding): boolean =>
  acls.some((entry) => bindingText(entry) === bindingText(binding));

const aclCovers = ({ resource, pattern, name }: Acl, target: DenyAclTarget): boolean =>
  resource === target.resource &&
  (pattern === "prefixed" ? target.name.startsWith(name) : name === "*" || name === target.name);

export const hasCutoverDenyAcl = (acls: readonly AclBinding[], target: DenyAclTarget): boolean =>
  includesBinding(acls, markerBinding(target));

/** Returns the topics that have our DENY ACLs. */
export function listTopicsWithCutoverAcls(acls: readonly AclBinding[], topics: readonly string[]): string[] {
  const known = new Set(acls.map(bindingText));
  return topics.filter((name) => known.has(bindingText(markerBinding({ resource: "topic", name }))));
}

/** Returns the resources that clients can use, because neither we nor anyone else has denied them. */
export function findUnblockedTargets(acls: readonly AclBinding[], targets: readonly DenyAclTarget[]): DenyAclTarget[] {
  const known = new Set(acls.map(bindingText));
  return targets.filter((target) => !known.has(bindingText(denyBinding(target))));
}

/**
 * Returns the ACLs that block clients from a resource. With `allow.everyone.if.no.acl.found`, the first ACL on a
 * resource would also lock out MirrorMaker, so MirrorMaker gets explicit ALLOW ACLs in that case.
 * @param mirrorPrincipal the principal that MirrorMaker authenticates as
 */
export function cutoverAclsToCreate(
  acls: readonly AclBinding[],
  target: DenyAclTarget,
  mirrorPrincipal: string,
): AclBinding[] {
  // An existing DENY ACL is not marked as ours, so that it stays when ours are removed.
  if (includesBinding(acls, denyBinding(target))) return [];
  const isFirst = !acls.some(({ acl }) => aclCovers(acl, target));
  return [markerBinding(target), denyBinding(target), ...(isFirst ? mirrorExemptions(target, mirrorPrincipal) : [])];
}

/** Returns our DENY ACLs on a resource, plus MirrorMaker's ALLOW ACLs if no other ACL would remain. */
export function cutoverAclsToRemove(
  acls: readonly AclBinding[],
  target: DenyAclTarget,
  mirrorPrincipal: string,
): AclBinding[] {
  if (!hasCutoverDenyAcl(acls, target)) return [];
  const ours = [denyBinding(target), markerBinding(target)];
  const exempted = mirrorExemptions(target, mirrorPrincipal);
  const others = acls.filter(
    (binding) => aclCovers(binding.acl, target) && !includesBinding([...ours, ...exempted], binding),
  );
  return [...ours, ...(others.length === 0 ? exempted.filter((binding) => includesBinding(acls, binding)) : [])];
}

/**
 * Returns all ACLs, or undefined if the brokers have no authorizer.
 * @throws Error that names the permissions that the user lacks
 */
export const readAllAclBindings = (
  cluster: KafkaClusterClient,
  retry: RetryOptions,
): Promise<AclBinding[] | undefined> => retryUntilDeadline("ACLs", retry, () => describeAclsOnBroker(cluster, "any"));

async function describeAclsOnBroker(
  cluster: KafkaClusterClient,
  broker: BrokerTarget,
): Promise<AclBinding[] | undefined> {
  const response = await cluster.call(broker, "DescribeAcls", MATCH_ALL_ACLS_FILTER);
  if (protocolErrorsCodesById[response.errorCode] === NO_AUTHORIZER) return undefined;
  assertNoAclError(response.errorCode, response.errorMessage);
  return response.resources.flatMap(({ acls, ...target }) =>
    acls.map(({ principal, ...entry }) => ({ principal, acl: decodeAcl({ ...target, ...entry }) })),
  );
}

/** Waits until every broker lists the DENY ACLs, because each broker enforces only the ACLs that it has received. */
export async function waitForDenyAclsToApply(
  cluster: KafkaClusterClient,
  targets: readonly DenyAclTarget[],
  retry: RetryOptions,
): Promise<void> {
  await retryUntilDeadline("ACLs at each broker", retry, async () => {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    await Promise.all(
      brokers.map(async (broker) => {
        const [open] = findUnblockedTargets((await describeAclsOnBroker(cluster, broker)) ?? [], targets);
        if (open) throw new TransientError(`broker ${broker.nodeId} still lets clients write to ${open.name}`);
      }),
    );
  });
}

export interface BlockResult {
  /** The resources that were not blocked before. */
  readonly created: readonly DenyAclTarget[];
  /** Whether every broker has listed all the DENY ACLs. */
  readonly isApplied: boolean;
}

/**
 * Creates the DENY ACLs that are missing, and waits briefly for the brokers to enforce them.
 * @returns undefined if the brokers have no authorizer
 */
export async function blockClients(
  cluster: KafkaClusterClient,
  targets: readonly DenyAclTarget[],
  mirrorPrincipal: string,
  retry: RetryOptions,
): Promise<BlockResult | undefined> {
  const acls = await readAllAclBindings(cluster, retry);
  if (acls === undefined) return undefined;
  const created = findUnblockedTargets(acls, targets);
  const bindings = created.flatMap((target) => cutoverAclsToCreate(acls, target, mirrorPrincipal));
  await createAclBindings(cluster, bindings, retry);
  try {
    const deadline = Math.min(retry.deadline, Date.now() + MAX_APPLY_MS);
    await waitForDenyAclsToApply(cluster, targets, { ...retry, deadline });
    return { created, isApplied: true };
  } catch (error) {
    if (!(error instanceof TransientError)) throw error;
    return { created, isApplied: false };
  }
}

function assertNoAclError(code: number, message: string | null | undefined): void {
  if (code === 0) return;
  const description = `ACLs: ${describeErrorCode(code, message)}`;
  const isUnauthorized = protocolErrorsCodesById[code] === NOT_AUTHORIZED;
  throw new Error(
    isUnauthorized
      ? `${description}; the login needs Describe and Alter on the cluster there, or to be a super user`
      : description,
  );
}

/** Creates the ACLs. Like the deletion below, this is idempotent, so an ACL that already exists is not an error. */
export async function createAclBindings(
  cluster: KafkaClusterClient,
  acls: readonly AclBinding[],
  retry: RetryOptions,
): Promise<void> {
  for (const batch of chunkBySize(acls, ACLS_PER_REQUEST)) {
    const entries = batch.map(({ principal, acl }) => ({ ...encodeAcl(acl), principal }));
    const { results } = await retryUntilDeadline("ACLs to be created", retry, () =>
      cluster.call("controller", "CreateAcls", entries),
    );
    for (const { errorCode, errorMessage } of results) assertNoAclError(errorCode, errorMessage);
  }
}

export async function deleteAclBindings(
  cluster: KafkaClusterClient,
  acls: readonly AclBinding[],
  retry: RetryOptions,
): Promise<void> {
  for (const batch of chunkBySize(acls, ACLS_PER_REQUEST)) {
    const entries = batch.map(({ principal, acl }) => ({ ...encodeAcl(acl), principal }));
    const { filterResults } = await retryUntilDeadline("ACLs to be removed", retry, () =>
      cluster.call("controller", "DeleteAcls", entries),
    );
    for (const { errorCode, errorMessage } of filterResults) assertNoAclError(errorCode, errorMessage);
  }
}
