/** Maps the ways in which other tools configure passwords, certificates and tokens to the settings for each kind of login. */
import { getAtPath, listLeafValues } from "../../../components/shared/settings/path.ts";
import type { ForeignKeyHint } from "./foreignKeyHint.ts";

export const CLIENT_CA_ADVICE =
  "for client certificates, add a listener such as listeners.additional.apps: { type: internal, port: 9096, clientCa: platform }";
export const PASSWORD_FROM_ADVICE =
  "to keep a password, put it into a Secret, and name that in the user's passwordFrom";
export const MECHANISM_ADVICE = "clients can log in only with SCRAM-SHA-512, tokens or certificates";
const OWN_CERTIFICATE_ADVICE =
  "for a certificate in your own Secret, use certificate.secret of externalAccess or of a listener in listeners.additional";
const TOKEN_ADVICE = "for OAuth, use security.tokens";
const USE_PASSWORD_FROM =
  "use passwordFrom instead, with the name of a Secret that has the password under the username";

/** Each pattern matches `path=value` for one of the values in a foreign mapping. */
const ADVICE_BY_ENTRY: readonly (readonly [entry: RegExp, advice: string])[] = [
  [/=mtls$|client.?auth\w*=(?:required?|requested|true)$|authentication\.type=tls$/i, CLIENT_CA_ADVICE],
  [/(?:client|user)s?\.?passwords?\b[^=]*=.|^sasl\.existingSecret=./i, PASSWORD_FROM_ADVICE],
  [/(?:tls|ssl)\.(?:existingSecrets?|secretName)\b[^=]*=./i, OWN_CERTIFICATE_ADVICE],
  [/=(?:.*,)?oauth(?:bearer)?\b/i, TOKEN_ADVICE],
  [
    /(?:mechanisms?|mode|type)=(?:.*,)?(?:(?:sasl.)?plain|gssapi|kerberos|ldap|scram-sha-256)(?:,|$)/i,
    MECHANISM_ADVICE,
  ],
];

/** Returns the advice for the parts of a foreign setting that no security mode covers. */
export function listLoginAdvice(key: string, value: unknown): string[] {
  // As a mapping, a list contributes its items too.
  const asMappings: unknown = JSON.parse(JSON.stringify({ [key]: value }), (_name, item: unknown) =>
    Array.isArray(item) ? Object.fromEntries(item.entries()) : item,
  );
  const entries = listLeafValues(asMappings).map(([path, leaf]) => `${path.join(".")}=${String(leaf)}`);
  return ADVICE_BY_ENTRY.filter(([pattern]) => entries.some((entry) => pattern.test(entry))).map(
    ([, advice]) => advice,
  );
}

export const withLoginAdvice = (remedy: string, key: string, value: unknown): string =>
  [remedy, ...listLoginAdvice(key, value)].join("; ");

export const LOGIN_HINTS: readonly ForeignKeyHint[] = [
  {
    at: /^users\.items/,
    key: /^(?:existingSecret|secret(?:Name|Ref)?|password(?:Secret(?:Name|Ref)?|File)|existingPasswordSecret|valueFrom)$/,
    remedy: USE_PASSWORD_FROM,
  },
  {
    at: /^users\.items/,
    key: /^(?:m?tls|clientCert(?:ificate)?|cert)$/i,
    remedy: `use certificate: true instead; ${CLIENT_CA_ADVICE}`,
  },
  { at: /^users\.items/, key: /^(?:dn|cn|commonName|principal)$/i, remedy: "use certificateSubjects instead" },
  {
    at: /^users\.items/,
    key: /^authentication$/,
    remedy: ({ value }) =>
      getAtPath(value, ["password"]) === undefined
        ? "remove it, because each user gets a password; for other logins, use certificate, serviceAccounts or subjects"
        : USE_PASSWORD_FROM,
  },
  { at: /^security$/, key: /^(?:oauth2?|oauthbearer|oidc)$/i, remedy: "use security.tokens instead" },
  {
    at: /^security$/,
    key: /^(?:users?|passwords?)$/,
    remedy: `declare the users in users.items; ${PASSWORD_FROM_ADVICE}`,
  },
  {
    at: /^(?:certificates|listeners\.client)$/,
    key: /^(?:secret(?:Name)?|existingSecret|certificate)$/,
    remedy: `remove it, because the nodes' certificates come from certificates.issuer; ${OWN_CERTIFICATE_ADVICE}`,
  },
  {
    at: /^certificates$/,
    key: /^(?:ca|clientCa|trustedCas?)$/,
    remedy:
      "use certificates.issuer for the nodes' certificates, and certificates.clients.companyCas for those of clients",
  },
];
