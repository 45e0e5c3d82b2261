/**
 * Configures the supported Kafka web UIs with the brokers and the services around them. The settings follow each UI's
 * own documentation and code (ui.docs.kafbat.io and akhq.io).
 */

import { SCRAM_MECHANISM } from "../../kafka/access/loginProperties.ts";
import { LOOPBACK_JMX_FLAGS } from "../../kafka/java/arguments.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TRUST_STORE_KEY, TRUST_STORE_PASSWORD_KEY } from "../../kafka/security/tls.ts";
import { REST_LOGIN_KEYS } from "../connect/config/restLogin.ts";
import type { enabledServiceUrls } from "../shared/services.ts";
import { kafbatAccessConfig, OIDC_CLIENT_SECRET_VARIABLE, type UiOidcSettings } from "./access.ts";

export const UI_PRODUCTS = ["kafbat", "akhq"] as const;
export type UiProduct = (typeof UI_PRODUCTS)[number];

const IMAGES: Readonly<Record<UiProduct, string>> = {
  kafbat: "ghcr.io/kafbat/kafka-ui:v1.5.0",
  akhq: "docker.io/tchiotludo/akhq:0.26.0",
};
export const defaultUiImage = (product: UiProduct): string => IMAGES[product];

/**
 * A key in one of the Secrets that a UI reads: its broker credentials, its login for Kafka Connect, the login for its
 * users, or the key that signs their sessions.
 */
export interface UiSecretKeyRef {
  readonly of: "brokers" | "connect" | "people" | "sessions";
  readonly key: string;
}

export interface UiConfigInput {
  /** The cluster name that the UI displays. */
  readonly cluster: string;
  /** All brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** The folder with the broker credentials, which also contains the trust store. */
  readonly login: string;
  readonly services: ReturnType<typeof enabledServiceUrls>;
  /** Whether the REST API of Kafka Connect requires a login. The default is false. */
  readonly logsInToConnect?: boolean;
  /** Whether users must log in. */
  readonly asksForLogin: boolean;
  /** The path under which the whole UI is served, including its health endpoint. The default is the root. */
  readonly contextPath?: string;
  /** The OIDC login. Without it, the UI uses its own login form or none at all. */
  readonly oidc?: UiOidcSettings | undefined;
}

export interface UiProductConfig {
  readonly variables: Readonly<Record<string, string | UiSecretKeyRef>>;
  /** The content of the UI's config file, or undefined if the environment variables are enough. */
  readonly file?: unknown;
  /** The environment variable that holds the path of that file. */
  readonly fileVariable?: string;
  readonly health: { readonly port: number; readonly path: string };
}

const JAAS: UiSecretKeyRef = { of: "brokers", key: "sasl.jaas.config" };
const STORE_PASSWORD: UiSecretKeyRef = { of: "brokers", key: TRUST_STORE_PASSWORD_KEY };
const CONNECT_USERNAME: UiSecretKeyRef = { of: "connect", key: REST_LOGIN_KEYS.username };
const CONNECT_PASSWORD: UiSecretKeyRef = { of: "connect", key: REST_LOGIN_KEYS.password };

const omitUndefined = <T>(entries: Readonly<Record<string, T | undefined>>): Record<string, T> =>
  Object.fromEntries(Object.entries(entries).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));

