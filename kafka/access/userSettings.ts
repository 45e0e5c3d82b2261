/** Resolves a user's settings by filling in all derived values. It handles users from the stack file and from teams. */
import { parseQuantityBytes } from "../values/units.ts";
import {
  ACL_CLUSTER_RESOURCE_NAME,
  type Acl,
  type AclOperation,
  type AclPatternType,
  type AclPermission,
  type AclResourceType,
  normalizeAclHost,
  uniqueSortedAcls,
} from "./acl.ts";
import type { CredentialSettings } from "./logins.ts";
import { deriveAcls, type RoleGrant, type UserRole } from "./roles.ts";
import { ANY_CLIENT_ID, type QuotaLimits, type UserQuotas, type UserState } from "./userFile.ts";

type AllOptional<T> = { readonly [K in keyof T]?: T[K] | undefined };

interface QuotaInput {
  /** A rate in bytes per second, or `unlimited`. */
  readonly producerRate: string;
  readonly consumerRate: string;
  readonly requestPercentage: number;
  readonly mutationRate: number;
}

export interface AclInput
  extends AllOptional<{ permission: AclPermission; name: string; pattern: AclPatternType; host: string }> {
  readonly operations: readonly AclOperation[];
  readonly resource: AclResourceType;
}

/** An entry of `users.items`. */
export type UserInput = AllOptional<{
  roles: readonly (AllOptional<Omit<RoleGrant, "role">> & Pick<RoleGrant, "role">)[];
  acls: readonly AclInput[];
  quotas: AllOptional<QuotaInput & { clientIds: Readonly<Record<string, AllOptional<QuotaInput>>> }>;
  credential: Pick<CredentialSettings, "generation"> & AllOptional<CredentialSettings>;
  namespaces: readonly string[];
  state: UserState;
  serviceAccounts: readonly string[];
  subjects: readonly string[];
  certificate: boolean;
  certificateSubjects: Readonly<Record<string, readonly string[]>>;
  password: boolean;
  passwordFrom: string;
}>;

/** A user's settings with all derived values filled in. */
export interface UserSettings {
  readonly grants: readonly RoleGrant[];
  /** The ACLs derived from the user's roles, plus those that are listed explicitly. */
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
  readonly credential: CredentialSettings;
  /** The client namespaces that get the user's Secret. */
  readonly namespaces: readonly string[];
  readonly state: UserState;
  /**
   * The ServiceAccounts whose pods authenticate with their tokens, as `namespace/name`. The field is absent if there
   * are none.
   */
  readonly serviceAccounts?: readonly string[];
  /** The clients of an external token issuer, as that issuer names them. The field is absent if there are none. */
  readonly subjects?: readonly string[];
  /** True if the platform issues certificates to the user, and otherwise absent. */
  readonly certificate?: true;
  /** The subjects of the user's certificates, by company CA. The field is absent if there are none. */
  readonly certificateSubjects?: Readonly<Record<string, readonly string[]>>;
  /** False if the user has no password, and otherwise absent. */
  readonly password?: false;
  /** The Secret that holds the user's passwords, keyed by username. The field is absent if the stack generates them. */
  readonly passwordFrom?: string;
  /**
   * The ACLs on topics of self-service teams, which grant access from their own namespaces. The field is absent if
   * there are none.
   */
  readonly lent?: readonly Acl[];
  /** The team that declares the user. The field is absent for users from the stack file. */
  readonly team?: string;
}

const CONSUMING_ROLES: readonly UserRole[] = ["consumer", "queueConsumer", "streamProcessor"];
/** If a grant of these roles lists no groups, it gets the group that is named after the user. */
const ROLES_WITH_DEFAULT_GROUP: readonly UserRole[] = ["consumer", "queueConsumer"];

/**
 * Fills in a user's defaults and derives its ACLs and quotas.
 * @param defaultNamespaces the namespaces that get the user's Secret if the user lists none
 * @param platform whether brokers create topics automatically, and the name of the dead-letter topic
 */
