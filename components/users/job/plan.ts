/**
 * Plans the changes that make users, ACLs and quotas match their declaration, as a pure function of the declared and
 * actual state. A declared user's entries are added and removed as needed, except for DENY ACLs that were added
 * manually. Everyone else's entries are only listed.
 */
import { type Acl, formatAcl, uniqueSortedAcls } from "../../../kafka/access/acl.ts";
import { describeUndeclaredAnonymousAcls } from "../../../kafka/access/anonymousAcls.ts";
import { isCertificatePrincipal } from "../../../kafka/access/certificatePrincipals.ts";
import {
  addMarkerForEachDenyAcl,
  findManualDenyAcls,
  hasAnonymousMarker,
  sortDenyMarkersFirst,
  USER_LOCK_ACLS,
} from "../../../kafka/access/denials.ts";
import { passwordRotationUsernames, usernamesDeletedWithUser } from "../../../kafka/access/logins.ts";
import { ANONYMOUS_USER, EVERY_USER } from "../../../kafka/access/platformUsers.ts";
import {
  QUOTA_KEYS,
  type QuotaKey,
  type QuotaLimits,
  type UserQuotas,
  type UserSpec,
} from "../../../kafka/access/userFile.ts";
import { createDenialInheritance } from "./inheritedDenials.ts";

/** The credentials, ACLs and quotas on the cluster, keyed by login name. */
export interface ActualAccess {
  /**
   * The logins that have a SCRAM-SHA-512 credential, and whether it is usable or locked. See
   * components/users/job/disabledCredential.ts.
   */
  readonly credentials: ReadonlyMap<string, "open" | "locked">;
  /** The declared logins whose declared password the brokers accept. */
  readonly fitting: ReadonlySet<string>;
  readonly acls: ReadonlyMap<string, readonly Acl[]>;
  readonly quotas: ReadonlyMap<string, UserQuotas>;
  /** The principals with ACLs that are not login names, such as `User:CN=kafka` or `Group:ops`. */
  readonly others: readonly string[];
}

export interface QuotaChange {
  readonly key: QuotaKey;
  readonly from: number | null;
  readonly to: number | null;
}

export type AccessAction =
  | { readonly kind: "credential"; readonly login: string; readonly change: "create" | "replace" | "lock" }
  | { readonly kind: "rights"; readonly login: string; readonly add: readonly Acl[]; readonly remove: readonly Acl[] }
  | {
      readonly kind: "quotas";
      readonly login: string;
      /** The client id, or ANY_CLIENT_ID for the quotas of the user itself. */
      readonly client: string;
      readonly changes: readonly QuotaChange[];
    };

/** Any plan that has actions. Actions that do not concern users are ignored. */
export interface PlanWithAccessActions {
  readonly actions: readonly { readonly kind: string }[];
}

export interface AccessChangePlan {
  /**
   * The actions in execution order. Credentials come last, so that nobody can authenticate before their ACLs and quotas
   * exist.
   */
  readonly actions: readonly AccessAction[];
  /** The number of declared users that need no change. */
  readonly unchanged: number;
  /** The logins and principals that are not declared. They are never changed. */
  readonly unmanaged: readonly string[];
  /** The logins of declared users that have manually added DENY ACLs, which are left in place. */
  readonly denied: readonly string[];
  /** Why anonymous clients do not have exactly their roles after these actions, if that is the case. */
  readonly anonymousProblem?: string;
}

type LoginAccess = Pick<UserSpec, "acls" | "quotas" | "lent">;
const NO_ACCESS: LoginAccess = { acls: [], quotas: {} };
const ACTION_ORDER: Readonly<Record<AccessAction["kind"], number>> = { rights: 0, quotas: 1, credential: 2 };

/**
 * Returns the actions that turn the actual state into the desired state.
 * @param reserved names that belong to the platform but are not declared users, such as the brokers and the agent. A
 * name that ends in a colon is a prefix.
 * @param ownedPrefixes name prefixes under which only declared users may have ACLs
 * @param ownsAnonymous whether to revoke the access that the stack gave the anonymous user, if that user is no longer declared
 */
