/** Runs the reconcile Job's planner for users against Kafka, to see which planned revocations are still to be done. */
import { readActualAccess } from "../../../components/users/job/observe.ts";
import { type AccessAction, planAccessChanges } from "../../../components/users/job/plan.ts";
import { certificatePrincipals } from "../../../kafka/access/certificatePrincipals.ts";
import { ANONYMOUS_MARKER_ACL } from "../../../kafka/access/denials.ts";
import {
  passwordRotationUsernames,
  usernameForGeneration,
  validPasswordGenerations,
} from "../../../kafka/access/logins.ts";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { UserSettings } from "../../../kafka/access/userSettings.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { tokenPrincipals } from "../../../kafka/security/tokens.ts";
import type { Revocation } from "../../../stacks/plan/types.ts";
import type { AppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { appliedUsers } from "../../../stacks/state/rules/rule.ts";
import type { ExistingUser } from "../../../stacks/state/users/omittedUsers.ts";
import type { Mark } from "./types.ts";

const accountsOf = (name: string, user: UserSettings): string[] => [
  ...tokenPrincipals(user),
  ...certificatePrincipals(name, user),
];

/** Maps each login of a user to a text that differs whenever its password differs. */
const passwordsOf = (
  name: string,
  { state, password, passwordFrom = "", credential, hasForgottenPassword = false }: ExistingUser,
): Map<string, string> =>
  new Map(
    (state === "absent" || password === false ? [] : validPasswordGenerations(credential)).map((generation) => [
      usernameForGeneration(name, generation),
      `${generation} ${passwordFrom} ${hasForgottenPassword}`,
    ]),
  );

/** Returns the users as the reconcile Job receives them, apart from the platform's own users. */
function toUserSpecs(settings: AppliedSettings): UserSpec[] {
  const users = Object.entries(appliedUsers(settings)).map(
    ([name, user]): UserSpec => ({
      ...user,
      name,
      logins: [...passwordsOf(name, user).keys()],
      accounts: user.state === "absent" ? [] : accountsOf(name, user),
    }),
  );
  const { anonymous } = settings.users;
  if (anonymous === undefined) return users;
  const [name, acls] = [ANONYMOUS_USER, [...anonymous.acls, ANONYMOUS_MARKER_ACL]];
  return [...users, { name, logins: [], accounts: [name], state: "present", acls, quotas: {} }];
}

function takesAccessAway(action: AccessAction): boolean {
  if (action.kind === "credential") return action.change === "lock";
  return (
    action.kind === "rights" && (action.remove.length > 0 || action.add.some(({ permission }) => permission === "deny"))
  );
}

/**
 * A revocation whose outcome Kafka does not show is left out.
 * @param earlier the applied settings, and those of interrupted deployments
 */
export async function readRevocationMarks(
  cluster: KafkaClusterClient,
  revocations: readonly Revocation[],
  earlier: readonly AppliedSettings[],
  planned: AppliedSettings,
): Promise<Map<Revocation, Mark>> {
  if (revocations.length === 0) return new Map();
  const entriesOf = (name: string, all: readonly AppliedSettings[]): UserSettings[] =>
    all.flatMap((settings) =>
      Object.hasOwn(appliedUsers(settings), name) ? (appliedUsers(settings)[name] ?? []) : [],
    );
  const everyAccountOf = (name: string): string[] =>
    entriesOf(name, [...earlier, planned]).flatMap((user) => accountsOf(name, user));
  const actual = await readActualAccess(cluster, [], () => Promise.resolve(true));
  const owned = revocations.flatMap(({ user }) => everyAccountOf(user));
  const { actions } = planAccessChanges(toUserSpecs(planned), actual, new Set(), owned, true);
  const unrevoked = new Set(actions.filter(takesAccessAway).map(({ login }) => login));
  // Kafka shows neither a password nor its age, so it cannot tell whether a login has received a new password.
  const replacesPassword = (name: string): boolean => {
    const wanted = new Map(
      entriesOf(name, [planned]).flatMap((user) => (user.state === "present" ? [...passwordsOf(name, user)] : [])),
    );
    return entriesOf(name, earlier)
      .flatMap((user) => [...passwordsOf(name, user)])
      .some(([login, password]) => (wanted.get(login) ?? password) !== password);
  };
  return new Map(
    revocations.flatMap((revocation): [Revocation, Mark][] => {
      const { user } = revocation;
      if ([...passwordRotationUsernames(user), ...everyAccountOf(user)].some((login) => unrevoked.has(login)))
        return [[revocation, { outcome: "not done" }]];
      return replacesPassword(user) ? [] : [[revocation, { outcome: "done" }]];
    }),
  );
}
