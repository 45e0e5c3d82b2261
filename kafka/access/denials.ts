/**
 * DENY entries, and whose they are. Kafka tells nobody who made an entry, and one that an operator made by hand at night has to outlive every
 * `up`. So each DENY entry that a stack declares has a second one beside it, which is the same for a host that no client has: it denies
 * nobody anything, and says that the first one goes when the stack no longer declares it.
 */
import { type Acl, aclText, CLUSTER_NAME, type Resource } from "./acl.ts";

const MARK = "kafka-platform:";

const markOf = (denial: Acl): Acl => ({ ...denial, host: `${MARK}${denial.host}` });
const isMark = ({ permission, host }: Acl): boolean => permission === "deny" && host.startsWith(MARK);

/** Entries as they are in Kafka. */
export const withMarks = (acls: readonly Acl[]): Acl[] =>
  acls.flatMap((acl) => (acl.permission === "deny" ? [markOf(acl), acl] : [acl]));

/** In the order in which they are made, so that no DENY entry is there without its mark. */
export const marksFirst = (acls: readonly Acl[]): Acl[] => [
  ...acls.filter(isMark),
  ...acls.filter((acl) => !isMark(acl)),
];

/** Those of one name that somebody denied by hand. */
export function deniedByHand(found: readonly Acl[]): Acl[] {
  const known = new Set(found.map(aclText));
  return found.filter((acl) => acl.permission === "deny" && !isMark(acl) && !known.has(aclText(markOf(acl))));
}

const everything = (resource: Resource, name: string): Acl => ({
  permission: "deny",
  operation: "All",
  pattern: "literal",
  host: "*",
  resource,
  name,
});

/** What ends all that a name does: brokers look at entries with every request, so that open connections are of no more use either. */
export const LOCK: readonly Acl[] = [
  everything("topic", "*"),
  everything("group", "*"),
  everything("transactionalId", "*"),
  everything("cluster", CLUSTER_NAME),
];
