/** Builds the contents of the Secret that a team's applications authenticate with. It has no side effects. */
import { renderClientProperties, scramClientProperties } from "../../../kafka/access/loginProperties.ts";
import type { KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { formatPropertyLine } from "../../../kafka/properties.ts";
import { TLS_FILES, TRUST_STORE_KEY, TRUST_STORE_PASSWORD_KEY } from "../../../kafka/security/tls.ts";
import { oauthBearerClientProperties } from "../../../kafka/security/tokens.ts";
import { buildJavaTrustStore } from "../../../kafka/security/trustStore.ts";
import { deriveTeamPassword } from "../../users/teamKey.ts";
import type { TeamUserLogin } from "./specs.ts";

/** Matches the keys that belong to a single user. All other keys in the Secret are shared by the team's users. */
const USER_KEY_SUFFIX = /\.(?:username|password|token\.properties|properties)$/;
const isUserKey = (key: string): boolean => USER_KEY_SUFFIX.test(key) && key !== TRUST_STORE_PASSWORD_KEY;
/**
 * The keys that exist only with TLS. The trust store password is kept, so that the same store can be rebuilt if TLS is
 * enabled again.
 */
const TLS_ONLY_KEYS: readonly string[] = [TLS_FILES.ca, TRUST_STORE_KEY];

export const deriveTeamPasswords = (key: string, logins: readonly TeamUserLogin[]): Map<string, string> =>
  new Map(logins.map(({ login, generation }) => [login, deriveTeamPassword(key, login, generation)]));

/** Returns the Secret's entries in plain text, using the newest login of each user. */
export function teamSecretEntries(
  logins: readonly TeamUserLogin[],
  passwords: ReadonlyMap<string, string>,
  { brokers, security: { protocol, tls } }: KafkaClusterClientOptions,
): Record<string, string> {
  const addresses = brokers.join(",");
  const ca = tls?.ca;
  const newest = new Map(logins.toReversed().map((login) => [login.user, login]));
  const address = formatPropertyLine(["bootstrap.servers", addresses]);
  const token = `${address}\n${renderClientProperties({ protocol, ca }, oauthBearerClientProperties())}`;
  const common = { "bootstrap.servers": addresses, ...(ca === undefined ? {} : { [TLS_FILES.ca]: ca }) };
  const userEntries = [...newest].flatMap(([user, { login: username, byToken }]) => {
    const password = passwords.get(username) ?? "";
    const properties = `${address}\n${renderClientProperties({ protocol, ca }, scramClientProperties(username, password))}`;
    const files = { username, password, properties, ...(byToken ? { "token.properties": token } : {}) };
    return Object.entries(files).map(([key, text]) => [`${user}.${key}`, text] as const);
  });
  return { ...common, ...Object.fromEntries(userEntries) };
}

/**
 * Returns the patch for the Secret's base64-encoded data.
 * @param untouched the users whose keys must stay unchanged
 */
export function teamSecretPatch(
  found: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>>,
  untouched: ReadonlySet<string>,
): Record<string, string | null> {
  const mayChange = (key: string) => !untouched.has(key.replace(USER_KEY_SUFFIX, ""));
  const isManaged = (key: string) =>
    (isUserKey(key) && mayChange(key)) || (TLS_ONLY_KEYS.includes(key) && !Object.hasOwn(wanted, TLS_FILES.ca));
  const gone = Object.keys(found).filter((key) => isManaged(key) && !Object.hasOwn(wanted, key));
  const set = Object.entries(wanted)
    .filter(([key]) => mayChange(key))
    .map(([key, text]) => [key, Buffer.from(text).toString("base64")] as const)
    .concat(trustStoreEntries(found, wanted))
    .filter(([key, text]) => found[key] !== text);
  return { ...Object.fromEntries(gone.map((key) => [key, null])), ...Object.fromEntries(set) };
}

/** Rebuilds the trust store that a team kept from its time with a file, because the store must also trust new CAs. */
function trustStoreEntries(
  found: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>>,
): [key: string, base64: string][] {
  const ca = wanted[TLS_FILES.ca];
  const password = found[TRUST_STORE_PASSWORD_KEY];
  // A user named `truststore` would own the password key.
  if (ca === undefined || password === undefined || Object.hasOwn(wanted, TRUST_STORE_PASSWORD_KEY)) return [];
  return [[TRUST_STORE_KEY, buildJavaTrustStore(ca, Buffer.from(password, "base64").toString()).toString("base64")]];
}
