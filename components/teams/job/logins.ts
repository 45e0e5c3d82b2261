/** The Secret by which applications of a team log in: pure. */
import { loginProperties, passwordLogin } from "../../../kafka/access/loginProperties.ts";
import type { ClusterOptions } from "../../../kafka/client/connection.ts";
import { propertyLine } from "../../../kafka/properties.ts";
import { TLS_FILES, TRUST_STORE, TRUST_STORE_PASSWORD } from "../../../kafka/security/tls.ts";
import { tokenLogin } from "../../../kafka/security/tokens.ts";
import { javaTrustStore } from "../../../kafka/security/trustStore.ts";
import { teamPassword } from "../../users/teamKey.ts";
import type { Login } from "./specs.ts";

/** Keys of single users; whatever else is in the Secret is for all of them. */
const OF_USER = /\.(?:username|password|token\.properties|properties)$/;
const isOfUser = (key: string): boolean => OF_USER.test(key) && key !== TRUST_STORE_PASSWORD;
/** What the Secret has with TLS alone. The password stays: from it the same store is made once TLS is back. */
const OF_TLS: readonly string[] = [TLS_FILES.ca, TRUST_STORE];

export const passwordsOf = (key: string, logins: readonly Login[]): Map<string, string> =>
  new Map(logins.map(({ login, generation }) => [login, teamPassword(key, login, generation)]));

/** The newest login of each user, as text. */
export function loginKeys(
  logins: readonly Login[],
  passwords: ReadonlyMap<string, string>,
  { brokers, security: { protocol, tls } }: ClusterOptions,
): Record<string, string> {
  const addresses = brokers.join(",");
  const ca = tls?.ca;
  const newest = new Map(logins.toReversed().map((login) => [login.user, login]));
  const address = propertyLine(["bootstrap.servers", addresses]);
  const token = `${address}\n${loginProperties({ protocol, ca }, tokenLogin())}`;
  const common = { "bootstrap.servers": addresses, ...(ca === undefined ? {} : { [TLS_FILES.ca]: ca }) };
  const own = [...newest].flatMap(([user, { login: username, byToken }]) => {
    const password = passwords.get(username) ?? "";
    const properties = `${address}\n${loginProperties({ protocol, ca }, passwordLogin(username, password))}`;
    const files = { username, password, properties, ...(byToken ? { "token.properties": token } : {}) };
    return Object.entries(files).map(([key, text]) => [`${user}.${key}`, text] as const);
  });
  return { ...common, ...Object.fromEntries(own) };
}

/**
 * What is to change in the Secret's data, which is in base64.
 * @param untouched users whose keys stay as they are
 */
export function loginChanges(
  found: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>>,
  untouched: ReadonlySet<string>,
): Record<string, string | null> {
  const isFree = (key: string) => !untouched.has(key.replace(OF_USER, ""));
  const isOwn = (key: string) =>
    (isOfUser(key) && isFree(key)) || (OF_TLS.includes(key) && !Object.hasOwn(wanted, TLS_FILES.ca));
  const gone = Object.keys(found).filter((key) => isOwn(key) && !Object.hasOwn(wanted, key));
  const set = Object.entries(wanted)
    .filter(([key]) => isFree(key))
    .map(([key, text]) => [key, Buffer.from(text).toString("base64")] as const)
    .concat(trustStore(found, wanted))
    .filter(([key, text]) => found[key] !== text);
  return { ...Object.fromEntries(gone.map((key) => [key, null])), ...Object.fromEntries(set) };
}

/** A team that had a file keeps the store that the stack made, which has to trust new CAs as well. */
function trustStore(
  found: Readonly<Record<string, string>>,
  wanted: Readonly<Record<string, string>>,
): [key: string, base64: string][] {
  const ca = wanted[TLS_FILES.ca];
  const password = found[TRUST_STORE_PASSWORD];
  // A user may be called truststore.
  if (ca === undefined || password === undefined || Object.hasOwn(wanted, TRUST_STORE_PASSWORD)) return [];
  return [[TRUST_STORE, javaTrustStore(ca, Buffer.from(password, "base64").toString()).toString("base64")]];
}
