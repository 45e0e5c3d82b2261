/**
 * Defines the listeners and ports that each kind of Kafka node binds and advertises. Nodes advertise their pod name in
 * the headless Service, never the load-balanced Service, because a client that is given a broker's address must reach
 * that exact broker.
 */
import {
  additionalListenerKafkaName,
  additionalListenerPortName,
  isAnonymousListener,
  type NamedAdditionalListener,
} from "./additionalListeners.ts";
import { type NodeCoordinationMode, usesZooKeeper } from "./coordination.ts";
import type { KafkaProperty } from "./properties.ts";

/**
 * The purpose of a listener. Nodes find each other's listeners by name, so the name is derived from the purpose and the
 * listener set.
 */
export type ListenerPurpose = InternalPurpose | "EXTERNAL" | "MIRROR";
type InternalPurpose = "CLIENT" | "REPLICATION" | "CONTROLLER";
export type SecurityProtocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";
/** A `combined` node is both broker and controller in one process. */
export type KafkaNodeRole = "combined" | "broker" | "controller";

interface OpenListener {
  /** The listener's name in Kafka, such as `REPLICATION_TLS`. */
  readonly name: string;
  readonly port: number;
  readonly protocol: SecurityProtocol;
  /** False for a listener that is only open while a running cluster changes its security mode. */
  readonly used: boolean;
}

/** A listener is either built in, or declared in `listeners.additional`. */
type ListenerOrigin =
  | { readonly purpose: ListenerPurpose }
  | { readonly purpose: "ADDITIONAL"; readonly additional: NamedAdditionalListener };

export type KafkaListener = OpenListener & ListenerOrigin;

/** The port of each listener, as in the `listeners` settings. */
export interface ListenerPorts {
  readonly client: { readonly port: number };
  readonly replication: { readonly port: number };
  readonly controller: { readonly port: number };
}

/** The keys in the settings of the listeners that every cluster has. */
export const LISTENER_SETTING_KEYS = [
  "client",
  "replication",
  "controller",
] as const satisfies readonly (keyof ListenerPorts)[];

/** The protocol of each listener. External clients use the same protocol as internal clients. */
export type ListenerProtocols = Readonly<Record<InternalPurpose, SecurityProtocol>>;

/** The listeners of one security mode. */
export interface ListenerSet {
  /** The suffix of the listener names. It differs for each mode, so that two modes can be open at once. */
  readonly suffix: string;
  readonly ports: ListenerPorts;
  readonly protocols: ListenerProtocols;
  /** The port for external clients. By default there is none. */
  readonly external?: number | undefined;
  /**
   * The port for another cluster's MirrorMaker, which stays open while `external` is closed. By default there is none.
   */
  readonly mirror?: number | undefined;
  /** The listeners of `listeners.additional`. By default there are none. */
  readonly additional?: readonly NamedAdditionalListener[];
}
/** The listener set that the nodes use, followed by the set of a second security mode, if one is open. */
export type ListenerSets = readonly [ListenerSet, ...ListenerSet[]];

const PURPOSES_BY_ROLE: Readonly<Record<KafkaNodeRole, readonly InternalPurpose[]>> = {
  combined: ["CLIENT", "REPLICATION", "CONTROLLER"],
  broker: ["CLIENT", "REPLICATION"],
  controller: ["CONTROLLER"],
};

/** The placeholders that the init script replaces with each pod's own values. */
export const POD_CONFIG_PLACEHOLDERS = {
  nodeId: "@NODE_ID@",
  pod: "@POD@",
  zone: "@ZONE@",
  externalHost: "@EXTERNAL_HOST@",
  externalPort: "@EXTERNAL_PORT@",
  issuer: "@TOKEN_ISSUER@",
} as const;

/** The fields of the `namespace` settings that make up the end of every DNS name in the namespace. */
export interface NamespaceDnsSettings {
  readonly name: string;
  /** The DNS domain of the Kubernetes cluster, such as `cluster.local`. */
  readonly clusterDomain: string;
}

/** Returns the fully qualified name of a Service, such as `kafka.kafka.svc.cluster.local`. */
export function serviceHostname(service: string, { name, clusterDomain }: NamespaceDnsSettings): string {
  return `${service}.${name}.svc.${clusterDomain}`;
}

/** Returns a pod's name in its headless Service, such as `kafka-0.kafka-headless.kafka.svc.cluster.local`. */
export function podHostname(pod: string, headless: string, namespace: NamespaceDnsSettings): string {
  return `${pod}.${serviceHostname(headless, namespace)}`;
}

/** Returns the listeners of a node, in a fixed order. */
export function nodeListeners(role: KafkaNodeRole, sets: ListenerSets): KafkaListener[] {
  return sets.flatMap((set, index) => {
    const { suffix, ports, protocols, external, mirror, additional = [] } = set;
    const used = index === 0;
    const port = { CLIENT: ports.client.port, REPLICATION: ports.replication.port, CONTROLLER: ports.controller.port };
    const listeners = PURPOSES_BY_ROLE[role].map((purpose): KafkaListener => {
      const name = `${purpose}${suffix}`;
      return { purpose, name, port: port[purpose], protocol: protocols[purpose], used };
    });
    if (role === "controller") return listeners;
    const externalListener = (purpose: ListenerPurpose, port: number | undefined): KafkaListener[] =>
      port === undefined ? [] : [{ purpose, name: purpose, port, protocol: protocols.CLIENT, used }];
    return [
      ...listeners,
      ...externalListener("EXTERNAL", external),
      ...externalListener("MIRROR", mirror),
      ...additional.map(toKafkaListener),
    ];
  });
}

