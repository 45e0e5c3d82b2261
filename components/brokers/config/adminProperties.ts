/**
 * What Kafka's own tools need in a node's pod to get in at that node: the files for their `--command-config`. They are there in
 * every mode, so that one command line does in all of them. The server never reads them.
 */
import { jaasLine, type SaslMechanism } from "../../../kafka/access/jaas.ts";
import { loginInUse, type PlatformPassword } from "../../../kafka/access/platformLogins.ts";
import { type NodeRole, nodeListeners } from "../../../kafka/listeners.ts";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import type { Properties, Property } from "../../../kafka/properties.ts";
import { listenerProtocols, listenerSets, passwordsOf, type SecurityInput } from "../../../kafka/security/modes.ts";
import { secretProvider, secretReference } from "../../../kafka/security/secretFiles.ts";
import { TLS_FILES } from "../../../kafka/security/tls.ts";

/** Listeners that tools dial. */
type BrokerEndpoint = "CLIENT" | "CONTROLLER";

/** Controllers know nodes alone, so there tools are one. */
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
    BrokerEndpoint,
    {
      readonly file: string;
      /** Property that names the listener. */
      readonly option: string;
      readonly mechanism: SaslMechanism;
      readonly as: PlatformPassword;
    }
  >
>;

/** Where tools find a file: in the mounted ConfigMap itself, so that it follows the settings while the pod runs. */
export const adminFile = (listener: BrokerEndpoint): string => `${NODE_PATHS.config}/${LISTENERS[listener].file}`;

/** Files of the ConfigMap by name: one for each of the node's listeners that tools dial. */
export function adminFiles(input: SecurityInput, role: NodeRole): Record<string, Properties> {
  const purposes = nodeListeners(role, listenerSets(input)).map(({ purpose }) => purpose);
  const listeners = (["CLIENT", "CONTROLLER"] as const).filter((listener) => purposes.includes(listener));
  return Object.fromEntries(listeners.map((listener) => [LISTENERS[listener].file, adminProperties(input, listener)]));
}

function adminProperties(input: SecurityInput, listener: BrokerEndpoint): Properties {
  const protocol = listenerProtocols(input)[listener];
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
    ...(protocol.endsWith("SSL") ? [{ why: "Trust: the authority of the nodes.", entries: trust }] : []),
    ...(protocol === "SSL" ? [{ why: "Login: by the certificate of the node.", entries: certificate }] : []),
    ...(protocol.startsWith("SASL")
      ? [{ why: "Login: the password stands in a mounted file.", entries: byPassword(input, LISTENERS[listener]) }]
      : []),
  ];
}

function byPassword(input: SecurityInput, { mechanism, as }: (typeof LISTENERS)[BrokerEndpoint]): Property[] {
  const { username, file } = loginInUse(as, passwordsOf(input));
  return [
    ...secretProvider(),
    ["sasl.mechanism", mechanism],
    ["sasl.jaas.config", jaasLine(mechanism, { username, password: secretReference(file) })],
  ];
}

const trust: readonly Property[] = [
  ["ssl.truststore.type", "PEM"],
  ["ssl.truststore.location", `${NODE_PATHS.certificates}/${TLS_FILES.ca}`],
];
const certificate: readonly Property[] = [
  ["ssl.keystore.type", "PEM"],
  ["ssl.keystore.location", `${NODE_PATHS.certificates}/${TLS_FILES.keystore}`],
];