function kafbatConfig(input: UiConfigInput): UiProductConfig {
  const { cluster, brokers, protocol, login, services, asksForLogin, contextPath = "", oidc } = input;
  const authenticates = protocol.startsWith("SASL_");
  const encrypted = protocol.endsWith("SSL");
  const clusterVariables = omitUndefined<string | UiSecretKeyRef>({
    NAME: cluster,
    BOOTSTRAPSERVERS: brokers,
    READONLY: "true",
    PROPERTIES_SECURITY_PROTOCOL: protocol,
    PROPERTIES_SASL_MECHANISM: authenticates ? SCRAM_MECHANISM : undefined,
    PROPERTIES_SASL_JAAS_CONFIG: authenticates ? JAAS : undefined,
    SSL_TRUSTSTORELOCATION: encrypted ? `${login}/${TRUST_STORE_KEY}` : undefined,
    SSL_TRUSTSTOREPASSWORD: encrypted ? STORE_PASSWORD : undefined,
    SCHEMAREGISTRY: services.schemaRegistry,
    KAFKACONNECT_0_NAME: services.connect && "connect",
    KAFKACONNECT_0_ADDRESS: services.connect,
    KAFKACONNECT_0_USERNAME: input.logsInToConnect ? CONNECT_USERNAME : undefined,
    KAFKACONNECT_0_PASSWORD: input.logsInToConnect ? CONNECT_PASSWORD : undefined,
    KSQLDBSERVER: services.ksqldb,
  });
  return {
    variables: {
      ...Object.fromEntries(Object.entries(clusterVariables).map(([key, value]) => [`KAFKA_CLUSTERS_0_${key}`, value])),
      ...(asksForLogin
        ? {
            AUTH_TYPE: "LOGIN_FORM",
            SPRING_SECURITY_USER_NAME: { of: "people", key: "username" },
            SPRING_SECURITY_USER_PASSWORD: { of: "people", key: "password" },
          }
        : {}),
      ...(oidc ? { [OIDC_CLIENT_SECRET_VARIABLE]: { of: "people", key: "clientSecret" } } : {}),
      ...(contextPath === "" ? {} : { SERVER_SERVLET_CONTEXT_PATH: contextPath }),
      // Otherwise users could change the cluster configuration in the UI itself.
      DYNAMIC_CONFIG_ENABLED: "false",
      // Otherwise the UI would ask GitHub for newer releases.
      GITHUB_RELEASE_INFO_ENABLED: "false",
    },
    ...(oidc ? { file: kafbatAccessConfig(cluster, oidc), fileVariable: "SPRING_CONFIG_ADDITIONALLOCATION" } : {}),
    health: { port: 8080, path: `${contextPath}/actuator/health` },
  };
}

/** The environment variables that AKHQ's config file refers to. */
const AKHQ_ENV = {
  jaas: "BROKER_LOGIN",
  storePassword: "TRUST_STORE_PASSWORD",
  connectUsername: "CONNECT_LOGIN_NAME",
  connectPassword: "CONNECT_LOGIN_PASSWORD",
  sessions: "SESSION_KEY",
  username: "LOGIN_NAME",
  /** The password's SHA-256, which the start script computes from {@link AKHQ_ENV.password}. */
  hash: "LOGIN_HASH",
  password: "LOGIN_PASSWORD",
} as const;
const envReference = (name: string): string => `\${${name}}`;

/** Hashes the password and then starts AKHQ, which only accepts password hashes. */
export const AKHQ_START_SCRIPT = `export ${AKHQ_ENV.hash}="$(printf %s "$${AKHQ_ENV.password}" | sha256sum | cut -d ' ' -f 1)"; unset ${AKHQ_ENV.password}; exec docker-entrypoint.sh ./akhq`;

const AKHQ_FILTERED_OPTIONS = "/tmp/filtered-jvm.options";
/**
 * Removes the JMX flags from AKHQ's file of JVM options if they turn authentication off, as the file in the default
 * image does. The file is filtered instead of replaced, so that a custom image or an added file keeps its other flags.
 */
const AKHQ_CLOSE_JMX_SCRIPT = [
  `options="\${JVM_OPTS_FILE:-/app/jvm.options}"`,
  `if grep -qis '^-.*jmxremote.authenticate=false' "$options"`,
  `then grep -v jmxremote "$options" > ${AKHQ_FILTERED_OPTIONS}`,
  `JVM_OPTS_FILE=${AKHQ_FILTERED_OPTIONS}`,
  "export JVM_OPTS_FILE",
  "fi",
].join("; ");

/** Matches AKHQ's own image in any registry. */
const OFFICIAL_AKHQ_IMAGE = /(?:^|\/)tchiotludo\/akhq(?:[:@]|$)/;

/**
 * Returns the container fields that start AKHQ. Without a login, the image's entry point stays in place. A custom image
 * then keeps its arguments too, because it may start AKHQ in another way.
 */
