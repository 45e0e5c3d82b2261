/**
 * Derives the passwords of team users from one platform key, so that a lost Secret can be recreated with the same
 * passwords.
 */
import { createHmac } from "node:crypto";

/**
 * Returns the name of the Secret that holds the key.
 * @param prefix the name of the brokers' StatefulSet
 */
export const teamKeySecretName = (prefix: string): string => `${prefix}-team-key`;
export const TEAM_KEY_FILE = "key";

/** The key is generated only while something derives passwords from it, so it is lost with the last such team. */
export const needsTeamKey = (
  users: Readonly<Record<string, { readonly team?: string | undefined }>>,
  hasSelfServiceTeams: boolean,
): boolean => hasSelfServiceTeams || Object.values(users).some(({ team }) => team !== undefined);

/**
 * Derives the password of a login and generation from the key.
 * @param login the login name, such as `shop.checkout`
 */
export const deriveTeamPassword = (key: string, login: string, generation: number): string =>
  createHmac("sha256", key).update(`${login}\n${generation}`).digest("hex");
