/**
 * Change rules for users. They ensure that an old password stays valid until clients have the new password, and that a
 * user is removed with `state: absent`. A user that is only omitted from the settings stays in Kafka.
 */

import { certificateSecretName } from "../../../components/clientCertificates/deliveries.ts";
import type { Settings, UserSettings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { receivesCredential } from "../../../components/users/rules/secretNamespaces.ts";
import { certificatePrincipals } from "../../../kafka/access/certificatePrincipals.ts";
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
  /** What the user's Secrets contained before the change. */
  readonly credential: string;
}

const describeCredential = ({ password, certificate }: UserSettings): string =>
  certificate ? (password === false ? "certificate" : "password and certificate") : "password";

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
        credential: describeCredential(before),
      },
    ];
  });
}

function describeLeftovers(name: string, user: UserSettings): string {
  const { serviceAccounts = [], subjects = [] } = user;
  const revoked = [
    ...(certificatePrincipals(name, user).length > 0 ? ["certificates"] : []),
    ...(serviceAccounts.length + subjects.length > 0 ? ["tokens"] : []),
  ];
  const forPassword = "its password and ACLs stay in Kafka";
  if (revoked.length === 0) return forPassword;
  const forRevoked = `its ${revoked.join(" and ")} lose their ACLs at once`;
  return user.password === false ? forRevoked : `${forRevoked}, but ${forPassword}`;
}

interface SecretOwner {
  readonly name: string;
  /** Whether the Secret holds the user's certificate rather than its password. */
  readonly isCertificate: boolean;
}

/** Maps the name of each Secret in the client namespaces to its user. */
function secretOwners(settings: AppliedSettings, prefix: string): Map<string, SecretOwner> {
  const owners = new Map<string, SecretOwner>();
  for (const [name, { state, certificate }] of Object.entries(appliedUsers(settings))) {
    if (state === "absent") continue;
    owners.set(userSecretName(prefix, name), { name, isCertificate: false });
    if (certificate) owners.set(certificateSecretName(prefix, name), { name, isCertificate: true });
  }
  return owners;
}

export const USER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "password-replaced-at-once",
    severity: ALWAYS_ERROR,
    summary:
      "When you replace a password or certificate that is in use, the old credential must stay valid for one more deployment, so that clients have time to switch.",
    check: (previous, next) =>
      remainingUsers(previous, next).flatMap(({ name, before, after, isInUse, credential }) => {
        const validGenerations = validPasswordGenerations(after);
        if (!isInUse || validGenerations.includes(before.generation)) return [];
        const setting = userPath(name, "credential", "generation");
        return [
          {
            message: `The ${credential} of user ${name} would be revoked before its clients have the new ${credential}.`,
            path: setting,
            found: formatNewAndAppliedValue(after.generation, before.generation),
            expected: `generation ${before.generation} to stay valid for one more deployment`,
            remedy:
              `set ${setting}=${before.generation + 1} and ${userPath(name, "credential", "keepPrevious")}=true; once all clients use the ` +
              "new Secret, change keepPrevious to false and deploy again",
          },
        ];
      }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "password-known-elsewhere",
    severity: ALWAYS_WARNING,
    summary:
      "If you remove a user's Secret from a namespace, you should also rotate the user's credential, because the applications there still know the password or private key.",
    check: (previous, next) =>
      remainingUsers(previous, next).flatMap(({ name, before, after, credential }) => {
        const user = next.users.items[name];
        const nextNamespaces = user?.namespaces ?? [];
        const [lost] = (appliedUsers(previous)[name]?.namespaces ?? []).filter(
          (namespace) => !nextNamespaces.includes(namespace),
        );
        if (lost === undefined || after.generation !== before.generation || !user || !receivesCredential(user))
          return [];
        return [
          {
            message: `User ${name} loses its Secret in namespace ${lost}, but applications there still know the ${credential}.`,
            path: userPath(name, "namespaces"),
            found: `without ${lost} (previously with it), and the same ${credential}`,
            expected: `a new ${credential}`,
            remedy: `set ${userPath(name, "credential")}={ generation: ${before.generation + 1}, keepPrevious: true }, and change keepPrevious to false in the next deployment`,
          },
        ];
      }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "user-secret-taken-over",
    severity: ALWAYS_ERROR,
    summary:
      "If a new user's Secret would have the same name as an existing user's Secret, you must delete the existing user in an earlier deployment.",
    check: (previous, next) => {
      const previousOwners = secretOwners(previous, next.names.client);
      return [...secretOwners(next, next.names.client)].flatMap(([secret, owner]) => {
        const former = previousOwners.get(secret);
        if (former === undefined || former.name === owner.name) return [];
        const release = former.isCertificate
          ? `${userPath(former.name, "certificate")}=false`
          : `${userPath(former.name, "state")}=absent`;
        const claim = owner.isCertificate ? `give ${owner.name} its certificate` : `add ${owner.name}`;
        return [
          {
            message: `User ${owner.name} would take over Secret ${secret} from user ${former.name}.`,
            path: userPath(owner.name),
            found: `a user with the Secret of ${former.name}`,
            expected: `${former.isCertificate ? "that Secret" : former.name} to be deleted first`,
            remedy: `set ${release} now, and ${claim} in the next deployment`,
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
      "You must not move a user from the stack file to a team or back, because its password would change immediately.",
    check: (previous, next) =>
      remainingUsers(previous, next)
        .filter(({ name }) => appliedUsers(previous)[name]?.team !== next.users.items[name]?.team)
        .map(({ name }) => {
          const [from, to] = [appliedUsers(previous)[name]?.team, next.users.items[name]?.team].map((team) =>
            team === undefined ? "the stack file" : `team ${team}`,
          );
          return {
            message: `User ${name} cannot move from ${from ?? ""} to ${to ?? ""}, because its password would change at once.`,
            path: userPath(name),
            found: `a user of ${to ?? ""} (previously of ${from ?? ""})`,
            expected: `a user of ${from ?? ""}`,
            remedy:
              "declare a user with another name there, move the clients to it, and then set the old user's state to absent",
          };
        }),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "user-left-out",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary:
      "To delete a user, you must set its `state` to `absent`. If you only remove the user from the stack file, it keeps its password and ACLs.",
    check: (previous, next) =>
      Object.entries(appliedUsers(previous))
        .filter(([name, { state }]) => state !== "absent" && !Object.hasOwn(next.users.items, name))
        // Skip the users of self-service teams. Such a team declares its users in its own namespaces, so they are
        // expected to leave the settings. A user that the team does not declare there is locked, so none stays usable
        // unnoticed.
        .filter(([, { team = "" }]) => next.teams?.items[team]?.requests !== true)
        .map(([name, user]) => ({
          message: `User ${name} is no longer in the stack file; ${describeLeftovers(name, user)}.`,
          path: userPath(name),
          found: "no entry (previously a user)",
          expected: "an entry",
          remedy: `put the user back, or set ${userPath(name, "state")}=absent, which revokes its password and deletes its ACLs`,
        })),
  },
];
