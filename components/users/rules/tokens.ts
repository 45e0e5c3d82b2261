/**
 * Rules for token authentication. The brokers must be able to verify tokens, and no client may authenticate as someone
 * else.
 */

import { certificatePrincipals } from "../../../kafka/access/certificatePrincipals.ts";
import { findSaslEndpoint } from "../../../kafka/clientEndpoints.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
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
  user.password === false &&
  TOKEN_CLIENT_KINDS.every(({ key }) => (user[key] ?? []).length === 0) &&
  certificatePrincipals(name, user).length === 0
    ? [
        {
          path: userSettingPath(name, "password"),
          found: "false, without serviceAccounts, subjects, certificate or certificateSubjects",
          expected: "at least one way to authenticate",
          remedy: `add ${userSettingPath(name, "serviceAccounts")} or ${userSettingPath(name, "certificate")}; or remove password, which gives the user a password; or set ${userSettingPath(name, "state")}=absent to delete the user`,
        },
      ]
    : [];

export const TOKEN_AUTH_RULES: readonly SettingsRule[] = [
  {
    id: "tokens-release",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use token authentication, you must run Kafka 4.1 or newer, because older brokers do not notice when an issuer's keys change.",
    check: (settings) =>
      usesTokens(settings) && ["3.9", "4.0"].includes(findKafkaVersionInfo(settings.kafka.version)?.line ?? "")
        ? [
            {
              path: "security.tokens",
              found: `set, with Kafka ${settings.kafka.version}`,
              expected: "Kafka 4.1 or newer",
              remedy: "upgrade Kafka first, or remove it",
            },
          ]
        : [],
  },
  {
    id: "tokens-without-authentication",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use tokens, the stack must have a security mode with authentication, because brokers in plaintext mode do not ask for tokens.",
    check: (settings) =>
      usesTokens(settings) && findSaslEndpoint(settings) === undefined
        ? [
            {
              path: "security.tokens",
              found: "set, with security.mode plaintext",
              expected: "security.mode scram-tls, or its listeners in security.alongside",
              remedy: `change the mode first with \`${commandLine("migrate <stack> security")}\``,
            },
          ]
        : [],
  },
  {
    id: "tokens-unencrypted",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "Tokens must be sent over TLS, because anyone who sees a token can authenticate with it until it expires.",
    check: (settings) =>
      usesTokens(settings) && findSaslEndpoint(settings)?.protocol === "SASL_PLAINTEXT"
        ? [
            {
              path: "security.tokens",
              found: "set, with unencrypted listeners",
              expected: "security.mode scram-tls",
              remedy:
                "change the mode first; if a service mesh encrypts all traffic, allow this rule and give that as the reason",
            },
          ]
        : [],
  },
  {
    id: "external-tokens-without-access",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use tokens from an external issuer, you must enable `externalAccess`, because only the external listener accepts those tokens.",
    check: ({ security: { tokens }, externalAccess }) =>
      tokens?.external && !externalAccess.enabled
        ? [
            {
              path: "security.tokens.external",
              found: "set, without externalAccess",
              expected: "a listener for external clients",
              remedy: "set externalAccess.enabled=true, or remove it and let pods use their ServiceAccount tokens",
            },
          ]
        : [],
  },
  {
    id: "token-audience-elsewhere",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Kafka's tokens must have an audience that no other service accepts. Otherwise a broker could use a client's token to log in to that service.",
    check: ({ security: { tokens } }) =>
      RESERVED_AUDIENCES.test(tokens?.client?.audience ?? "")
        ? [
            {
              path: "security.tokens.client.audience",
              found: tokens?.client?.audience ?? "",
              expected: "an audience that only this Kafka cluster uses",
              remedy: "remove it",
            },
          ]
        : [],
  },
  {
    id: "accounts-without-tokens",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "If a user has ServiceAccounts or subjects, the brokers must be configured to accept their tokens.",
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
                remedy: `set security.tokens=${set}, or remove ${key}`,
              },
            ];
      }),
  },
  {
    id: "service-account-twice",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A ServiceAccount or subject must belong to only one user, because brokers identify a client by its token and could not tell the users apart.",
    check: (settings) =>
      TOKEN_CLIENT_KINDS.flatMap(({ key }) =>
        findDuplicateGroups(tokenAccounts(settings, { key }), ({ account }) => account).map((group) => ({
          path: userSettingPath(group[1]?.name ?? "", key),
          found: `${group[0]?.account ?? ""}, which is also used by ${group[0]?.name ?? ""}`,
          expected: "an account that no other user has",
          remedy: "give one user the roles of both, or give each application its own account",
        })),
      ),
  },
  {
    id: "service-account-default",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A user should not use the ServiceAccount `default`, because every pod without its own ServiceAccount could then log in as that user.",
    check: (settings) =>
      tokenAccounts(settings)
        .filter(({ account }) => account.endsWith("/default"))
        .map(({ name, account }) => ({
          path: userSettingPath(name, "serviceAccounts"),
          found: `${account}, which is used by every pod in the namespace that specifies no ServiceAccount`,
          expected: "the application's own ServiceAccount",
          remedy: "create a ServiceAccount, and use it as the pod's serviceAccountName",
        })),
  },
  {
    id: "user-without-login",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A user without a password must have a ServiceAccount, a subject or a certificate.",
    check: (settings) => listNonAbsentUsers(settings).flatMap(missingLoginFindings),
  },
];
