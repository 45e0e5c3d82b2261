/**
 * Builds the `--command-config` files that Kafka's admin tools use inside a pod to connect to the local node. The files
 * exist in every security mode, so the same command line always works. The server never reads them.
 */
import { formatJaasConfig, type SaslMechanism } from "../../../kafka/access/jaas.ts";
import { activePlatformLogin, type PlatformPasswordKind } from "../../../kafka/access/platformLogins.ts";
import { type KafkaNodeRole, nodeListeners } from "../../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import type { GroupedProperties, KafkaProperty } from "../../../kafka/properties.ts";
import {
  activeListenerProtocols,
  buildListenerSets,
  currentPasswordRotation,
  type SecuritySettingsView,
} from "../../../kafka/security/modes.ts";
import { secretConfigProviderProperties, secretFileReference } from "../../../kafka/security/secretFiles.ts";
import { TLS_FILES } from "../../../kafka/security/tls.ts";

/** The listeners that admin tools connect to. */
type AdminListener = "CLIENT" | "CONTROLLER";

/** Controllers only know the Kafka nodes' user, so tools authenticate as a node on that listener. */
const LISTENERS = {
  CLIENT: { file: "admin.properties", option: "bootstrap.servers", mechanism: "SCRAM-SHA-512", as: "admin" },
  CONTROLLER: {
    file: "admin-controller.properties",
    option: "bootstrap.controllers",
    mechanism: "PLAIN",
    as: "controller",
  },
} as const satisfies Readonly<
  Record<
    AdminListener,
    {
      readonly file: string;
      /** The client property that takes the listener's address. */
      readonly option: string;
      readonly mechanism: SaslMechanism;
      readonly as: PlatformPasswordKind;
    }
  >
>;

/**
 * Returns the path of an admin config file. It points into the mounted ConfigMap, so it stays current while the pod
 * runs.
 */
export const adminConfigPath = (listener: AdminListener): string =>
  `${KAFKA_NODE_PATHS.config}/${LISTENERS[listener].file}`;

/** Returns one config file, keyed by file name, for each of the node's listeners that admin tools connect to. */
export function adminConfigFiles(input: SecuritySettingsView, role: KafkaNodeRole): Record<string, GroupedProperties> {
  const purposes = nodeListeners(role, buildListenerSets(input)).map(({ purpose }) => purpose);
  const listeners = (["CLIENT", "CONTROLLER"] as const).filter((listener) => purposes.includes(listener));
  return Object.fromEntries(listeners.map((listener) => [LISTENERS[listener].file, adminProperties(input, listener)]));
}

function adminProperties(input: SecuritySettingsView, listener: AdminListener): GroupedProperties {
  const protocol = activeListenerProtocols(input)[listener];
  const { port } = listener === "CLIENT" ? input.listeners.client : input.listeners.controller;
  const { option } = LISTENERS[listener];
  return [
    {
      why: "Where: this node, at the listener that the platform itself uses.",
      entries: [
        [option, `localhost:${port}`],
        ["security.protocol", protocol],
      ],
    },
    ...(protocol.endsWith("SSL") ? [{ why: "Trust: the authority of the nodes.", entries: truststoreProperties }] : []),
    ...(protocol === "SSL" ? [{ why: "Login: by the certificate of the node.", entries: keystoreProperties }] : []),
    ...(protocol.startsWith("SASL")
      ? [{ why: "Login: the password stands in a mounted file.", entries: saslProperties(input, LISTENERS[listener]) }]
      : []),
  ];
}

function saslProperties(
  input: SecuritySettingsView,
  { mechanism, as }: (typeof LISTENERS)[AdminListener],
): KafkaProperty[] {
  const { username, file } = activePlatformLogin(as, currentPasswordRotation(input));
  return [
    ...secretConfigProviderProperties(),
    ["sasl.mechanism", mechanism],
    ["sasl.jaas.config", formatJaasConfig(mechanism, { username, password: secretFileReference(file) })],
  ];
}

const truststoreProperties: readonly KafkaProperty[] = [
  ["ssl.truststore.type", "PEM"],
  ["ssl.truststore.location", `${KAFKA_NODE_PATHS.certificates}/${TLS_FILES.ca}`],
];
const keystoreProperties: readonly KafkaProperty[] = [
  ["ssl.keystore.type", "PEM"],
  ["ssl.keystore.location", `${KAFKA_NODE_PATHS.certificates}/${TLS_FILES.keystore}`],
];
