/** OpenID Connect as its issuer has it: an address or a name that differs by a letter refuses every token. */

import { nearest } from "../../../kafka/values/nearest.ts";
import { presentUsers, type Rule, userPath, WARNING } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import type { Finding } from "../../shared/settings/problem.ts";

/** Issuers without a slash at the end of `iss`: Keycloak's realms, Okta's servers, Entra's tokens of version 2. */
const WITHOUT_SLASH = /\/realms\/[^/]+\/$|\/oauth2\/[^/]+\/$|\/v2\.0\/$/;
/** Those with one: Auth0, and Entra's tokens of version 1. */
const WITH_SLASH = /^https:\/\/(?:[\w.-]+\.auth0\.com|sts\.windows\.net\/[^/]+)$/;

function ofIssuer(path: string, issuer: string): Finding[] {
  const [meant, expected] = WITHOUT_SLASH.test(issuer)
    ? [issuer.slice(0, -1), "no slash at its end, as tokens of this issuer have none"]
    : [`${issuer}/`, "a slash at its end, as tokens of this issuer have one"];
  return WITHOUT_SLASH.test(issuer) || WITH_SLASH.test(issuer)
    ? [{ path, found: issuer, expected, remedy: `set ${path}=${meant}` }]
    : [];
}

const DISCOVERY = ".well-known/openid-configuration";
/** What an issuer has beside its keys. */
const NO_KEYS = /\/(?:\.well-known\/.*configuration|token|authorize|auth|userinfo|introspect)\/?$/;

function ofKeys(issuer: string, keys: string): Finding[] {
  const base = issuer.replace(/\/$/, "");
  if (!NO_KEYS.test(keys) && keys.replace(/\/$/, "") !== base) return [];
  const path = "security.tokens.external.keys";
  const remedy = /\/realms\/[^/]+$/.test(base)
    ? `set ${path}=${base}/protocol/openid-connect/certs`
    : `set ${path} to the jwks_uri that ${base}/${DISCOVERY} names`;
  return [{ path, found: keys, expected: "the address of the issuer's keys, its jwks_uri", remedy }];
}

/** Audiences that an issuer puts into every token, whoever it is for. */
const OF_EVERYBODY = ["account"];

function ofExternal({ security: { tokens } }: Settings): Finding[] {
  if (!tokens?.external) return [];
  const { issuer, keys, audience, claim = "" } = tokens.external;
  const at = "security.tokens.external";
  return [
    ...ofIssuer(`${at}.issuer`, issuer),
    ...ofKeys(issuer, keys),
    ...(OF_EVERYBODY.includes(audience)
      ? [
          {
            path: `${at}.audience`,
            found: `${audience}, which every token of Keycloak has`,
            expected: "an audience that is for Kafka alone",
            remedy: `set ${at}.audience=kafka, and give the clients an audience mapper for it`,
          },
        ]
      : []),
    ...(claim.includes(".")
      ? [
          {
            path: `${at}.claim`,
            found: claim,
            expected: "a claim at the top of the token: Kafka looks into none",
            remedy: `set ${at}.claim=azp, or leave it out for sub`,
          },
        ]
      : []),
  ];
}

export const ISSUER_RULES: readonly Rule[] = [
  {
    id: "issuer-misnamed",
    severity: WARNING,
    overridable: true,
    summary:
      "Issuer, keys, audience and claim are as the OpenID Connect issuer has them: else brokers or the web UI refuse every token.",
    check: (settings) => [
      ...ofExternal(settings),
      ...(settings.ui.enabled && settings.ui.oidc ? ofIssuer("ui.oidc.issuer", settings.ui.oidc.issuer) : []),
    ],
  },
  {
    id: "subject-with-prefix",
    severity: WARNING,
    overridable: true,
    summary: "Subjects are written as in the token: the prefixes `User:` and `oidc:` are added automatically.",
    check: (settings) =>
      presentUsers(settings).flatMap(({ name, user: { subjects = [] } }) =>
        subjects.flatMap((subject) => {
          const bare = subject.replace(/^(?:User:|oidc:)+/i, "");
          const path = userPath(name, "subjects");
          const expected = "the name alone, as the token has it";
          return bare === subject ? [] : [{ path, found: subject, expected, remedy: `write ${bare}` }];
        }),
      ),
  },
  {
    id: "account-outside-clients",
    severity: WARNING,
    overridable: true,
    summary: "ServiceAccounts of users are in client namespaces: pods of a misspelt one get no ACLs.",
    check: (settings) => {
      const known = Object.keys(settings.clients.namespaces);
      return presentUsers(settings).flatMap(({ name, user: { serviceAccounts = [] } }) =>
        serviceAccounts.flatMap((account) => {
          const [namespace = "", own = ""] = account.split("/");
          if (known.includes(namespace) || namespace === settings.namespace.name) return [];
          const [similar] = nearest(namespace, known);
          return [
            {
              path: userPath(name, "serviceAccounts"),
              found: account,
              expected: "an account in a namespace of clients.namespaces",
              remedy:
                similar === undefined
                  ? `declare clients.namespaces.${namespace}`
                  : `did you mean ${similar}/${own}? Else declare clients.namespaces.${namespace}`,
            },
          ];
        }),
      );
    },
  },
];
