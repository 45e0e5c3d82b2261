/**
 * What is known of web UIs for Kafka: how each is told of brokers and of what stands around them. Sources: their own documentation
 * and code, ui.docs.kafbat.io and akhq.io.
 */

import { MECHANISM } from "../../kafka/access/loginProperties.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TRUST_STORE, TRUST_STORE_PASSWORD } from "../../kafka/security/tls.ts";
import type { servicesOn } from "../shared/services.ts";
import { CLIENT_SECRET, type UiOidc, uiAccess } from "./access.ts";

export const UI_PRODUCTS = ["kafbat", "akhq"] as const;
export type UiProduct = (typeof UI_PRODUCTS)[number];

const IMAGES: Readonly<Record<UiProduct, string>> = {
  kafbat: "ghcr.io/kafbat/kafka-ui:v1.5.0",
  akhq: "docker.io/tchiotludo/akhq:0.26.0",
};
export const uiImage = (product: UiProduct): string => IMAGES[product];

/** A key of one of the Secrets that a UI reads: its login at the brokers, that of people at the UI, and what signs their sessions. */
export interface SecretKey {
  readonly of: "brokers" | "people" | "sessions";
  readonly key: string;
}

export interface UiInput {
  /** What people see the cluster called. */
  readonly cluster: string;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** Folder of the login at the brokers, which has what to trust too. */
  readonly login: string;
  readonly services: ReturnType<typeof servicesOn>;
  /** Whether it asks people for a login. */
  readonly asksForLogin: boolean;
  /** Path that everything of it is below, its health too; default none. */
  readonly contextPath?: string;
  /** Where people log in; default by a login of the UI's own, or not at all. */
  readonly oidc?: UiOidc | undefined;
}

export interface UiSettings {
  readonly variables: Readonly<Record<string, string | SecretKey>>;
  /** Its configuration as a file; undefined where variables say all. */
  readonly file?: unknown;
  /** Variable that names that file. */
  readonly fileVariable?: string;
  readonly health: { readonly port: number; readonly path: string };
}

const JAAS: SecretKey = { of: "brokers", key: "sasl.jaas.config" };
const STORE_PASSWORD: SecretKey = { of: "brokers", key: TRUST_STORE_PASSWORD };

const present = <T>(entries: Readonly<Record<string, T | undefined>>): Record<string, T> =>
  Object.fromEntries(Object.entries(entries).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));

function kafbat(input: UiInput): UiSettings {
  const { cluster, brokers, protocol, login, services, asksForLogin, contextPath = "", oidc } = input;
  const logsIn = protocol.startsWith("SASL_");
  const encrypted = protocol.endsWith("SSL");
  const own = present<string | SecretKey>({
    NAME: cluster,
    BOOTSTRAPSERVERS: brokers,
    READONLY: "true",
    PROPERTIES_SECURITY_PROTOCOL: protocol,
    PROPERTIES_SASL_MECHANISM: logsIn ? MECHANISM : undefined,
    PROPERTIES_SASL_JAAS_CONFIG: logsIn ? JAAS : undefined,
    SSL_TRUSTSTORELOCATION: encrypted ? `${login}/${TRUST_STORE}` : undefined,
    SSL_TRUSTSTOREPASSWORD: encrypted ? STORE_PASSWORD : undefined,
    SCHEMAREGISTRY: services.schemaRegistry,
    KAFKACONNECT_0_NAME: services.connect && "connect",
    KAFKACONNECT_0_ADDRESS: services.connect,
    KSQLDBSERVER: services.ksqldb,
  });
  return {
    variables: {
      ...Object.fromEntries(Object.entries(own).map(([key, value]) => [`KAFKA_CLUSTERS_0_${key}`, value])),
      ...(asksForLogin
        ? {
            AUTH_TYPE: "LOGIN_FORM",
            SPRING_SECURITY_USER_NAME: { of: "people", key: "username" },
            SPRING_SECURITY_USER_PASSWORD: { of: "people", key: "password" },
          }
        : {}),
      ...(oidc ? { [CLIENT_SECRET]: { of: "people", key: "clientSecret" } } : {}),
      ...(contextPath === "" ? {} : { SERVER_SERVLET_CONTEXT_PATH: contextPath }),
      // People would change clusters in the UI itself.
      DYNAMIC_CONFIG_ENABLED: "false",
      // It would ask GitHub for newer releases.
      GITHUB_RELEASE_INFO_ENABLED: "false",
    },
    ...(oidc ? { file: uiAccess(cluster, oidc), fileVariable: "SPRING_CONFIG_ADDITIONALLOCATION" } : {}),
    health: { port: 8080, path: `${contextPath}/actuator/health` },
  };
}

