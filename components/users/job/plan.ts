/**
 * What must change so that users, their rights and their limits are as declared: a pure function of both. What belongs to
 * a declared user is put right, both ways, but for what somebody denied it by hand; what belongs to anybody else is left alone and listed.
 */
import { type Acl, aclText, distinct } from "../../../kafka/access/acl.ts";
import { deniedByHand, LOCK, marksFirst, withMarks } from "../../../kafka/access/denials.ts";
import { namesGoingWith, namesOf } from "../../../kafka/access/logins.ts";
import { QUOTAS, type QuotaKey, type Quotas, type UserQuotas, type UserSpec } from "../../../kafka/access/userFile.ts";

/** What the cluster holds, by name to log in with. */
export interface ActualAccess {
  /** Names with a SCRAM-SHA-512 credential, and whether a password opens it; see lock.ts. */
  readonly credentials: ReadonlyMap<string, "open" | "locked">;
  /** Those of the declared ones whose declared password opens. */
  readonly fitting: ReadonlySet<string>;
  readonly acls: ReadonlyMap<string, readonly Acl[]>;
  readonly quotas: ReadonlyMap<string, UserQuotas>;
  /** Principals with entries that are no name to log in with, such as `User:CN=kafka` or `Group:ops`. */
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
      /** ANY_CLIENT for those of the user itself. */
      readonly client: string;
      readonly changes: readonly QuotaChange[];
    };

/** Of any plan: actions of other kinds than those of users are passed over. */
export interface Actions {
  readonly actions: readonly { readonly kind: string }[];
}

export interface AccessPlan {
  /** In the order in which they are carried out: nobody can log in before his rights and limits are there. */
  readonly actions: readonly AccessAction[];
  /** Declared users that need nothing. */
  readonly unchanged: number;
  /** Names and principals that nobody declared; never touched. */
  readonly unmanaged: readonly string[];
  /** Names of declared users whom somebody denied something by hand: that stays. */
  readonly denied: readonly string[];
}

type Access = Pick<UserSpec, "acls" | "quotas" | "lent">;
const NOBODY: Access = { acls: [], quotas: {} };
const ORDER: Readonly<Record<AccessAction["kind"], number>> = { rights: 0, quotas: 1, credential: 2 };

/**
 * @param kept names that are the program's without being users: brokers, the agent itself; one that ends in a colon stands for all
 * that begin so
 * @param owned how names begin that declared users alone may have rights under
 */
export function planAccess(
  desired: readonly UserSpec[],
  actual: ActualAccess,
  kept: ReadonlySet<string> = new Set(),
  owned: readonly string[] = [],
): AccessPlan {
  const actions: AccessAction[] = [];
  const denied: string[] = [];
  let unchanged = 0;
  for (const user of desired) {
    const names = user.state === "absent" ? namesGoingWith(user.name) : namesOf(user.name);
    const own = [...names, ...(user.accounts ?? [])].flatMap((login) => {
      const wanted = accessOf(user, login);
      if (without(deniedByHand(actual.acls.get(login) ?? []), wanted.acls).length > 0) denied.push(login);
      return [
        ...planRights(login, wanted, actual),
        ...(names.includes(login) ? planCredential(user, login, actual) : []),
      ];
    });
    if (own.length === 0) unchanged += 1;
    actions.push(...own);
  }
  const known = desired.flatMap(({ name, accounts = [] }) => [...namesGoingWith(name), ...accounts]);
  const declared = new Set([...known, ...kept]);
  const open = [...actual.credentials].filter(([, state]) => state === "open").map(([login]) => login);
  const there = new Set([...open, ...actual.acls.keys(), ...actual.quotas.keys()]);
  const beginnings = [...kept].filter((name) => name.endsWith(":"));
  const isKept = (login: string) => declared.has(login) || beginnings.some((one) => login.startsWith(one));
  const strangers = [...there].filter((login) => !isKept(login));
  const former = strangers
    .filter((login) => owned.some((beginning) => login.startsWith(beginning)))
    .map((login) => [login, planRights(login, NOBODY, actual)] as const)
    .filter(([, own]) => own.length > 0);
  actions.push(...former.flatMap(([, own]) => own));
  const gone = new Set(former.map(([login]) => login));
  const unmanaged = [...strangers.filter((login) => !gone.has(login)), ...actual.others].sort();
  return { actions: actions.sort((a, b) => ORDER[a.kind] - ORDER[b.kind]), unchanged, unmanaged, denied };
}

/** What a user's name is to have. One that is locked keeps its rights, and may use none of them. */
function accessOf({ state, logins, accounts = [], ...user }: UserSpec, login: string): Access {
  const own = state !== "absent" && [...logins, ...accounts].includes(login) ? user : NOBODY;
  return state === "locked" ? { ...own, acls: [...own.acls, ...LOCK] } : own;
}

function planCredential({ state, logins }: UserSpec, login: string, actual: ActualAccess): AccessAction[] {
  const opens = state === "present" && logins.includes(login);
  const change = credentialChange(opens, actual.credentials.get(login), actual.fitting.has(login));
  return change ? [{ kind: "credential", login, change }] : [];
}

function planRights(login: string, { acls, quotas, lent = [] }: Access, actual: ActualAccess): AccessAction[] {
  const found = actual.acls.get(login) ?? [];
  const wanted = withMarks(acls);
  const [add, remove] = [
    marksFirst(without(wanted, found)),
    without(found, [...wanted, ...lent, ...deniedByHand(found)]),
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
  opens: boolean,
  found: "open" | "locked" | undefined,
  fits: boolean,
): "create" | "replace" | "lock" | undefined {
  if (!opens) return found === "open" ? "lock" : undefined;
  if (found === undefined) return "create";
  return fits ? undefined : "replace";
}

function without(acls: readonly Acl[], others: readonly Acl[]): Acl[] {
  const known = new Set(others.map(aclText));
  return distinct(acls).filter((acl) => !known.has(aclText(acl)));
}

function quotaChanges(found: Quotas, wanted: Quotas): QuotaChange[] {
  return QUOTAS.flatMap((key) => {
    const [from, to] = [found[key] ?? null, wanted[key] ?? null];
    return from === to ? [] : [{ key, from, to }];
  });
}
