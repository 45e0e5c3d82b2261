/**
 * Makes a DENY ACL that was added by hand follow its user. A new password or certificate has another principal, to which
 * the ACL would not apply.
 *
 * A principal inherits only at the moment when it gets access, and only from the user's principals that have access.
 * So a DENY that an operator has deleted does not come back from a principal that is no longer in use.
 */
import type { Acl } from "../../../kafka/access/acl.ts";
import { platformCertificateUser } from "../../../kafka/access/certificatePrincipals.ts";
import { findManualDenyAcls } from "../../../kafka/access/denials.ts";
import { passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";

/** The part of the cluster's state that shows who has access, by login. */
interface Access {
  readonly acls: ReadonlyMap<string, readonly Acl[]>;
  readonly credentials: ReadonlyMap<string, "open" | "locked">;
}

/** Returns a function that lists, by principal, the DENY ACLs that a user's new principals must get. */
export function createDenialInheritance({
  acls,
  credentials,
}: Access): (user: UserSpec) => ReadonlyMap<string, readonly Acl[]> {
  // A deployment can replace a generation in one step, so the declaration may no longer list the old certificate.
  const certificates = Map.groupBy(acls.keys(), platformCertificateUser);
  const hasAccess = (login: string): boolean =>
    credentials.get(login) === "open" || (acls.get(login) ?? []).some(({ permission }) => permission === "allow");
  return ({ name, logins, accounts = [] }) => {
    const sources = [...passwordRotationUsernames(name), ...accounts, ...(certificates.get(name) ?? [])].filter(
      hasAccess,
    );
    const denials = sources.flatMap((login) => findManualDenyAcls(acls.get(login) ?? []));
    return new Map([...logins, ...accounts].filter((login) => !hasAccess(login)).map((login) => [login, denials]));
  };
}