export function planAccessChanges(
  desired: readonly UserSpec[],
  actual: ActualAccess,
  reserved: ReadonlySet<string> = new Set(),
  ownedPrefixes: readonly string[] = [],
  ownsAnonymous = false,
): AccessChangePlan {
  const actions: AccessAction[] = [];
  const denied: string[] = [];
  let unchanged = 0;
  const inheritDenials = createDenialInheritance(actual);
  for (const user of desired) {
    const names = user.state === "absent" ? usernamesDeletedWithUser(user.name) : passwordRotationUsernames(user.name);
    const inherited = inheritDenials(user);
    const loginActions = [...new Set([...names, ...(user.accounts ?? [])])].flatMap((login) => {
      const wanted = desiredAccess(user, login);
      if (aclsNotIn(findManualDenyAcls(actual.acls.get(login) ?? []), wanted.acls).length > 0) denied.push(login);
      return [
        ...planAclsAndQuotas(login, wanted, actual, inherited.get(login)),
        ...(names.includes(login) ? planCredential(user, login, actual) : []),
      ];
    });
    if (loginActions.length === 0) unchanged += 1;
    actions.push(...loginActions);
  }
  const known = desired.flatMap(({ name, accounts = [] }) => [...usernamesDeletedWithUser(name), ...accounts]);
  const declared = new Set([...known, ...reserved]);
  const open = [...actual.credentials].filter(([, state]) => state === "open").map(([login]) => login);
  const existing = new Set([...open, ...actual.acls.keys(), ...actual.quotas.keys()]);
  const reservedPrefixes = [...reserved].filter((name) => name.endsWith(":"));
  const isManaged = (login: string) =>
    declared.has(login) || reservedPrefixes.some((prefix) => login.startsWith(prefix));
  const undeclared = [...existing].filter((login) => !isManaged(login));
  const hasStaleAnonymous = ownsAnonymous && hasAnonymousMarker(actual.acls.get(ANONYMOUS_USER) ?? []);
  const isOwned = (login: string) =>
    login === ANONYMOUS_USER ? hasStaleAnonymous : ownedPrefixes.some((prefix) => login.startsWith(prefix));
  const stale = undeclared
    .filter(isOwned)
    .map((login) => [login, planAclsAndQuotas(login, NO_ACCESS, actual)] as const)
    .filter(([, loginActions]) => loginActions.length > 0);
  actions.push(...stale.flatMap(([, loginActions]) => loginActions));
  // Kafka accepts any name for a SCRAM user, so a password that someone sets by hand could get a certificate's rights.
  const passwordsOfCertificates = open.filter((login) => isOwned(login) && isCertificatePrincipal(login));
  actions.push(...passwordsOfCertificates.map((login) => ({ kind: "credential", login, change: "lock" }) as const));
  const gone = new Set([...stale.map(([login]) => login), ...passwordsOfCertificates]);
  const unmanaged = [...undeclared.filter((login) => !gone.has(login)), ...actual.others].sort();
  actions.sort((a, b) => ACTION_ORDER[a.kind] - ACTION_ORDER[b.kind]);
  return { actions, unchanged, unmanaged, denied, ...findWildcardProblem(desired, actual) };
}

/** The ACLs of `User:*` are left in place, because users that log in may depend on them. */
function findWildcardProblem(
  desired: readonly UserSpec[],
  actual: ActualAccess,
): Pick<AccessChangePlan, "anonymousProblem"> {
  const anonymous = desired.find(({ name }) => name === ANONYMOUS_USER);
  const allowed = (actual.acls.get(EVERY_USER) ?? []).filter(({ permission }) => permission === "allow");
  const extra = anonymous ? aclsNotIn(allowed, anonymous.acls) : [];
  return extra.length === 0
    ? {}
    : { anonymousProblem: describeUndeclaredAnonymousAcls(EVERY_USER, extra.map(formatAcl)) };
}

/**
 * Returns the ACLs and quotas that a login should have. A locked user keeps its ACLs, but DENY ACLs prevent it from
 * using them.
 */
function desiredAccess({ state, logins, accounts = [], ...user }: UserSpec, login: string): LoginAccess {
  const access = state !== "absent" && [...logins, ...accounts].includes(login) ? user : NO_ACCESS;
  return state === "locked" ? { ...access, acls: [...access.acls, ...USER_LOCK_ACLS] } : access;
}

function planCredential({ state, logins }: UserSpec, login: string, actual: ActualAccess): AccessAction[] {
  const shouldBeValid = state === "present" && logins.includes(login);
  const change = credentialChange(shouldBeValid, actual.credentials.get(login), actual.fitting.has(login));
  return change ? [{ kind: "credential", login, change }] : [];
}

/** @param inherited manual DENY ACLs to copy, which are created before the ACLs that allow anything */
function planAclsAndQuotas(
  login: string,
  { acls, quotas, lent = [] }: LoginAccess,
  actual: ActualAccess,
  inherited: readonly Acl[] = [],
): AccessAction[] {
  const found = actual.acls.get(login) ?? [];
  const wanted = addMarkerForEachDenyAcl(acls);
  const [add, remove] = [
    [...aclsNotIn(inherited, [...found, ...wanted]), ...sortDenyMarkersFirst(aclsNotIn(wanted, found))],
    aclsNotIn(found, [...wanted, ...lent, ...findManualDenyAcls(found)]),
  ];
  const limits = actual.quotas.get(login) ?? {};
  const clients = [...new Set([...Object.keys(limits), ...Object.keys(quotas)])].sort();
  return [
    ...(add.length + remove.length > 0 ? [{ kind: "rights", login, add, remove } as const] : []),
    ...clients.flatMap((client) => {
      const changes = quotaChanges(limits[client] ?? {}, quotas[client] ?? {});
      return changes.length > 0 ? [{ kind: "quotas", login, client, changes } as const] : [];
    }),
  ];
}

function credentialChange(
  shouldBeValid: boolean,
  found: "open" | "locked" | undefined,
  passwordWorks: boolean,
): "create" | "replace" | "lock" | undefined {
  if (!shouldBeValid) return found === "open" ? "lock" : undefined;
  if (found === undefined) return "create";
  return passwordWorks ? undefined : "replace";
}

function aclsNotIn(acls: readonly Acl[], others: readonly Acl[]): Acl[] {
  const known = new Set(others.map(formatAcl));
  return uniqueSortedAcls(acls).filter((acl) => !known.has(formatAcl(acl)));
}

function quotaChanges(found: QuotaLimits, wanted: QuotaLimits): QuotaChange[] {
  return QUOTA_KEYS.flatMap((key) => {
    const [from, to] = [found[key] ?? null, wanted[key] ?? null];
    return from === to ? [] : [{ key, from, to }];
  });
}
