/** Names the Secrets that hold credentials. */

/**
 * Returns the Secret names for the platform's own users: one that the nodes mount, and one for each user of the agent's
 * Jobs.
 * @param prefix the name of the brokers' StatefulSet
 */
export const platformSecretNames = (prefix: string) => ({
  nodes: `${prefix}-nodes`,
  admin: `${prefix}-admin`,
  verify: `${prefix}-verify`,
});

/** Returns the name of the Secret with the passwords of all users, keyed by username. */
export const userPasswordsSecretName = (prefix: string): string => `${prefix}-user-passwords`;

/** Returns the name of the Secret with the credentials for a component's pods. */
export const componentSecretName = (prefix: string, component: string): string => `${prefix}-${component}-login`;

/**
 * Returns the name of a user's Secret, such as `kafka-client-orders`. The username is lower-cased and its underscores
 * become hyphens, as Kubernetes requires.
 * @param prefix the name of the ConfigMap and Secret that every application gets
 */
export const userSecretName = (prefix: string, user: string): string =>
  `${prefix}-${user.toLowerCase().replaceAll("_", "-")}`;

/**
 * Returns the name of the Secret with a team's credentials, such as `kafka-logins`. It exists in each of the team's
 * namespaces.
 * @param prefix the name of the brokers' StatefulSet
 */
export const teamSecretName = (prefix: string): string => `${prefix}-logins`;
