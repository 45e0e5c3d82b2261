/**
 * Defines the usernames that a user authenticates with. Kafka stores one password per name and mechanism, so rotating a
 * password while clients run needs a second name for a while. The two names alternate, and ACLs and quotas apply to
 * both. This is known as alternating users. Changing the password of a single name would lock out clients that
 * reconnect too early or too late.
 */

/** A user's `credential` settings. */
export interface CredentialSettings {
  /** Numbers the user's passwords, starting at 1. The next number creates a new password under the other username. */
  readonly generation: number;
  /** Whether the password of the previous generation is still valid. */
  readonly keepPrevious: boolean;
}

const ALTERNATE_SUFFIX = ".2";

/** Returns the two usernames that a user alternates between. */
export const passwordRotationUsernames = (user: string): readonly [string, string] => [
  user,
  `${user}${ALTERNATE_SUFFIX}`,
];

/** Users that only exist alongside another user and are deleted with it. */
const DEPENDENT_USERS: Readonly<Record<string, readonly string[]>> = {
  "kafka-platform-archive": ["kafka-platform-drill"],
};

/** Returns all usernames that are deleted when a user is deleted. */
export const usernamesDeletedWithUser = (user: string): string[] =>
  [user, ...(DEPENDENT_USERS[user] ?? [])].flatMap(passwordRotationUsernames);

/** Returns the username for a password generation. Odd generations use the user's plain name. */
export function usernameForGeneration(user: string, generation: number): string {
  const [primary, alternate] = passwordRotationUsernames(user);
  return generation % 2 === 1 ? primary : alternate;
}

/** Returns the generations whose passwords are currently valid, newest first. */
export function validPasswordGenerations({ generation, keepPrevious }: CredentialSettings): number[] {
  return keepPrevious && generation > 1 ? [generation, generation - 1] : [generation];
}

/** Returns the user that a username belongs to. */
export const baseUsername = (login: string): string =>
  login.endsWith(ALTERNATE_SUFFIX) ? login.slice(0, -ALTERNATE_SUFFIX.length) : login;
