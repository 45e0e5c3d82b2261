/**
 * Describes the users that stay in Kafka after they were removed from the settings. Such a user can still lose access when
 * it is declared again, so the rollout record keeps its last settings.
 */
import type { UserSettings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { selfServiceTeams } from "../../../components/teams/settingsView.ts";
import { needsTeamKey } from "../../../components/users/teamKey.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  readAppliedValue,
  toAppliedSettings,
} from "../appliedSettings.ts";

/** A user as Kafka has it before a deployment. */
export interface ExistingUser extends UserSettings {
  /** Set if Kafka accepts a generated password that has left Pulumi's state, so that the user would get a new one. */
  readonly hasForgottenPassword?: boolean;
}

const USER_PATH = /^users\.items[.[]/;

function readUsers(values: AppliedSettingsByPath): Readonly<Record<string, UserSettings>> {
  // A rule reports unreadable settings, and the stack may override it.
  const entries = Object.entries(values).filter(
    ([path]) => USER_PATH.test(path) && readAppliedValue(values, path) !== null,
  );
  return entries.length === 0 ? {} : toAppliedSettings(Object.fromEntries(entries)).users.items;
}

/** Returns one entry for each user that any of `earlier` declares and `next` omits. The last declaration wins. */
export function findOmittedUsers(
  earlier: readonly AppliedSettingsByPath[],
  next: AppliedSettingsByPath,
): AppliedSettingsByPath {
  const declared = readUsers(next);
  return Object.fromEntries(
    earlier
      .flatMap((values) => Object.entries(readUsers(values)))
      .filter(([name]) => !Object.hasOwn(declared, name))
      .map(([name, user]) => [formatSettingPath(["users", "items", name]), JSON.stringify(user)]),
  );
}

/** Only declared certificates and tokens may have ACLs, so an omitted user keeps nothing but its password. */
function toExistingUser(user: UserSettings, hasTeamKey: boolean): ExistingUser {
  const { certificate: _certificate, certificateSubjects: _subjects, ...others } = user;
  const isDerived = user.team !== undefined && hasTeamKey;
  return {
    ...others,
    serviceAccounts: [],
    subjects: [],
    state: user.password === false ? "absent" : user.state,
    hasForgottenPassword: user.passwordFrom === undefined && !isDerived,
  };
}

/**
 * Adds the omitted users to earlier settings.
 * @param applied the last applied settings. Their users still have their passwords, even if an unfinished deployment omits them.
 */
export function withOmittedUsers(
  settings: AppliedSettings,
  leftOut: AppliedSettingsByPath,
  applied: AppliedSettingsByPath,
): AppliedSettings {
  const omitted = Object.entries(readUsers(leftOut));
  if (omitted.length === 0) return settings;
  const [{ items }, lastAppliedUsers] = [settings.users, readUsers(applied)];
  const hasTeamKey = needsTeamKey(items, selfServiceTeams(settings).length > 0);
  const existing = omitted
    .filter(([name]) => !Object.hasOwn(lastAppliedUsers, name))
    .map(([name, user]) => [name, toExistingUser(user, hasTeamKey)] as const);
  return { ...settings, users: { ...settings.users, items: { ...Object.fromEntries(existing), ...items } } };
}