export function akhqStartFields(image: string, asksForLogin: boolean): { command?: string[]; args?: string[] } {
  if (asksForLogin) return { command: ["sh", "-c", `${AKHQ_CLOSE_JMX_SCRIPT}; ${AKHQ_START_SCRIPT}`] };
  return OFFICIAL_AKHQ_IMAGE.test(image) ? { args: ["sh", "-c", `${AKHQ_CLOSE_JMX_SCRIPT}; exec ./akhq`] } : {};
}

/**
 * Returns the flags for an image whose own command runs, so that nothing filters its JVM options. AKHQ's options set no
 * address for JMX, so these flags keep a port that the image opens away from other pods.
 */
export const akhqJavaFlags = (image: string, asksForLogin: boolean): readonly string[] =>
  asksForLogin || OFFICIAL_AKHQ_IMAGE.test(image) ? [] : LOOPBACK_JMX_FLAGS;

function akhqConfig(input: UiConfigInput): UiProductConfig {
  const { cluster, brokers, protocol, login, services, asksForLogin, contextPath = "" } = input;
  const authenticates = protocol.startsWith("SASL_");
  const encrypted = protocol.endsWith("SSL");
  const named = (url: string | undefined, name: string, more: object = {}) =>
    url === undefined ? undefined : [{ name, url, ...more }];
  const connectLogin = {
    "basic-auth-username": envReference(AKHQ_ENV.connectUsername),
    "basic-auth-password": envReference(AKHQ_ENV.connectPassword),
  };
  return {
    variables: omitUndefined<string | UiSecretKeyRef>({
      [AKHQ_ENV.sessions]: { of: "sessions", key: "key" },
      [AKHQ_ENV.jaas]: authenticates ? JAAS : undefined,
      [AKHQ_ENV.storePassword]: encrypted ? STORE_PASSWORD : undefined,
      [AKHQ_ENV.connectUsername]: input.logsInToConnect ? CONNECT_USERNAME : undefined,
      [AKHQ_ENV.connectPassword]: input.logsInToConnect ? CONNECT_PASSWORD : undefined,
      [AKHQ_ENV.username]: asksForLogin ? { of: "people", key: "username" } : undefined,
      [AKHQ_ENV.password]: asksForLogin ? { of: "people", key: "password" } : undefined,
    }),
    file: {
      micronaut: {
        ...(contextPath === "" ? {} : { server: { "context-path": contextPath } }),
        // Without this, roles would only be enforced in the browser.
        security: {
          enabled: true,
          token: { jwt: { signatures: { secret: { generator: { secret: envReference(AKHQ_ENV.sessions) } } } } },
        },
      },
      akhq: {
        connections: {
          [cluster]: omitUndefined<unknown>({
            properties: omitUndefined({
              "bootstrap.servers": brokers,
              "security.protocol": protocol,
              "sasl.mechanism": authenticates ? SCRAM_MECHANISM : undefined,
              "sasl.jaas.config": authenticates ? envReference(AKHQ_ENV.jaas) : undefined,
              "ssl.truststore.location": encrypted ? `${login}/${TRUST_STORE_KEY}` : undefined,
              "ssl.truststore.password": encrypted ? envReference(AKHQ_ENV.storePassword) : undefined,
            }),
            "schema-registry": services.schemaRegistry && { url: services.schemaRegistry },
            connect: named(services.connect, "connect", input.logsInToConnect ? connectLogin : {}),
            ksqldb: named(services.ksqldb, "ksqldb"),
          }),
        },
        security: {
          "default-group": asksForLogin ? "no-roles" : "reader",
          ...(asksForLogin
            ? {
                "basic-auth": [
                  {
                    username: envReference(AKHQ_ENV.username),
                    password: envReference(AKHQ_ENV.hash),
                    groups: ["reader"],
                  },
                ],
              }
            : {}),
        },
      },
    },
    fileVariable: "MICRONAUT_CONFIG_FILES",
    health: { port: 28_081, path: `${contextPath}/health` },
  };
}

const CONFIG_BUILDERS: Readonly<Record<UiProduct, (input: UiConfigInput) => UiProductConfig>> = {
  kafbat: kafbatConfig,
  akhq: akhqConfig,
};
export const buildUiProductConfig = (product: UiProduct, input: UiConfigInput): UiProductConfig =>
  CONFIG_BUILDERS[product](input);
