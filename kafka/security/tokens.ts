/**
 * Configures token authentication (OAUTHBEARER): the issuers, the verification keys and the resulting principals.
 * Brokers read the issuer's keys from a file that the sidecar maintains, so they never wait for the issuer, and a new
 * key applies from the next authentication.
 */
import { formatJaasConfig } from "../access/jaas.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../listeners.ts";
import { KAFKA_NODE_PATHS, type KafkaNodePaths } from "../paths.ts";
import type { KafkaProperty } from "../properties.ts";

/** The listeners on which clients may authenticate with tokens. Kafka allows one issuer per listener. */
export interface TokenAuthSettings {
  /** The settings for pods in the cluster, which authenticate with their ServiceAccount tokens. */
  readonly client?:
    | {
        readonly issuer: "kubernetes";
        /** The audience that tokens must have. */
        readonly audience: string;
      }
    | undefined;
  /** The settings for external clients, which authenticate with tokens from an OIDC issuer. */
  readonly external?:
    | {
        readonly issuer: string;
        readonly audience: string;
        /** The URL at which the issuer publishes its keys. */
        readonly keys: string;
        /** The CA certificates for that URL, in PEM format. Defaults to the public CAs. */
        readonly ca?: string | undefined;
        /** The claim that identifies a client. Defaults to `sub`. */
        readonly claim?: string | undefined;
      }
    | undefined;
}

/** The source from which the sidecar fetches a listener's keys. */
export type TokenKeySource = "kubernetes" | { readonly url: string; readonly ca?: string | undefined };
export type TokenKeySources = Readonly<Partial<Record<TokenListener, TokenKeySource>>>;
export type TokenListener = keyof TokenAuthSettings;

/** Returns the key source of each listener, or undefined if no listener accepts tokens. */
export function tokenKeySources({ client, external }: TokenAuthSettings = {}): TokenKeySources | undefined {
  if (!client && !external) return undefined;
  return {
    ...(client ? { client: client.issuer } : {}),
    ...(external ? { external: { url: external.keys, ca: external.ca } } : {}),
  };
}

/** The files that the sidecar maintains in {@link KafkaNodePaths.tokenKeys}. */
export const TOKEN_KEY_FILES = {
  keys: (listener: string): string => `${listener}.json`,
  /** Holds the `iss` claim of Kubernetes' own tokens, which differs between clusters. */
  issuer: "issuer",
  /**
   * Lists the current issuer and all earlier ones since the pod started, one per line. `Issuers.java` reads this file.
   */
  issuers: "issuers",
} as const;

export const tokenKeysFilePath = (
  listener: string,
  { tokenKeys }: Pick<KafkaNodePaths, "tokenKeys"> = KAFKA_NODE_PATHS,
): string => `${tokenKeys}/${TOKEN_KEY_FILES.keys(listener)}`;

/**
 * Returns the JVM flag that lets Kafka read the given key files. A broker exits at startup if it is configured with any
 * other URL.
 */
export const allowedOAuthUrlsFlag = (files: readonly string[]): string =>
  `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${files.map((file) => `file://${file}`).join(",")}`;

const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
export const OAUTHBEARER_MECHANISM = "OAUTHBEARER";

/** The handler that validates tokens. Its logger prints rejected tokens in full. */
export const TOKEN_VALIDATOR_HANDLER_CLASS = `${PACKAGE}.OAuthBearerValidatorCallbackHandler`;

/**
 * Our token validator classes. `Issuers` accepts pod tokens from any issuer that Kubernetes has used, and `Subjects`
 * puts {@link OIDC_PRINCIPAL_PREFIX} before external names.
 */
const VALIDATOR_CLASSES: Readonly<Record<TokenListener, string>> = { client: "Issuers", external: "Subjects" };
/**
 * The files in the nodes' ConfigMap that contain these classes. A changed jar needs a new name, because a JVM does not
 * reload classes.
 */
export const TOKEN_VALIDATOR_JARS: Readonly<Record<TokenListener, string>> = {
  client: "issuers-1.jar",
  external: "subjects-1.jar",
};

