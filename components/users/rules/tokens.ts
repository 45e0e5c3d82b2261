/**
 * Rules for token authentication. The brokers must be able to verify tokens, and no client may authenticate as someone
 * else.
 */

import { findSaslEndpoint } from "../../../kafka/clientEndpoints.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  findDuplicateGroups,
  listNonAbsentUsers,
  type NamedUser,
  type SettingsRule,
  userSettingPath,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

const usesTokens = ({ security: { tokens } }: Settings): boolean =>
  tokens?.client !== undefined || tokens?.external !== undefined;

/** The user settings that list token clients, each with the `security.tokens` issuer that it requires. */
const TOKEN_CLIENT_KINDS = [
  { key: "serviceAccounts", of: "client", set: "{ client: { issuer: kubernetes } }" },
  { key: "subjects", of: "external", set: "{ external: { issuer: …, keys: …, audience: … } }" },
] as const;
type TokenClientKind = (typeof TOKEN_CLIENT_KINDS)[number];

interface Account {
  readonly name: string;
  readonly account: string;
}
const tokenAccounts = (settings: Settings, { key }: Pick<TokenClientKind, "key"> = TOKEN_CLIENT_KINDS[0]): Account[] =>
  listNonAbsentUsers(settings).flatMap(({ name, user }) => (user[key] ?? []).map((account) => ({ name, account })));

/**
 * The audiences that API servers and cloud providers accept as their own. URLs are not listed, because the schema
 * already rejects them.
 */
const RESERVED_AUDIENCES =
  /^(?:api|vault|kubernetes(?:\.default.*)?|.*\.(?:amazonaws|googleapis|azure|windows)\.(?:com|net))$/;

const missingLoginFindings = ({ name, user }: NamedUser): RuleFinding[] =>
  user.password === false && TOKEN_CLIENT_KINDS.every(({ key }) => (user[key] ?? []).length === 0)
    ? [
        {
          path: userSettingPath(name, "password"),
          found: "false, without serviceAccounts or subjects",
          expected: "some way to authenticate",
          remedy: `state ${userSettingPath(name, "serviceAccounts")}, or leave password out`,
        },
      ]
    : [];

export const TOKEN_AUTH_RULES: readonly SettingsRule[] = [
  {
    id: "tokens-release",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Authentication by tokens needs Kafka 4.1 or newer: older brokers never notice that an issuer's keys change.",
    check: (settings) =>
      usesTokens(settings) && ["3.9", "4.0"].includes(findKafkaVersionInfo(settings.kafka.version)?.line ?? "")
        ? [
            {
              path: "security.tokens",
              found: `set, with Kafka ${settings.kafka.version}`,
              expected: "Kafka 4.1 or newer",
              remedy: "upgrade first, or leave it out",
            },
          ]
        : [],
  },
  {
    id: "tokens-without-authentication",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Tokens need a security mode with authentication: in plaintext brokers ask for none.",
    check: (settings) =>
      usesTokens(settings) && findSaslEndpoint(settings) === undefined
        ? [
            {
              path: "security.tokens",
              found: "set, with security.mode plaintext",
              expected: "security.mode scram-tls, or its listeners in security.alongside",
              remedy: "change the mode first, by `npm run deploy -- next <stack> security`",
            },
          ]
        : [],
  },
  {
    id: "tokens-unencrypted",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "Tokens are sent over TLS: whoever sees one can authenticate with it until it expires.",
    check: (settings) =>
      usesTokens(settings) && findSaslEndpoint(settings)?.protocol === "SASL_PLAINTEXT"
        ? [
            {
              path: "security.tokens",
              found: "set, with listeners that don't encrypt",
              expected: "security.mode scram-tls",
              remedy:
                "change the mode first; where a service mesh encrypts all of it, allow this rule with that reason",
            },
          ]
        : [],
  },
  {
    id: "external-tokens-without-access",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Tokens of an external issuer need externalAccess: only its listener accepts them.",
    check: ({ security: { tokens }, externalAccess }) =>
      tokens?.external && !externalAccess.enabled
        ? [
            {
              path: "security.tokens.external",
              found: "set, without externalAccess",
              expected: "a listener for clients outside the cluster",
              remedy: "set externalAccess.enabled=true, or leave it out: pods have tokens of Kubernetes",
            },
          ]
        : [],
  },
  {
    id: "token-audience-elsewhere",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "No other service accepts the audience of Kafka's tokens: brokers could use them there.",
    check: ({ security: { tokens } }) =>
      RESERVED_AUDIENCES.test(tokens?.client?.audience ?? "")
        ? [
            {
              path: "security.tokens.client.audience",
              found: tokens?.client?.audience ?? "",
              expected: "a name that is this cluster's alone",
              remedy: "leave it out",
            },
          ]
        : [],
  },
  {
    id: "accounts-without-tokens",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Users have ServiceAccounts, or clients of another issuer, only where brokers accept their tokens.",
    check: (settings) =>
      TOKEN_CLIENT_KINDS.flatMap(({ key, of, set }) => {
        const [first] = tokenAccounts(settings, { key });
        return settings.security.tokens?.[of] || !first
          ? []
          : [
              {
                path: userSettingPath(first.name, key),
                found: `${first.account}, without security.tokens.${of}`,
                expected: "brokers that accept its tokens",
                remedy: `set security.tokens=${set}, or leave ${key} out`,
              },
            ];
      }),
  },
  {
    id: "service-account-twice",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A ServiceAccount, or client of another issuer, belongs to one user: brokers see its name and not the user's.",
    check: (settings) =>
      TOKEN_CLIENT_KINDS.flatMap(({ key }) =>
        findDuplicateGroups(tokenAccounts(settings, { key }), ({ account }) => account).map((group) => ({
          path: userSettingPath(group[1]?.name ?? "", key),
          found: `${group[0]?.account ?? ""}, also of ${group[0]?.name ?? ""}`,
          expected: "an account of one user",
          remedy: "give one user the roles of both, or each application an account of its own",
        })),
      ),
  },
  {
    id: "service-account-default",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A user's ServiceAccount is its application's own: pods that state none have the account default.",
    check: (settings) =>
      tokenAccounts(settings)
        .filter(({ account }) => account.endsWith("/default"))
        .map(({ name, account }) => ({
          path: userSettingPath(name, "serviceAccounts"),
          found: `${account}, which every pod of the namespace has that states no other`,
          expected: "an account of its application",
          remedy: "create one, and set it as the pod's serviceAccountName",
        })),
  },
  {
    id: "user-without-login",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A user without a password has a ServiceAccount, or is a client of another issuer.",
    check: (settings) => listNonAbsentUsers(settings).flatMap(missingLoginFindings),
  },
];