export function resolveUserSettings(
  name: string,
  user: UserInput,
  defaultNamespaces: readonly string[],
  { autoCreateTopics, deadLetter }: { readonly autoCreateTopics: boolean; readonly deadLetter: string | null },
): UserSettings {
  const grants = (user.roles ?? []).map((role) => resolveGrant(name, role));
  // Consumers need to write the records that they cannot process to the dead-letter topic.
  const usesDeadLetterTopic = deadLetter !== null && grants.some(({ role }) => CONSUMING_ROLES.includes(role));
  const derived = deriveAcls([
    ...grants,
    ...(usesDeadLetterTopic ? [resolveGrant(name, { role: "producer", topics: [deadLetter] })] : []),
  ]);
  const { generation, keepPrevious = false } = user.credential ?? { generation: 1 };
  const subjectsByCa = Object.entries(user.certificateSubjects ?? {}).filter(([, subjects]) => subjects.length > 0);
  return {
    grants,
    acls: uniqueSortedAcls([
      ...derived,
      ...(autoCreateTopics ? derived.flatMap(autoCreateAcls) : []),
      ...(user.acls ?? []).flatMap(expandAclInput),
    ]),
    quotas: resolveQuotas(user),
    credential: { generation, keepPrevious },
    namespaces: user.namespaces ?? defaultNamespaces,
    state: user.state ?? "present",
    ...(user.serviceAccounts?.length ? { serviceAccounts: user.serviceAccounts } : {}),
    ...(user.subjects?.length ? { subjects: user.subjects } : {}),
    ...(user.certificate ? { certificate: true } : {}),
    ...(subjectsByCa.length > 0 ? { certificateSubjects: Object.fromEntries(subjectsByCa) } : {}),
    ...(user.password === false ? { password: false } : {}),
    ...(user.passwordFrom === undefined ? {} : { passwordFrom: user.passwordFrom }),
  };
}

/**
 * Returns the Create ACL for a topic that the user reads or writes, because brokers only auto-create a topic for a user
 * who may create it.
 */
const autoCreateAcls = (acl: Acl): Acl[] =>
  acl.resource === "topic" && (acl.operation === "Read" || acl.operation === "Write")
    ? [{ ...acl, operation: "Create" }]
    : [];

function resolveGrant(user: string, role: NonNullable<UserInput["roles"]>[number]): RoleGrant {
  return {
    role: role.role,
    topics: role.topics ?? [],
    prefixes: role.prefixes ?? [],
    outputs: role.outputs ?? [],
    groups:
      role.groups ?? (ROLES_WITH_DEFAULT_GROUP.includes(role.role) && role.groupPrefixes === undefined ? [user] : []),
    groupPrefixes: role.groupPrefixes ?? [],
    transactionalIds: role.transactionalIds ?? [],
    transactionalIdPrefixes: role.transactionalIdPrefixes ?? [],
    applicationId: role.applicationId ?? (role.role === "streamProcessor" ? user : null),
  };
}

export function expandAclInput(acl: AclInput): Acl[] {
  const { permission = "allow", resource, name = ACL_CLUSTER_RESOURCE_NAME, pattern = "literal", host = "*" } = acl;
  return acl.operations.map((operation) => ({
    permission,
    operation,
    resource,
    pattern,
    name,
    host: normalizeAclHost(host),
  }));
}

function resolveQuotas({ quotas: { clientIds = {}, ...userLimits } = {} }: UserInput): UserQuotas {
  const quotas = Object.entries({ [ANY_CLIENT_ID]: userLimits, ...clientIds }).map(
    ([client, limits]) => [client, toKafkaQuotas(limits, client === ANY_CLIENT_ID ? undefined : NO_LIMIT)] as const,
  );
  return Object.fromEntries(quotas.filter(([, limits]) => Object.keys(limits).length > 0));
}

/** Stands for `unlimited` in the quota of a client id, which would otherwise inherit the user's limit. */
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

/**
 * Converts quota settings to Kafka's quota keys.
 * @param unlimited the number to write for `unlimited`, or undefined to omit the key
 */
function toKafkaQuotas(
  { producerRate, consumerRate, requestPercentage, mutationRate }: AllOptional<QuotaInput>,
  unlimited: number | undefined,
): QuotaLimits {
  const bytes = (rate: string | undefined) =>
    rate === "unlimited" ? unlimited : (parseQuantityBytes(rate ?? "") ?? undefined);
  const quotas = {
    producer_byte_rate: bytes(producerRate),
    consumer_byte_rate: bytes(consumerRate),
    request_percentage: requestPercentage,
    controller_mutation_rate: mutationRate,
  };
  return Object.fromEntries(Object.entries(quotas).filter(([, value]) => value !== undefined));
}
