/**
 * Finds the users that switch to a new password or certificate in one step. Their applications get the new credential
 * only from a successful deployment, so the old credential must keep working until then.
 */
import { platformCertificateUser } from "../../../kafka/access/certificatePrincipals.ts";
import { passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { AccessAction } from "./plan.ts";

/** Returns the old and the new logins of these users. */
export function findSwitchingLogins(actions: readonly AccessAction[], users: readonly UserSpec[]): Set<string> {
  const passwordChanges = new Map(
    actions.flatMap((action) => (action.kind === "credential" ? [[action.login, action.change]] : [])),
  );
  const certificatesByUser = new Map<string, string[]>();
  for (const { kind, login } of actions) {
    const user = platformCertificateUser(login);
    if (kind !== "rights" || user === undefined) continue;
    certificatesByUser.set(user, [...(certificatesByUser.get(user) ?? []), login]);
  }
  const isMixed = (values: readonly boolean[]): boolean => values.includes(true) && values.includes(false);
  return new Set(
    users
      .filter(({ state }) => state === "present")
      .flatMap(({ name, accounts = [] }) => {
        const [passwords, certificates] = [passwordRotationUsernames(name), certificatesByUser.get(name) ?? []];
        const areLocked = passwords
          .flatMap((login) => passwordChanges.get(login) ?? [])
          .map((change) => change === "lock");
        return [
          ...(isMixed(areLocked) ? passwords : []),
          ...(isMixed(certificates.map((login) => accounts.includes(login))) ? certificates : []),
        ];
      }),
  );
}
