/**
 * Keeping clients out of topics and groups by DENY entries, which outlive a run that is cut short, and letting them in again. They are for
 * `User:*`, as operators that keep users take the entries of others away. An entry for a host that none has marks them as ours.
 */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { type Acl, aclText, type Operation } from "../../../kafka/access/acl.ts";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { decode, encode } from "../../users/job/codes.ts";
import { EVERYTHING } from "../../users/job/observe.ts";

export interface Entry {
  /** Such as `User:orders`. */
  readonly principal: string;
  readonly acl: Acl;
}
export interface Fenced {
  readonly resource: "topic" | "group";
  readonly name: string;
}

const EVERYBODY = "User:*";
const MARK = "kafka-platform-dr";
/** What clients do where records and positions change, and what the copy needs of it even so. */
const OPERATIONS: Readonly<Record<Fenced["resource"], { deny: Operation; keep: readonly Operation[] }>> = {
  topic: { deny: "Write", keep: ["Read", "DescribeConfigs"] },
  group: { deny: "Read", keep: ["Describe"] },
};
const NO_AUTHORIZER = "SECURITY_DISABLED";
const REFUSED = "CLUSTER_AUTHORIZATION_FAILED";
const ENTRIES_PER_REQUEST = 1_000;

const literal = ({ resource, name }: Fenced, operation: Operation, rest: Partial<Acl>): Acl => ({
  permission: "deny",
  operation,
  resource,
  pattern: "literal",
  name,
  host: "*",
  ...rest,
});
const denial = (what: Fenced): Entry => ({
  principal: EVERYBODY,
  acl: literal(what, OPERATIONS[what.resource].deny, {}),
});
const mark = (what: Fenced): Entry => ({
  principal: EVERYBODY,
  acl: literal(what, OPERATIONS[what.resource].deny, { host: MARK }),
});
const exemptions = (what: Fenced, principal: string): Entry[] =>
  OPERATIONS[what.resource].keep.map((operation) => ({
    principal,
    acl: literal(what, operation, { permission: "allow" }),
  }));

const textOf = ({ principal, acl }: Entry): string => `${principal} ${aclText(acl)}`;
const has = (entries: readonly Entry[], one: Entry): boolean => entries.some((entry) => textOf(entry) === textOf(one));

const covers = ({ resource, pattern, name }: Acl, what: Fenced): boolean =>
  resource === what.resource &&
  (pattern === "prefixed" ? what.name.startsWith(name) : name === "*" || name === what.name);

export const isFenced = (entries: readonly Entry[], what: Fenced): boolean => has(entries, mark(what));

/**
 * What keeps clients out. Brokers that let everybody in where a resource has no entry would keep out the copy, too, by the first one: there
 * it gets its own.
 * @param copier principal that the copy logs in as
 */
export function closing(entries: readonly Entry[], what: Fenced, copier: string): Entry[] {
  // Somebody's own denial stays when the fence goes.
  if (has(entries, denial(what))) return [];
  const isFirst = !entries.some(({ acl }) => covers(acl, what));
  return [mark(what), denial(what), ...(isFirst ? exemptions(what, copier) : [])];
}

/** What lets them in again: of a fence alone, and with the exemption where nothing else is left. */
export function opening(entries: readonly Entry[], what: Fenced, copier: string): Entry[] {
  if (!isFenced(entries, what)) return [];
  const own = [denial(what), mark(what)];
  const exempted = exemptions(what, copier);
  const others = entries.filter((one) => covers(one.acl, what) && !has([...own, ...exempted], one));
  return [...own, ...(others.length === 0 ? exempted.filter((one) => has(entries, one)) : [])];
}

/**
 * All entries; undefined where brokers check no rights.
 * @throws Error that says what the login lacks
 */
export const readEntries = (cluster: Cluster, retry: RetryOptions): Promise<Entry[] | undefined> =>
  retryUntil("access control entries", retry, () => entriesAt(cluster, "any"));

async function entriesAt(cluster: Cluster, broker: Target): Promise<Entry[] | undefined> {
  const answer = await cluster.call(broker, "DescribeAcls", EVERYTHING);
  if (protocolErrorsCodesById[answer.errorCode] === NO_AUTHORIZER) return undefined;
  refuse(answer.errorCode, answer.errorMessage);
  return answer.resources.flatMap(({ acls, ...target }) =>
    acls.map(({ principal, ...entry }) => ({ principal, acl: decode({ ...target, ...entry }) })),
  );
}

/** Waits until every broker keeps clients out: each decides by the entries that it has heard of, and tells of these. */
export async function untilClosed(cluster: Cluster, what: readonly Fenced[], retry: RetryOptions): Promise<void> {
  await retryUntil("access control entries at each broker", retry, async () => {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    await Promise.all(
      brokers.map(async (broker) => {
        const known = new Set((await entriesAt(cluster, broker))?.map(textOf));
        const open = what.find((one) => !known.has(textOf(denial(one))));
        if (open) throw new TransientError(`broker ${broker.nodeId} still lets clients write to ${open.name}`);
      }),
    );
  });
}

function refuse(code: number, message: string | null | undefined): void {
  if (code === 0) return;
  const what = `access control entries: ${explainCode(code, message)}`;
  const lacks = protocolErrorsCodesById[code] === REFUSED;
  throw new Error(
    lacks ? `${what}; the login needs Describe and Alter on the cluster there, or to be a super user` : what,
  );
}

/** Both may come twice: what is there already, or gone, is no error. */
export async function addEntries(cluster: Cluster, entries: readonly Entry[], retry: RetryOptions): Promise<void> {
  for (const batch of chunks(entries, ENTRIES_PER_REQUEST)) {
    const asked = batch.map(({ principal, acl }) => ({ ...encode(acl), principal }));
    const { results } = await retryUntil("access control entries to be made", retry, () =>
      cluster.call("controller", "CreateAcls", asked),
    );
    for (const { errorCode, errorMessage } of results) refuse(errorCode, errorMessage);
  }
}

export async function removeEntries(cluster: Cluster, entries: readonly Entry[], retry: RetryOptions): Promise<void> {
  for (const batch of chunks(entries, ENTRIES_PER_REQUEST)) {
    const asked = batch.map(({ principal, acl }) => ({ ...encode(acl), principal }));
    const { filterResults } = await retryUntil("access control entries to be removed", retry, () =>
      cluster.call("controller", "DeleteAcls", asked),
    );
    for (const { errorCode, errorMessage } of filterResults) refuse(errorCode, errorMessage);
  }
}
