/**
 * Rules that check the OpenID Connect settings against the issuer's conventions, because a URL or name that differs by
 * one character makes every token invalid.
 */

import { createNameIndex } from "../../../kafka/values/nameIndex.ts";
import { ALWAYS_WARNING, listNonAbsentUsers, type SettingsRule, userSettingPath } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

/** These issuers have no trailing slash in `iss`: Keycloak realms, Okta servers and Entra's version 2 tokens. */
const UNEXPECTED_TRAILING_SLASH = /\/realms\/[^/]+\/$|\/oauth2\/[^/]+\/$|\/v2\.0\/$/;
/** These issuers have a trailing slash in `iss`: Auth0 and Entra's version 1 tokens. */
const MISSING_TRAILING_SLASH = /^https:\/\/(?:[\w.-]+\.auth0\.com|sts\.windows\.net\/[^/]+)$/;

function issuerUrlFindings(path: string, issuer: string): RuleFinding[] {
  const [corrected, expected] = UNEXPECTED_TRAILING_SLASH.test(issuer)
    ? [issuer.slice(0, -1), "no trailing slash, because this issuer's tokens have none"]
    : [`${issuer}/`, "a trailing slash, because this issuer's tokens have one"];
  return UNEXPECTED_TRAILING_SLASH.test(issuer) || MISSING_TRAILING_SLASH.test(issuer)
    ? [{ path, found: issuer, expected, remedy: `set ${path}=${corrected}` }]
    : [];
}

const DISCOVERY_PATH = ".well-known/openid-configuration";
/** Matches the endpoints of an issuer that do not serve its keys. */
const NON_JWKS_ENDPOINT = /\/(?:\.well-known\/.*configuration|token|authorize|auth|userinfo|introspect)\/?$/;

function jwksUrlFindings(issuer: string, keys: string): RuleFinding[] {
  const base = issuer.replace(/\/$/, "");
  if (!NON_JWKS_ENDPOINT.test(keys) && keys.replace(/\/$/, "") !== base) return [];
  const path = "security.tokens.external.keys";
  const remedy = /\/realms\/[^/]+$/.test(base)
    ? `set ${path}=${base}/protocol/openid-connect/certs`
    : `set ${path} to the jwks_uri that ${base}/${DISCOVERY_PATH} lists`;
  return [{ path, found: keys, expected: "the address of the issuer's keys, its jwks_uri", remedy }];
}

/** The audiences that an issuer adds to every token, regardless of the intended service. */
const GENERIC_AUDIENCES = ["account"];

function externalIssuerFindings({ security: { tokens } }: Settings): RuleFinding[] {
  if (!tokens?.external) return [];
  const { issuer, keys, audience, claim = "" } = tokens.external;
  const at = "security.tokens.external";
  return [
    ...issuerUrlFindings(`${at}.issuer`, issuer),
    ...jwksUrlFindings(issuer, keys),
    ...(GENERIC_AUDIENCES.includes(audience)
      ? [
          {
            path: `${at}.audience`,
            found: `${audience}, which every Keycloak token contains`,
            expected: "an audience that only Kafka uses",
            remedy: `set ${at}.audience=kafka, and give the clients an audience mapper for it`,
          },
        ]
      : []),
    ...(claim.includes(".")
      ? [
          {
            path: `${at}.claim`,
            found: claim,
            expected: "a top-level claim, because Kafka does not read nested claims",
            remedy: `set ${at}.claim=azp, or remove it to use sub`,
          },
        ]
      : []),
  ];
}

export const OIDC_ISSUER_RULES: readonly SettingsRule[] = [
  {
    id: "issuer-misnamed",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The issuer URL, keys, audience and claim should match those of your OpenID Connect provider. Otherwise the brokers or the web UI reject every token.",
    check: (settings) => [
      ...externalIssuerFindings(settings),
      ...(settings.ui.enabled && settings.ui.oidc ? issuerUrlFindings("ui.oidc.issuer", settings.ui.oidc.issuer) : []),
    ],
  },
  {
    id: "subject-with-prefix",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Subjects should be written as they appear in the token. The prefixes `User:` and `oidc:` are added automatically.",
    check: (settings) =>
      listNonAbsentUsers(settings).flatMap(({ name, user: { subjects = [] } }) =>
        subjects.flatMap((subject) => {
          const bare = subject.replace(/^(?:User:|oidc:)+/i, "");
          const path = userSettingPath(name, "subjects");
          const expected = "the name without a prefix, as it appears in the token";
          return bare === subject ? [] : [{ path, found: subject, expected, remedy: `write ${bare}` }];
        }),
      ),
  },
  {
    id: "account-outside-clients",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A user's ServiceAccounts should be in client namespaces. Any other namespace may be a typo, which would leave the pods without ACLs.",
    check: (settings) => {
      const known = createNameIndex(Object.keys(settings.clients.namespaces));
      return listNonAbsentUsers(settings).flatMap(({ name, user: { serviceAccounts = [] } }) =>
        serviceAccounts.flatMap((account) => {
          const [namespace = "", accountName = ""] = account.split("/");
          if (known.has(namespace) || namespace === settings.namespace.name) return [];
          const similar = known.findClosest(namespace);
          return [
            {
              path: userSettingPath(name, "serviceAccounts"),
              found: account,
              expected: "a ServiceAccount in a namespace that is declared in clients.namespaces",
              remedy:
                similar === undefined
                  ? `declare clients.namespaces.${namespace}`
                  : `did you mean ${similar}/${accountName}? Otherwise, declare clients.namespaces.${namespace}`,
            },
          ];
        }),
      );
    },
  },
];
