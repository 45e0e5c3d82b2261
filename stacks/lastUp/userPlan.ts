/** What a change does to users, for whoever reads a preview: who can connect afterwards, and who can't. */
import type { Settings } from "../../components/settings.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { usersOf } from "./rules/rule.ts";

const LOCKED = "its reads, writes and logins end; its ACLs, quotas and Secret stay";

/** A line a user that comes, goes, is locked or unlocked. */
export function userLines(previous: AppliedSettings, { users }: Settings): string[] {
  const before = usersOf(previous);
  return Object.entries(users.items).flatMap(([name, { state }]) => {
    const was = before[name]?.state ?? "absent";
    if (was === state) return [];
    if (state === "locked") return [`${name}: locked: ${LOCKED}`];
    if (state === "absent") return [`${name}: removed, with its password, ACLs and quotas`];
    return [was === "locked" ? `${name}: unlocked, with the ACLs and quotas that it has here` : `${name}: new`];
  });
}
