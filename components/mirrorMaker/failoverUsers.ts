/** The list of users whose passwords the `dr` commands compare with those of the source cluster. It contains no secrets. */
import { usernameForGeneration, validPasswordGenerations } from "../../kafka/access/logins.ts";
import type { UserSettings } from "../../kafka/access/userSettings.ts";
import { MIRROR_MAKER_NAME } from "./connectors.ts";

export interface FailoverUser {
  readonly name: string;
  /** The usernames that can log in with a password. */
  readonly logins: readonly string[];
  /** Set for a team's user, whose password is derived from a key of the stack and cannot be copied. */
  readonly ofTeam?: true;
  /** Set if the user has `passwordFrom`. Each stack generates its own password for any other user. */
  readonly isCopied?: true;
}

export const FAILOVER_USERS_CONFIG_MAP = `${MIRROR_MAKER_NAME}-users`;
export const FAILOVER_USERS_FILE = "users.json";
/** The key in the ConfigMap whose value is the name of the Secret with the passwords. */
export const FAILOVER_SECRET_NAME_FILE = "secret-name";
export const FAILOVER_PASSWORDS_DIR = "/etc/kafka-platform/passwords";

export const listComparedLogins = (users: readonly FailoverUser[]): string[] =>
  users.flatMap(({ logins, isCopied }) => (isCopied ? logins : []));

export const listFailoverUsers = (users: Readonly<Record<string, UserSettings>>): FailoverUser[] =>
  Object.entries(users)
    .filter(([, { state }]) => state !== "absent")
    .map(([name, { state, password, credential, team, passwordFrom }]) => {
      const generations = state === "present" && password !== false ? validPasswordGenerations(credential) : [];
      const logins = generations.map((generation) => usernameForGeneration(name, generation));
      return {
        name,
        logins,
        ...(team !== undefined && { ofTeam: true }),
        ...(passwordFrom !== undefined && { isCopied: true }),
      };
    });
