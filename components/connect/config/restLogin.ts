/** Describes the login for a worker group's REST API: who needs it, its Secret, and where pods find it. */

/** The part of the `connect` or `mirrorMaker` section that decides whether the REST API requires a login. */
export interface RestAuthenticationSettings {
  readonly enabled: boolean;
  readonly authentication?: boolean | undefined;
}

export const requiresRestLogin = (section: RestAuthenticationSettings | undefined): boolean =>
  section?.enabled === true && section.authentication === true;

/** Returns the sections whose workers require a login. */
export const sectionsWithRestLogin = (
  stack: Partial<Record<"connect" | "mirrorMaker", RestAuthenticationSettings>>,
): ("connect" | "mirrorMaker")[] =>
  (["connect", "mirrorMaker"] as const).filter((section) => requiresRestLogin(stack[section]));

/** The keys of the login that clients use. */
export const REST_LOGIN_KEYS = { username: "username", password: "password" } as const;
/** Starts the keys of the second login that the workers accept during a rotation. */
export const ALTERNATE_LOGIN_PREFIX = "alternate-";

/** @param workers the name of the workers */
export const restLoginSecretName = (workers: string): string => `${workers}-rest-login`;

/** Returns the folder in which pods mount the Secret. It is outside the folder that connectors' configs can refer to. */
export const restLoginFolder = (workers: string): string => `/run/secrets/kafka-platform/rest/${workers}`;

/** Returns the Secrets that a client of the workers mounts, by mount path. */
export const restLoginMounts = (workers: string, isRequired: boolean): Record<string, string> =>
  isRequired ? { [restLoginFolder(workers)]: restLoginSecretName(workers) } : {};
