/** Lets the source's certificate users log in with certificates, if the stack has a listener for them. */
import type { SettingsInput } from "../../components/schema.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { PLATFORM_CLIENT_CA } from "../../kafka/access/certificatePrincipals.ts";
import type { SourceUser } from "./source.ts";

/**
 * Returns the settings with a certificate instead of a password for each such user, and reports what changes for them.
 * @param settings the settings after the rules have accepted or refused each listener. All imported listeners that
 * take certificates have the same CA.
 */
export function withCertificateLogins(settings: JsonObject, source: readonly SourceUser[], changes: string[]) {
  const { listeners, users: { items = {} } = {} }: SettingsInput = settings;
  const users = source.flatMap(({ name, certificate }) =>
    certificate !== undefined && Object.hasOwn(items, name) ? [{ name, ...certificate }] : [],
  );
  if (users.length === 0) return settings;
  const ca = Object.values(listeners?.additional ?? {}).find((listener) => listener?.clientCa)?.clientCa ?? undefined;
  changes.push(...describeChanges(users, ca));
  if (ca === undefined) return settings;
  const converted = users.map(({ name, subject }): [string, JsonObject] => {
    const login = ca === PLATFORM_CLIENT_CA ? { certificate: true } : { certificateSubjects: { [ca]: [subject] } };
    return [name, { ...login, password: false, ...items[name] }];
  });
  return { ...settings, users: { items: { ...items, ...Object.fromEntries(converted) } } };
}

function describeChanges(users: readonly { name: string; isExternal: boolean }[], ca: string | undefined): string[] {
  const names = users.map(({ name }) => name).join(", ");
  if (ca === undefined)
    return [`${names} log in with a password instead of a certificate, because no imported listener has clientCa`];
  if (ca === PLATFORM_CLIENT_CA)
    return [
      `${names} get new certificates from the stack's own CA, and the old ones are not accepted; their applications must use the Secret kafka-client-<user>-tls, which has PEM files and client.properties but no PKCS #12 store, and must restart after each renewal`,
    ];
  const issued = users.filter(({ isExternal }) => !isExternal).map(({ name }) => name);
  return [
    `${names} keep their certificates, but their applications must trust the CA of the stack's brokers`,
    ...(issued.length > 0
      ? [
          `the stack does not renew the certificates of ${issued.join(", ")}; before you remove the old cluster, add a listener with clientCa: ${PLATFORM_CLIENT_CA}, and give these users certificate: true`,
        ]
      : []),
  ];
}