export function additionalListenerProtocol(listener: NamedAdditionalListener): SecurityProtocol {
  if (isAnonymousListener(listener)) return listener.tls === false ? "PLAINTEXT" : "SSL";
  return listener.clientCa === undefined ? "SASL_SSL" : "SSL";
}

const toKafkaListener = (additional: NamedAdditionalListener): KafkaListener => ({
  purpose: "ADDITIONAL",
  name: additionalListenerKafkaName(additional.name),
  port: additional.port,
  protocol: additionalListenerProtocol(additional),
  used: true,
  additional,
});

/** Port names are limited to 15 characters, and a service mesh reads the protocol from the prefix. */
const PORT_NAMES: Readonly<Record<ListenerPurpose, readonly [used: string, alongside: string]>> = {
  CLIENT: ["tcp-client", "tcp-client-2"],
  REPLICATION: ["tcp-replication", "tcp-replica-2"],
  CONTROLLER: ["tcp-controller", "tcp-control-2"],
  EXTERNAL: ["tcp-external", "tcp-external-2"],
  MIRROR: ["tcp-mirror", "tcp-mirror-2"],
};

/** Returns the name of a listener's port in the container and in Services. */
export const listenerPortName = (listener: ListenerOrigin & Pick<OpenListener, "used">): string =>
  listener.purpose === "ADDITIONAL"
    ? additionalListenerPortName(listener.additional.name)
    : PORT_NAMES[listener.purpose][listener.used ? 0 : 1];

/**
 * The address that the external listener binds while it is closed. The listener stays advertised, so that clients wait
 * for its partitions.
 */
export const CLOSED_LISTENER_BIND_HOST = "127.0.0.1";

/** The address that the external listeners advertise. */
export interface ExternalListenerAddress {
  readonly host: string;
  /** The port of the external listener. The MirrorMaker listener advertises its own port. */
  readonly port: string;
  readonly closed: boolean;
}

/**
 * Returns the listener properties of a node. Each listener binds all interfaces, so that admin commands in the pod can
 * use localhost, and advertises `host`. Since Kafka 3.9, controllers advertise their listeners too (KIP-853).
 * @param loadBalancerAddresses the addresses of the additional listeners behind load balancers, by their keys
 */
export function listenerProperties(
  role: KafkaNodeRole,
  host: string,
  sets: ListenerSets,
  node: NodeCoordinationMode = "kraft",
  externalAddress?: ExternalListenerAddress,
  loadBalancerAddresses?: ReadonlyMap<string, ExternalListenerAddress>,
): KafkaProperty[] {
  const listeners = nodeListeners(role, sets);
  const address = (listener: KafkaListener) => {
    if (listener.purpose === "EXTERNAL") return `${externalAddress?.host}:${externalAddress?.port}`;
    if (listener.purpose === "MIRROR") return `${externalAddress?.host}:${listener.port}`;
    const balanced = listener.purpose === "ADDITIONAL" && loadBalancerAddresses?.get(listener.additional.name);
    return balanced ? `${balanced.host}:${balanced.port}` : `${host}:${listener.port}`;
  };
  const bindHost = ({ purpose }: KafkaListener) =>
    purpose === "EXTERNAL" && externalAddress?.closed ? CLOSED_LISTENER_BIND_HOST : "";
  // A broker connects to the controllers, so it needs their protocol too. A controller only connects to other
  // controllers, except while it sends requests to brokers that still use ZooKeeper.
  const controllersKnown = node !== "zookeeper";
  const brokersKnown = role !== "controller" || usesZooKeeper(node);
  const visibleRole = brokersKnown && controllersKnown ? "combined" : role;
  const visibleListeners = nodeListeners(visibleRole, sets);
  const withPurpose = (purpose: ListenerPurpose) => visibleListeners.filter((listener) => listener.purpose === purpose);
  // Nodes connect to the first controller listener. A broker that is not a controller may list only that one.
  const controllers = withPurpose("CONTROLLER").filter(({ used }) => used || role !== "broker");
  const properties: KafkaProperty[] = [
    ["listeners", listeners.map((listener) => `${listener.name}://${bindHost(listener)}:${listener.port}`).join(",")],
    ["advertised.listeners", listeners.map((listener) => `${listener.name}://${address(listener)}`).join(",")],
    ["listener.security.protocol.map", visibleListeners.map(({ name, protocol }) => `${name}:${protocol}`).join(",")],
  ];
  if (controllersKnown) properties.push(["controller.listener.names", controllers.map(({ name }) => name).join(",")]);
  if (brokersKnown) properties.push(["inter.broker.listener.name", withPurpose("REPLICATION")[0]?.name ?? ""]);
  return properties;
}

/** The ports that Kubernetes allows as node ports by default. */
export const NODE_PORT_RANGE = { first: 30_000, last: 32_767 } as const;
