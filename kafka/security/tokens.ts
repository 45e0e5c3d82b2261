/**
 * Logins by tokens (OAUTHBEARER): who issues them, what brokers verify them with, and whom Kafka sees. Brokers read the issuer's keys
 * from a file that the sidecar keeps, so that none of them waits for the issuer, and a new key counts at the next login.
 */
import { jaasLine } from "../access/jaas.ts";
import { PLACEHOLDERS } from "../listeners.ts";
import { NODE_PATHS, type NodePaths } from "../paths.ts";
import type { Property } from "../properties.ts";

/** Listeners whose clients may log in by tokens: each has one issuer, as Kafka has it. */
export interface Tokens {
  /** Pods inside the cluster, by the tokens of their ServiceAccounts. */
  readonly client?:
    | {
        readonly issuer: "kubernetes";
        /** Whom tokens must be made out to. */
        readonly audience: string;
      }
    | undefined;
  /** Clients outside, by the tokens of an OIDC issuer. */
  readonly external?:
    | {
        readonly issuer: string;
        readonly audience: string;
        /** Where the issuer publishes its keys. */
        readonly keys: string;
        /** Authorities of that server, in PEM; default the public ones. */
        readonly ca?: string | undefined;
        /** What names a client; default `sub`. */
        readonly claim?: string | undefined;
      }
    | undefined;
}

/** Where the sidecar gets the keys of a listener from. */
export type KeySource = "kubernetes" | { readonly url: string; readonly ca?: string | undefined };
export type KeySources = Readonly<Partial<Record<TokenListener, KeySource>>>;
export type TokenListener = keyof Tokens;

/** By the listener that they are for; undefined where nobody logs in by a token. */
export function keySources({ client, external }: Tokens = {}): KeySources | undefined {
  if (!client && !external) return undefined;
  return {
    ...(client ? { client: client.issuer } : {}),
    ...(external ? { external: { url: external.keys, ca: external.ca } } : {}),
  };
}

/** The files that the sidecar keeps in {@link NodePaths.tokenKeys}. */
export const TOKEN_FILES = {
  keys: (listener: string): string => `${listener}.json`,
  /** The `iss` of Kubernetes' own tokens, which differs from cluster to cluster. */
  issuer: "issuer",
  /** The same with those that it was before while the pod ran, one a line: `Issuers.java` reads it. */
  issuers: "issuers",
} as const;

export const keysFile = (listener: string, { tokenKeys }: Pick<NodePaths, "tokenKeys"> = NODE_PATHS): string =>
  `${tokenKeys}/${TOKEN_FILES.keys(listener)}`;

/** Kafka reads no URL that this JVM option does not name; brokers with another one end when they start. */
export const allowedUrls = (files: readonly string[]): string =>
  `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${files.map((file) => `file://${file}`).join(",")}`;

const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
export const OAUTHBEARER = "OAUTHBEARER";

/** Logs the tokens that it refuses, whole. */
export const TOKEN_LOGGER = `${PACKAGE}.OAuthBearerValidatorCallbackHandler`;

/** What verifies tokens, from components/nodes/subjects: pods' by any issuer that Kubernetes has been, others with {@link SUBJECTS} before names. */
const VALIDATORS: Readonly<Record<TokenListener, string>> = { client: "Issuers", external: "Subjects" };
/** Files of the nodes' ConfigMap with these classes; another one gets another name, as a JVM keeps what it has loaded. */
export const VALIDATOR_JARS: Readonly<Record<TokenListener, string>> = {
  client: "issuers-1.jar",
  external: "subjects-1.jar",
};

/** What a listener verifies tokens by, beside its mechanisms. @param listener its name, in lower case */
export function tokenProperties(listener: string, of: TokenListener, tokens: Tokens): Property[] {
  const prefix = `listener.name.${listener}`;
  const { client, external } = tokens;
  const { audience = "", issuer = "" } = (of === "client" ? client : external) ?? {};
  const claim = of === "external" ? external?.claim : undefined;
  return [
    [`${prefix}.oauthbearer.sasl.jaas.config`, jaasLine(OAUTHBEARER)],
    // Without it a listener takes tokens that nobody has signed.
    [`${prefix}.oauthbearer.sasl.server.callback.handler.class`, TOKEN_LOGGER],
    // Stated, as the default of 4.1.0 and 4.1.1 checks no signature (CVE-2026-33557). With the mechanism in its name it is ignored.
    [`${prefix}.sasl.oauthbearer.jwt.validator.class`, VALIDATORS[of]],
    [`${prefix}.sasl.oauthbearer.jwks.endpoint.url`, `file://${keysFile(of)}`],
    [`${prefix}.sasl.oauthbearer.expected.audience`, audience],
    [`${prefix}.sasl.oauthbearer.expected.issuer`, issuer === "kubernetes" ? PLACEHOLDERS.issuer : issuer],
    ...(claim === undefined ? [] : [[`${prefix}.sasl.oauthbearer.sub.claim.name`, claim] as const]),
  ];
}

/** Where a pod mounts its token, beside the keys of the user's Secret. */
export const CLIENT_FOLDER = "/run/secrets/kafka";

/** Properties of a Java client that shows the token of its pod. */
export const tokenLogin = (): Property[] => [
  ["sasl.mechanism", OAUTHBEARER],
  ["sasl.jaas.config", jaasLine(OAUTHBEARER)],
  ["sasl.login.callback.handler.class", `${PACKAGE}.OAuthBearerLoginCallbackHandler`],
  ["sasl.oauthbearer.token.endpoint.url", `file://${CLIENT_FOLDER}/token`],
];

/** How names of ServiceAccounts begin in Kafka. Nobody but Kubernetes makes such a token, and it makes no other. */
export const SERVICE_ACCOUNTS = "system:serviceaccount:";

/** The same of clients of another issuer: what it calls them could else be a name of this stack. */
export const SUBJECTS = "oidc:";

/** Names under which a user's clients log in by tokens. */
export const tokenNames = ({
  serviceAccounts = [],
  subjects = [],
}: {
  /** As `namespace/name`. */
  readonly serviceAccounts?: readonly string[] | undefined;
  readonly subjects?: readonly string[] | undefined;
}): string[] => [
  ...serviceAccounts.map((account) => `${SERVICE_ACCOUNTS}${account.replace("/", ":")}`),
  ...subjects.map((subject) => `${SUBJECTS}${subject}`),
];

/** How names begin that only declared users may have rights under. */
export const ownedNames = ({ client, external }: Tokens): string[] => [
  ...(client ? [SERVICE_ACCOUNTS] : []),
  ...(external ? [SUBJECTS] : []),
];
