/** A user as it is stated, with everything that follows filled in. Of the stack file and of teams alike. */
import { quantityBytes } from "../values/units.ts";
import {
  type Acl,
  CLUSTER_NAME,
  distinct,
  hostText,
  type Operation,
  type Pattern,
  type Permission,
  type Resource,
} from "./acl.ts";
import type { Credential } from "./logins.ts";
import { deriveAcls, type Grant, type Role } from "./roles.ts";
import { ANY_CLIENT, type Quotas, type UserQuotas, type UserState } from "./userFile.ts";

type Maybe<T> = { readonly [K in keyof T]?: T[K] | undefined };

interface Limits {
  /** Bytes a second, or `unlimited`. */
  readonly producerRate: string;
  readonly consumerRate: string;
  readonly requestPercentage: number;
  readonly mutationRate: number;
}

interface StatedAcl extends Maybe<{ permission: Permission; name: string; pattern: Pattern; host: string }> {
  readonly operations: readonly Operation[];
  readonly resource: Resource;
}

/** An entry of `users.items`. */
export type StatedUser = Maybe<{
  roles: readonly (Maybe<Omit<Grant, "role">> & Pick<Grant, "role">)[];
  acls: readonly StatedAcl[];
  quotas: Maybe<Limits & { clientIds: Readonly<Record<string, Maybe<Limits>>> }>;
  credential: Pick<Credential, "generation"> & Maybe<Credential>;
  namespaces: readonly string[];
  state: UserState;
  serviceAccounts: readonly string[];
  subjects: readonly string[];
  password: boolean;
  passwordFrom: string;
}>;

/** A user as the program uses it. */
export interface UserSettings {
  readonly grants: readonly Grant[];
  /** Derived from its roles, and its own. */
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
  readonly credential: Credential;
  /** Client namespaces whose applications get its Secret. */
  readonly namespaces: readonly string[];
  readonly state: UserState;
  /** ServiceAccounts whose pods log in by their tokens, as `namespace/name`; missing where there are none. */
  readonly serviceAccounts?: readonly string[];
  /** Clients of another issuer, as it names them; missing where there are none. */
  readonly subjects?: readonly string[];
  /** False for a user without a password; missing for all others. */
  readonly password?: false;
  /** Secret that has its passwords, by the name to log in with; missing where the stack generates them. */
  readonly passwordFrom?: string;
  /** Entries for topics of teams that ask in their namespaces, and decide there; left out without any. */
  readonly lent?: readonly Acl[];
  /** The team that declares it; left out for one of the stack file. */
  readonly team?: string;
}

const WORKS_THROUGH: readonly Role[] = ["consumer", "queueConsumer", "streamProcessor"];
/** Of these a group with the user's name is theirs where they name none. */
const IN_OWN_GROUP: readonly Role[] = ["consumer", "queueConsumer"];

/**
 * @param everywhere namespaces that get its Secret where it states none
 * @param platform whether brokers create topics on first use, and where records go that nobody can process
 */
export function resolveUser(
  name: string,
  user: StatedUser,
  everywhere: readonly string[],
  { autoCreateTopics, deadLetter }: { readonly autoCreateTopics: boolean; readonly deadLetter: string | null },
): UserSettings {
  const grants = (user.roles ?? []).map((role) => resolveGrant(name, role));
  // Whoever works through a topic sends what it cannot process to the dead-letter topic.
  const rejects = deadLetter !== null && grants.some(({ role }) => WORKS_THROUGH.includes(role));
  const derived = deriveAcls([
    ...grants,
    ...(rejects ? [resolveGrant(name, { role: "producer", topics: [deadLetter] })] : []),
  ]);
  const { generation, keepPrevious = false } = user.credential ?? { generation: 1 };
  return {
    grants,
    acls: distinct([
      ...derived,
      ...(autoCreateTopics ? derived.flatMap(creation) : []),
      ...(user.acls ?? []).flatMap(ownAcls),
    ]),
    quotas: resolveQuotas(user),
    credential: { generation, keepPrevious },
    namespaces: user.namespaces ?? everywhere,
    state: user.state ?? "present",
    ...(user.serviceAccounts?.length ? { serviceAccounts: user.serviceAccounts } : {}),
    ...(user.subjects?.length ? { subjects: user.subjects } : {}),
    ...(user.password === false ? { password: false } : {}),
    ...(user.passwordFrom === undefined ? {} : { passwordFrom: user.passwordFrom }),
  };
}

/** Brokers make a topic on its first use for whoever could make it. */
const creation = (acl: Acl): Acl[] =>
  acl.resource === "topic" && (acl.operation === "Read" || acl.operation === "Write")
    ? [{ ...acl, operation: "Create" }]
    : [];

function resolveGrant(user: string, role: NonNullable<StatedUser["roles"]>[number]): Grant {
  return {
    role: role.role,
    topics: role.topics ?? [],
    prefixes: role.prefixes ?? [],
    outputs: role.outputs ?? [],
    groups: role.groups ?? (IN_OWN_GROUP.includes(role.role) && role.groupPrefixes === undefined ? [user] : []),
    groupPrefixes: role.groupPrefixes ?? [],
    transactionalIds: role.transactionalIds ?? [],
    transactionalIdPrefixes: role.transactionalIdPrefixes ?? [],
    applicationId: role.applicationId ?? (role.role === "streamProcessor" ? user : null),
  };
}

function ownAcls(acl: StatedAcl): Acl[] {
  const { permission = "allow", resource, name = CLUSTER_NAME, pattern = "literal", host = "*" } = acl;
  return acl.operations.map((operation) => ({
    permission,
    operation,
    resource,
    pattern,
    name,
    host: hostText(host),
  }));
}

function resolveQuotas({ quotas: { clientIds = {}, ...own } = {} }: StatedUser): UserQuotas {
  const stated = Object.entries({ [ANY_CLIENT]: own, ...clientIds }).map(
    ([client, limits]) => [client, inKafkasWords(limits, client === ANY_CLIENT ? undefined : NO_LIMIT)] as const,
  );
  return Object.fromEntries(stated.filter(([, limits]) => Object.keys(limits).length > 0));
}

/** For one client id: without a limit of its own it would have the user's. */
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

/** @param unlimited what `unlimited` is written as; undefined leaves it out */
function inKafkasWords(
  { producerRate, consumerRate, requestPercentage, mutationRate }: Maybe<Limits>,
  unlimited: number | undefined,
): Quotas {
  const bytes = (rate: string | undefined) =>
    rate === "unlimited" ? unlimited : (quantityBytes(rate ?? "") ?? undefined);
  const stated = {
    producer_byte_rate: bytes(producerRate),
    consumer_byte_rate: bytes(consumerRate),
    request_percentage: requestPercentage,
    controller_mutation_rate: mutationRate,
  };
  return Object.fromEntries(Object.entries(stated).filter(([, value]) => value !== undefined));
}
