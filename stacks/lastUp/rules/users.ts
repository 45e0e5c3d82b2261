/** Users: passwords are replaced with an overlap, and nobody disappears by being left out. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Credential } from "../../../kafka/access/logins.ts";
import { generations } from "../../../kafka/access/logins.ts";
import { secretName } from "../../../kafka/access/secrets.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, STRICT, usersOf, WARNING } from "./rule.ts";

const path = (name: string, ...rest: string[]): string => formatPath(["users", "items", name, ...rest]);

interface Kept {
  readonly name: string;
  readonly before: Credential;
  readonly after: Credential;
  /** Whether applications log in as the user, before the change and after it. */
  readonly isInUse: boolean;
}

/** Users that were there and are to be there. */
function kept(previous: AppliedSettings, next: Settings): Kept[] {
  const old = usersOf(previous);
  return Object.entries(next.users.items).flatMap(([name, { state, credential: after }]) => {
    const before = old[name];
    if (before === undefined || [before.state, state].includes("absent")) return [];
    return [
      { name, before: before.credential, after, isInUse: [before.state, state].every((one) => one === "present") },
    ];
  });
}

export const USER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "password-replaced-at-once",
    severity: ERROR,
    summary: "A password in use is only revoked after its replacement has been valid for one `up`.",
    check: (previous, next) =>
      kept(previous, next).flatMap(({ name, before, after, isInUse }) => {
        const open = generations(after);
        if (!isInUse || open.includes(before.generation)) return [];
        const setting = path(name, "credential", "generation");
        return [
          {
            path: setting,
            found: insteadOf(after.generation, before.generation),
            expected: `generation ${before.generation} to stay valid for one more up`,
            remedy:
              `set ${setting}=${before.generation + 1} and ${path(name, "credential", "keepPrevious")}=true, let clients take the ` +
              "new Secret, and set keepPrevious=false in the next up",
          },
        ];
      }),
  },
  {
    ...CHANGE,
    id: "password-known-elsewhere",
    severity: WARNING,
    summary:
      "A user whose Secret is removed from a namespace gets another password: applications there still know this one.",
    check: (previous, next) =>
      kept(previous, next).flatMap(({ name, before, after }) => {
        const stay = next.users.items[name]?.namespaces ?? [];
        const [lost] = (usersOf(previous)[name]?.namespaces ?? []).filter((namespace) => !stay.includes(namespace));
        if (lost === undefined || after.generation !== before.generation || next.users.items[name]?.password === false)
          return [];
        return [
          {
            path: path(name, "namespaces"),
            found: `without ${lost}, applied is with it, and the same password`,
            expected: "another password",
            remedy: `set ${path(name, "credential")}={ generation: ${before.generation + 1}, keepPrevious: true }, and keepPrevious=false in the next up`,
          },
        ];
      }),
  },
  {
    ...CHANGE,
    id: "user-secret-taken-over",
    severity: ERROR,
    summary: "A user whose Secret has the same name as a former user's is created after that one is deleted.",
    check: (previous, next) => {
      const isThere = (shape: AppliedSettings) => (name: string) =>
        (usersOf(shape)[name]?.state ?? "absent") !== "absent";
      const secretOf = (name: string) => secretName(next.names.client, name);
      const gone = Object.keys(usersOf(previous))
        .filter(isThere(previous))
        .filter((name) => !isThere(next)(name));
      return Object.keys(next.users.items)
        .filter((name) => isThere(next)(name) && !isThere(previous)(name))
        .flatMap((name) => {
          const former = gone.find((other) => secretOf(other) === secretOf(name));
          if (former === undefined) return [];
          return [
            {
              path: path(name),
              found: `a user with the Secret of ${former}`,
              expected: `${former} to be gone before`,
              remedy: `set ${path(former, "state")}=absent now, and name ${name} in the next up`,
            },
          ];
        });
    },
  },
  {
    ...CHANGE,
    id: "user-changes-hands",
    severity: ERROR,
    summary:
      "A user stays where it is declared, in the stack file or with its team: each draws passwords in its own way.",
    check: (previous, next) =>
      kept(previous, next)
        .filter(({ name }) => usersOf(previous)[name]?.team !== next.users.items[name]?.team)
        .map(({ name }) => {
          const [from, to] = [usersOf(previous)[name]?.team, next.users.items[name]?.team].map((team) =>
            team === undefined ? "the stack file" : `team ${team}`,
          );
          return {
            path: path(name),
            found: `a user of ${to ?? ""}, applied is one of ${from ?? ""}`,
            expected: "the same place: its password would be another at once",
            remedy: "declare one of another name there, let clients take its login, and set this one's state to absent",
          };
        }),
  },
  {
    ...CHANGE,
    id: "user-left-out",
    severity: STRICT,
    summary: "A user is removed by state absent; left out of the settings, its password and ACLs stay, unmanaged.",
    check: (previous, next) =>
      Object.entries(usersOf(previous))
        .filter(([name, { state }]) => state !== "absent" && !Object.hasOwn(next.users.items, name))
        // Its team asks in its namespaces from now on, and whom it forgets there is locked.
        .filter(([, { team = "" }]) => next.teams?.items[team]?.requests !== true)
        .map(([name]) => ({
          path: path(name),
          found: "nothing, applied is a user",
          expected: "an entry",
          remedy: `keep it, or set ${path(name, "state")}=absent, which revokes its password and deletes its ACLs`,
        })),
  },
];