/**
 * Returns the properties that make a listener verify tokens, except for its list of mechanisms.
 * @param listener the listener's name in lower case
 */
export function tokenListenerProperties(
  listener: string,
  kind: TokenListener,
  tokens: TokenAuthSettings,
): KafkaProperty[] {
  const prefix = `listener.name.${listener}`;
  const { client, external } = tokens;
  const { audience = "", issuer = "" } = (kind === "client" ? client : external) ?? {};
  const claim = kind === "external" ? external?.claim : undefined;
  return [
    [`${prefix}.oauthbearer.sasl.jaas.config`, formatJaasConfig(OAUTHBEARER_MECHANISM)],
    // Without this handler, the listener would accept unsigned tokens.
    [`${prefix}.oauthbearer.sasl.server.callback.handler.class`, TOKEN_VALIDATOR_HANDLER_CLASS],
    // This is set explicitly, because the default in 4.1.0 and 4.1.1 checks no signature (CVE-2026-33557). Kafka
    // ignores the key if it includes the mechanism.
    [`${prefix}.sasl.oauthbearer.jwt.validator.class`, VALIDATOR_CLASSES[kind]],
    [`${prefix}.sasl.oauthbearer.jwks.endpoint.url`, `file://${tokenKeysFilePath(kind)}`],
    [`${prefix}.sasl.oauthbearer.expected.audience`, audience],
    [`${prefix}.sasl.oauthbearer.expected.issuer`, issuer === "kubernetes" ? POD_CONFIG_PLACEHOLDERS.issuer : issuer],
    ...(claim === undefined ? [] : [[`${prefix}.sasl.oauthbearer.sub.claim.name`, claim] as const]),
  ];
}

/** The directory in which a client pod mounts its token, next to the keys of the user's Secret. */
export const CLIENT_SECRETS_DIR = "/run/secrets/kafka";

/** Returns the properties for a Java client that authenticates with its pod's token. */
export const oauthBearerClientProperties = (): KafkaProperty[] => [
  ["sasl.mechanism", OAUTHBEARER_MECHANISM],
  ["sasl.jaas.config", formatJaasConfig(OAUTHBEARER_MECHANISM)],
  ["sasl.login.callback.handler.class", `${PACKAGE}.OAuthBearerLoginCallbackHandler`],
  ["sasl.oauthbearer.token.endpoint.url", `file://${CLIENT_SECRETS_DIR}/token`],
];

/**
 * The prefix of ServiceAccount principals in Kafka. Only Kubernetes issues tokens with this prefix, and all its tokens
 * have it.
 */
export const SERVICE_ACCOUNT_PRINCIPAL_PREFIX = "system:serviceaccount:";

/** The prefix for principals from an external issuer, whose names could otherwise collide with this stack's users. */
export const OIDC_PRINCIPAL_PREFIX = "oidc:";

/** @param login a principal without `User:` */
export const isTokenPrincipal = (login: string): boolean =>
  login.startsWith(SERVICE_ACCOUNT_PRINCIPAL_PREFIX) || login.startsWith(OIDC_PRINCIPAL_PREFIX);

/** Returns the principals that a user's clients get when they authenticate with tokens. */
export const tokenPrincipals = ({
  serviceAccounts = [],
  subjects = [],
}: {
  /** Each entry has the form `namespace/name`. */
  readonly serviceAccounts?: readonly string[] | undefined;
  readonly subjects?: readonly string[] | undefined;
}): string[] => [
  ...serviceAccounts.map((account) => `${SERVICE_ACCOUNT_PRINCIPAL_PREFIX}${account.replace("/", ":")}`),
  ...subjects.map((subject) => `${OIDC_PRINCIPAL_PREFIX}${subject}`),
];

/** Returns the principal prefixes under which only declared users may have ACLs. */
export const managedPrincipalPrefixes = ({ client, external }: TokenAuthSettings): string[] => [
  ...(client ? [SERVICE_ACCOUNT_PRINCIPAL_PREFIX] : []),
  ...(external ? [OIDC_PRINCIPAL_PREFIX] : []),
];