/** Variables that AKHQ's file refers to. */
const AKHQ = {
  jaas: "BROKER_LOGIN",
  storePassword: "TRUST_STORE_PASSWORD",
  sessions: "SESSION_KEY",
  username: "LOGIN_NAME",
  /** The password's SHA-256, which the start computes from {@link AKHQ.password}. */
  hash: "LOGIN_HASH",
  password: "LOGIN_PASSWORD",
} as const;
const variable = (name: string): string => `\${${name}}`;

/** AKHQ knows no passwords, but hashes of them. */
export const AKHQ_START = `export ${AKHQ.hash}="$(printf %s "$${AKHQ.password}" | sha256sum | cut -d ' ' -f 1)"; unset ${AKHQ.password}; exec docker-entrypoint.sh ./akhq`;

function akhq(input: UiInput): UiSettings {
  const { cluster, brokers, protocol, login, services, asksForLogin, contextPath = "" } = input;
  const logsIn = protocol.startsWith("SASL_");
  const encrypted = protocol.endsWith("SSL");
  const named = (url: string | undefined, name: string) => (url === undefined ? undefined : [{ name, url }]);
  return {
    variables: present<string | SecretKey>({
      [AKHQ.sessions]: { of: "sessions", key: "key" },
      [AKHQ.jaas]: logsIn ? JAAS : undefined,
      [AKHQ.storePassword]: encrypted ? STORE_PASSWORD : undefined,
      [AKHQ.username]: asksForLogin ? { of: "people", key: "username" } : undefined,
      [AKHQ.password]: asksForLogin ? { of: "people", key: "password" } : undefined,
    }),
    file: {
      micronaut: {
        ...(contextPath === "" ? {} : { server: { "context-path": contextPath } }),
        // Without it roles would count in the browser alone.
        security: {
          enabled: true,
          token: { jwt: { signatures: { secret: { generator: { secret: variable(AKHQ.sessions) } } } } },
        },
      },
      akhq: {
        connections: {
          [cluster]: present<unknown>({
            properties: present({
              "bootstrap.servers": brokers,
              "security.protocol": protocol,
              "sasl.mechanism": logsIn ? MECHANISM : undefined,
              "sasl.jaas.config": logsIn ? variable(AKHQ.jaas) : undefined,
              "ssl.truststore.location": encrypted ? `${login}/${TRUST_STORE}` : undefined,
              "ssl.truststore.password": encrypted ? variable(AKHQ.storePassword) : undefined,
            }),
            "schema-registry": services.schemaRegistry && { url: services.schemaRegistry },
            connect: named(services.connect, "connect"),
            ksqldb: named(services.ksqldb, "ksqldb"),
          }),
        },
        security: {
          "default-group": asksForLogin ? "no-roles" : "reader",
          ...(asksForLogin
            ? {
                "basic-auth": [
                  { username: variable(AKHQ.username), password: variable(AKHQ.hash), groups: ["reader"] },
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

const SETTINGS: Readonly<Record<UiProduct, (input: UiInput) => UiSettings>> = { kafbat, akhq };
export const uiSettings = (product: UiProduct, input: UiInput): UiSettings => SETTINGS[product](input);
