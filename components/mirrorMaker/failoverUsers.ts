/** The list of users whose passwords the `dr` commands compare with those of the source cluster. It contains no secrets. */
import { usernameForGeneration, validPasswordGenerations } from "../../kafka/access/logins.ts";
import type { UserSettings } from "../../kafka/access/userSettings.ts";

export interface FailoverUser {
  readonly name: string;
  /** The usernames that can log in with a password. */
  readonly logins: readonly string[];
  /** Set for a team's user, whose password is derived from a key of the stack and cannot be copied. */
  readonly ofTeam?: true;
}

export const FAILOVER_USERS_FILE = "users.json";

export const listFailoverUsers = (users: Readonly<Record<string, UserSettings>>): FailoverUser[] =>
  Object.entries(users)
    .filter(([, { state }]) => state !== "absent")
    .map(([name, { state, password, credential, team }]) => {
      const generations = state === "present" && password !== false ? validPasswordGenerations(credential) : [];
      const logins = generations.map((generation) => usernameForGeneration(name, generation));
      return { name, logins, ...(team !== undefined && { ofTeam: true }) };
    });
