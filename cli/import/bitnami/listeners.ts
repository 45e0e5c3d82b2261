/** Determines the protocols of a release's listeners, from the chart's keys and from the values that override them. */
import type { SourceBrokerProperties } from "../brokerProperties.ts";
import type { FieldReader } from "../fields.ts";
import { type Chart, sectionAt } from "./chart.ts";

export interface Protocol {
  readonly hasLogin: boolean;
  readonly hasTls: boolean;
}

export interface ListenerProtocols {
  /** The listeners that applications use. There is at least one. */
  readonly clients: readonly Protocol[];
  /** The listeners for replication and for the quorum. */
  readonly nodes: readonly Protocol[];
}

interface Listener {
  readonly name: string;
  readonly protocol: Protocol;
}

const [PLAINTEXT, SASL, TLS, SASL_TLS] = [
  { hasLogin: false, hasTls: false },
  { hasLogin: true, hasTls: false },
  { hasLogin: false, hasTls: true },
  { hasLogin: true, hasTls: true },
];
const PROTOCOLS: Readonly<Record<string, Protocol>> = { PLAINTEXT, SASL_PLAINTEXT: SASL, SASL_SSL: SASL_TLS, SSL: TLS };
const LEGACY_PROTOCOLS: Readonly<Record<string, Protocol>> = {
  plaintext: PLAINTEXT,
  sasl: SASL,
  sasl_tls: SASL_TLS,
  tls: TLS,
  mtls: TLS,
};

export function readListenerProtocols(chart: Chart, config: SourceBrokerProperties): ListenerProtocols {
  const { values, isLegacy } = chart;
  const { clients, nodes } = isLegacy ? readLegacyListeners(values) : readListeners(values);
  // These fields stay unread, so that the report mentions the names and ports that they also contain.
  const entries = (property: string, path: string): string[][] =>
    [config[property] ?? values.field(path).value]
      .flat()
      .flatMap((text) => (typeof text === "string" && text !== "" ? text.toUpperCase().split(",") : []))
      .map((entry) => entry.split(":").map((part) => part.trim()));
  const mapped = new Map(
    entries(
      "listener.security.protocol.map",
      isLegacy ? "listenerSecurityProtocolMap" : "listeners.securityProtocolMap",
    ).map(([name, protocol]) => [name, findProtocol(protocol, PROTOCOLS)]),
  );
  const generated = new Map([...nodes, ...clients].map(({ name, protocol }) => [name, protocol]));
  const protocolsOf = (names: readonly string[]): Protocol[] =>
    names.flatMap((name) => mapped.get(name) ?? generated.get(name) ?? findProtocol(name, PROTOCOLS) ?? []);
  const [clientNames, nodeNames] = [clients.map(({ name }) => name), nodes.map(({ name }) => name)];
  const own = entries("listeners", isLegacy ? "listeners" : "listeners.overrideListeners").map(([name = ""]) => name);
  // A release with a single listener uses it for both clients and replication.
  const candidates = [own.filter((name) => !nodeNames.includes(name)), own, clientNames].map(protocolsOf);
  return { clients: candidates.find((protocols) => protocols.length > 0) ?? [], nodes: protocolsOf(nodeNames) };
}

const hasExternalListener = (values: FieldReader): boolean => values.at("externalAccess").flag("enabled") ?? false;

function readListeners(values: FieldReader): { clients: Listener[]; nodes: Listener[] } {
  const nameOf = (section: FieldReader, byDefault: string) => (section.peek("name") ?? byDefault).toUpperCase();
  const read = (key: string, name: string): Listener => {
    const section = sectionAt(values, `listeners.${key}`);
    return { name: nameOf(section, name), protocol: readProtocol(section, "protocol", PROTOCOLS) ?? SASL };
  };
  const peek = (section: FieldReader, name: string): Listener => ({
    name: nameOf(section, name),
    protocol: findProtocol(section.peek("protocol"), PROTOCOLS) ?? SASL,
  });
  const listeners = values.field("listeners");
  const extra = listeners.field("extraListeners").isList ? listeners.list("extraListeners") : [];
  return {
    clients: [
      read("client", "CLIENT"),
      ...(hasExternalListener(values) ? [read("external", "EXTERNAL")] : []),
      ...extra.map((section, index) => peek(section, String(index))),
    ],
    nodes: [peek(listeners.field("interbroker"), "INTERNAL"), peek(listeners.field("controller"), "CONTROLLER")],
  };
}

function readLegacyListeners(values: FieldReader): { clients: Listener[]; nodes: Listener[] } {
  const auth = values.at("auth");
  const client = readProtocol(auth, "clientProtocol", LEGACY_PROTOCOLS) ?? PLAINTEXT;
  const peek = (key: string) => findProtocol(auth.peek(key), LEGACY_PROTOCOLS) ?? PLAINTEXT;
  return {
    clients: [
      { name: "CLIENT", protocol: client },
      ...(hasExternalListener(values)
        ? [{ name: "EXTERNAL", protocol: readProtocol(auth, "externalClientProtocol", LEGACY_PROTOCOLS) ?? client }]
        : []),
    ],
    nodes: [
      { name: "INTERNAL", protocol: peek("interBrokerProtocol") },
      { name: "CONTROLLER", protocol: peek("controllerProtocol") },
    ],
  };
}

/** The other listeners need no mention if the stack gives them the same protocol. */
export function markMatchingProtocols({ values, isLegacy }: Chart, { hasLogin, hasTls }: Protocol): void {
  const paths = isLegacy
    ? ["interBroker", "controller", "externalClient"].map((name) => `auth.${name}Protocol`)
    : ["interbroker", "controller", "external"].map((name) => `listeners.${name}.protocol`);
  for (const field of paths.map((path) => values.field(path))) {
    const protocol = findProtocol(field.value, isLegacy ? LEGACY_PROTOCOLS : PROTOCOLS);
    if (protocol?.hasLogin === hasLogin && protocol.hasTls === hasTls) field.markAsRead();
  }
}

const findProtocol = (value: unknown, known: Readonly<Record<string, Protocol>>): Protocol | undefined =>
  Object.entries(known).find(([name]) => typeof value === "string" && name.toLowerCase() === value.toLowerCase())?.[1];

function readProtocol(
  section: FieldReader,
  key: string,
  known: Readonly<Record<string, Protocol>>,
): Protocol | undefined {
  const text = section.text(key);
  if (!text) return undefined;
  const protocol = findProtocol(text, known);
  if (!protocol) section.field(key).reportInvalid(`one of ${Object.keys(known).join(", ")}`);
  return protocol;
}
