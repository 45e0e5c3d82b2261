/**
 * DENY ACLs that stop clients of topics and groups at one cluster, and outlive an interrupted run. They are for `User:*`, as operators
 * that manage users delete the ACLs which others add to these. A second ACL, for a host that doesn't exist, marks them as ours.
 */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { type Acl, aclText, type Operation } from "../../../kafka/access/acl.ts";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { decode, encode } from "../../users/job/codes.ts";
import { EVERYTHING } from "../../users/job/observe.ts";

export interface AclBinding {
  /** Such as `User:orders`. */
  readonly principal: string;
  readonly acl: Acl;
}
export interface Resource {
  readonly resource: "topic" | "group";
  readonly name: string;
}

const EVERYBODY = "User:*";
const MARK = "kafka-platform-dr";
/** What clients do to change records and offsets, and what MirrorMaker still needs there. */
const OPERATIONS: Readonly<Record<Resource["resource"], { deny: Operation; keep: readonly Operation[] }>> = {
  topic: { deny: "Write", keep: ["Read", "DescribeConfigs"] },
  group: { deny: "Read", keep: ["Describe"] },
};
const NO_AUTHORIZER = "SECURITY_DISABLED";
const REFUSED = "CLUSTER_AUTHORIZATION_FAILED";
const ACLS_PER_REQUEST = 1_000;

const literal = ({ resource, name }: Resource, operation: Operation, rest: Partial<Acl>): Acl => ({
  permission: "deny",
  operation,
  resource,
  pattern: "literal",
  name,
  host: "*",
  ...rest,
});
const denial = (what: Resource): AclBinding => ({
  principal: EVERYBODY,
  acl: literal(what, OPERATIONS[what.resource].deny, {}),
});
const mark = (what: Resource): AclBinding => ({
  principal: EVERYBODY,
  acl: literal(what, OPERATIONS[what.resource].deny, { host: MARK }),
});
const exemptions = (what: Resource, principal: string): AclBinding[] =>
  OPERATIONS[what.resource].keep.map((operation) => ({
    principal,
    acl: literal(what, operation, { permission: "allow" }),
  }));

const textOf = ({ principal, acl }: AclBinding): string => `${principal} ${aclText(acl)}`;
const has = (acls: readonly AclBinding[], one: AclBinding): boolean =>
  acls.some((entry) => textOf(entry) === textOf(one));

const covers = ({ resource, pattern, name }: Acl, what: Resource): boolean =>
  resource === what.resource &&
  (pattern === "prefixed" ? what.name.startsWith(name) : name === "*" || name === what.name);

export const isDenied = (acls: readonly AclBinding[], what: Resource): boolean => has(acls, mark(what));

/**
 * The ACLs that deny clients a resource. With `allow.everyone.if.no.acl.found` the first ACL of a resource would deny MirrorMaker, too,
 * so it gets its own there.
 * @param copier principal that the copy logs in as
 */
export function denyAcls(acls: readonly AclBinding[], what: Resource, copier: string): AclBinding[] {
  // Somebody's own denial stays when ours are removed.
  if (has(acls, denial(what))) return [];
  const isFirst = !acls.some(({ acl }) => covers(acl, what));
  return [mark(what), denial(what), ...(isFirst ? exemptions(what, copier) : [])];
}

/** Our own DENY ACLs of a resource, and those for MirrorMaker where no others are left. */
export function aclsToRemove(acls: readonly AclBinding[], what: Resource, copier: string): AclBinding[] {
  if (!isDenied(acls, what)) return [];
  const own = [denial(what), mark(what)];
  const exempted = exemptions(what, copier);
  const others = acls.filter((one) => covers(one.acl, what) && !has([...own, ...exempted], one));
  return [...own, ...(others.length === 0 ? exempted.filter((one) => has(acls, one)) : [])];
}

/**
 * All ACLs; undefined where brokers have no authorizer.
 * @throws Error that says what the login lacks
 */
export const readAcls = (cluster: Cluster, retry: RetryOptions): Promise<AclBinding[] | undefined> =>
  retryUntil("ACLs", retry, () => aclsAt(cluster, "any"));

async function aclsAt(cluster: Cluster, broker: Target): Promise<AclBinding[] | undefined> {
  const answer = await cluster.call(broker, "DescribeAcls", EVERYTHING);
  if (protocolErrorsCodesById[answer.errorCode] === NO_AUTHORIZER) return undefined;
  refuse(answer.errorCode, answer.errorMessage);
  return answer.resources.flatMap(({ acls, ...target }) =>
    acls.map(({ principal, ...entry }) => ({ principal, acl: decode({ ...target, ...entry }) })),
  );
}

/** Waits until every broker denies clients: each decides by the ACLs that it has received, and describes these. */
export async function untilDenied(cluster: Cluster, what: readonly Resource[], retry: RetryOptions): Promise<void> {
  await retryUntil("ACLs at each broker", retry, async () => {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    await Promise.all(
      brokers.map(async (broker) => {
        const known = new Set((await aclsAt(cluster, broker))?.map(textOf));
        const open = what.find((one) => !known.has(textOf(denial(one))));
        if (open) throw new TransientError(`broker ${broker.nodeId} still lets clients write to ${open.name}`);
      }),
    );
  });
}

function refuse(code: number, message: string | null | undefined): void {
  if (code === 0) return;
  const what = `ACLs: ${explainCode(code, message)}`;
  const lacks = protocolErrorsCodesById[code] === REFUSED;
  throw new Error(
    lacks ? `${what}; the login needs Describe and Alter on the cluster there, or to be a super user` : what,
  );
}

/** Both may come twice: what is there already, or gone, is no error. */
export async function createAcls(cluster: Cluster, acls: readonly AclBinding[], retry: RetryOptions): Promise<void> {
  for (const batch of chunks(acls, ACLS_PER_REQUEST)) {
    const asked = batch.map(({ principal, acl }) => ({ ...encode(acl), principal }));
    const { results } = await retryUntil("ACLs to be made", retry, () =>
      cluster.call("controller", "CreateAcls", asked),
    );
    for (const { errorCode, errorMessage } of results) refuse(errorCode, errorMessage);
  }
}

export async function deleteAcls(cluster: Cluster, acls: readonly AclBinding[], retry: RetryOptions): Promise<void> {
  for (const batch of chunks(acls, ACLS_PER_REQUEST)) {
    const asked = batch.map(({ principal, acl }) => ({ ...encode(acl), principal }));
    const { filterResults } = await retryUntil("ACLs to be removed", retry, () =>
      cluster.call("controller", "DeleteAcls", asked),
    );
    for (const { errorCode, errorMessage } of filterResults) refuse(errorCode, errorMessage);
  }
}
