/** Reports the ACLs that apply to anonymous clients although the stack file does not grant them. */
import { commandLine } from "../values/commandLine.ts";
import { summarizeList } from "../values/messageText.ts";

const MAX_ACLS_SHOWN = 5;

/** @param user the anonymous user, or the name that matches every user */
export function describeUndeclaredAnonymousAcls(user: string, acls: readonly string[]): string {
  const list = commandLine(`exec <stack> -- kafka-acls.sh --list --principal 'User:${user}'`);
  return (
    `clients that do not log in get more than the roles in users.anonymous, because User:${user} has ALLOW ACLs ` +
    `(${summarizeList(acls, MAX_ACLS_SHOWN)}). Give roles to the users that need this access, list the ACLs with ` +
    `\`${list}\`, and delete them with --remove`
  );
}
