/**
 * Change rules for users. They ensure that an old password stays valid until clients have the new password, and that a
 * user is removed with `state: absent`. A user that is only omitted from the settings stays in Kafka.
 */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { CredentialSettings } from "../../../kafka/access/logins.ts";
import { validPasswordGenerations } from "../../../kafka/access/logins.ts";
import { userSecretName } from "../../../kafka/access/secrets.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  appliedUsers,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./rule.ts";

const userPath = (name: string, ...rest: string[]): string => formatSettingPath(["users", "items", name, ...rest]);

interface RemainingUser {
  readonly name: string;
  readonly before: CredentialSettings;
  readonly after: CredentialSettings;
  /** Whether applications can authenticate as the user both before and after the change. */
  readonly isInUse: boolean;
}

/** Returns the users that exist both before and after the change. */
function remainingUsers(previous: AppliedSettings, next: Settings): RemainingUser[] {
  const old = appliedUsers(previous);
  return Object.entries(next.users.items).flatMap(([name, { state, credential: after }]) => {
    const before = old[name];
    if (before === undefined || [before.state, state].includes("absent")) return [];
    return [
      {
        name,
        before: before.credential,
        after,
        isInUse: [before.state, state].every((userState) => userState === "present"),
      },
    ];
  });
}

export const USER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "password-replaced-at-once",
    severity: ALWAYS_ERROR,
    summary: "A password in use is only revoked after its replacement has been valid for one `up`.",
    check: (previous, next) =>
      remainingUsers(previous, next).flatMap(({ name, before, after, isInUse }) => {
        const validGenerations = validPasswordGenerations(after);
        if (!isInUse || validGenerations.includes(before.generation)) return [];
        const setting = userPath(name, "credential", "generation");
        return [
          {
            path: setting,
            found: formatNewAndAppliedValue(after.generation, before.generation),
            expected: `generation ${before.generation} to stay valid for one more up`,
            remedy:
              `set ${setting}=${before.generation + 1} and ${userPath(name, "credential", "keepPrevious")}=true, let clients take the ` +
              "new Secret, and set keepPrevious=false in the next up",
          },
        ];
      }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "password-known-elsewhere",
    severity: ALWAYS_WARNING,
    summary:
      "A user whose Secret is removed from a namespace gets another password: applications there still know this one.",
    check: (previous, next) =>
      remainingUsers(previous, next).flatMap(({ name, before, after }) => {
        const nextNamespaces = next.users.items[name]?.namespaces ?? [];
        const [lost] = (appliedUsers(previous)[name]?.namespaces ?? []).filter(
          (namespace) => !nextNamespaces.includes(namespace),
        );
        if (lost === undefined || after.generation !== before.generation || next.users.items[name]?.password === false)
          return [];
        return [
          {
            path: userPath(name, "namespaces"),
            found: `without ${lost}, applied is with it, and the same password`,
            expected: "another password",
            remedy: `set ${userPath(name, "credential")}={ generation: ${before.generation + 1}, keepPrevious: true }, and keepPrevious=false in the next up`,
          },
        ];
      }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "user-secret-taken-over",
    severity: ALWAYS_ERROR,
    summary: "A user whose Secret has the same name as a former user's is created after that one is deleted.",
    check: (previous, next) => {
      const existsIn = (settings: AppliedSettings) => (name: string) =>
        (appliedUsers(settings)[name]?.state ?? "absent") !== "absent";
      const userSecret = (name: string) => userSecretName(next.names.client, name);
      const removedUsers = Object.keys(appliedUsers(previous))
        .filter(existsIn(previous))
        .filter((name) => !existsIn(next)(name));
      return Object.keys(next.users.items)
        .filter((name) => existsIn(next)(name) && !existsIn(previous)(name))
        .flatMap((name) => {
          const previousOwner = removedUsers.find((other) => userSecret(other) === userSecret(name));
          if (previousOwner === undefined) return [];
          return [
            {
              path: userPath(name),
              found: `a user with the Secret of ${previousOwner}`,
              expected: `${previousOwner} to be gone before`,
              remedy: `set ${userPath(previousOwner, "state")}=absent now, and name ${name} in the next up`,
            },
          ];
        });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "user-changes-hands",
    severity: ALWAYS_ERROR,
    summary:
      "A user stays where it is declared, in the stack file or with its team: each draws passwords in its own way.",
    check: (previous, next) =>
      remainingUsers(previous, next)
        .filter(({ name }) => appliedUsers(previous)[name]?.team !== next.users.items[name]?.team)
        .map(({ name }) => {
          const [from, to] = [appliedUsers(previous)[name]?.team, next.users.items[name]?.team].map((team) =>
            team === undefined ? "the stack file" : `team ${team}`,
          );
          return {
            path: userPath(name),
            found: `a user of ${to ?? ""}, applied is one of ${from ?? ""}`,
            expected: "the same place: its password would be another at once",
            remedy: "declare one of another name there, let clients take its login, and set this one's state to absent",
          };
        }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "user-left-out",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary: "A user is removed by state absent; left out of the settings, its password and ACLs stay, unmanaged.",
    check: (previous, next) =>
      Object.entries(appliedUsers(previous))
        .filter(([name, { state }]) => state !== "absent" && !Object.hasOwn(next.users.items, name))
        // Skip the users of self-service teams. Such a team declares its users in its own namespaces, so they are
        // expected to leave the settings. A user that the team does not declare there is locked, so none stays usable
        // unnoticed.
        .filter(([, { team = "" }]) => next.teams?.items[team]?.requests !== true)
        .map(([name]) => ({
          path: userPath(name),
          found: "nothing, applied is a user",
          expected: "an entry",
          remedy: `keep it, or set ${userPath(name, "state")}=absent, which revokes its password and deletes its ACLs`,
        })),
  },
];
