/**
 * Describes the Kafka node in the sidecar's pod, based on its server.properties. The sidecar therefore needs no change
 * when the cluster grows.
 */

import { readFileSync } from "node:fs";
import { parseJaasOptions } from "../../../../kafka/access/parseJava.ts";
import { CONTROLLER_ID_BASE, firstNodeId } from "../../../../kafka/quorum.ts";
import { CONNECTION_LIMIT_PROPERTY_KEYS } from "../../../../kafka/security/listenerOptions.ts";
import { parseSecretFileReference } from "../../../../kafka/security/secretFiles.ts";
import { parseSimpleProperties } from "../../../../kafka/values/propertiesFile.ts";
import type { NodeAddress, NodeEndpoint, SidecarCredentials } from "./protocol/requests.ts";

/** A TLS listener, with its address as seen from inside the pod. */
export interface TlsListener extends NodeAddress {
  readonly name: string;
  /** Path of the file with the CAs that it trusts. */
  readonly truststore: string;
  /** Reads the current contents of the listener's key store and trust store. */
  readonly tls: () => { readonly ca: string; readonly key: string; readonly cert: string };
  /** The advertised host if the listener has a dedicated key store, or undefined if it uses the node's key store. */
  readonly certifiedHost: string | undefined;
  /** Set if the listener limits its connections, so that clients can keep it from answering the sidecar. */
  readonly isLimited?: true;
}

export interface LocalKafkaNode {
  readonly id: number;
  /** Address of the node as a broker, from inside its pod; undefined for a controller. */
  readonly broker: NodeEndpoint | undefined;
  /** Address of the node as a controller, from inside its pod; undefined for a broker. */
  readonly controller: NodeEndpoint | undefined;
  /** False on ZooKeeper. */
  readonly kraft: boolean;
  /** The voters of the metadata quorum. For a dynamic quorum, this contains every pod that could be a voter. */
  readonly voters: ReadonlyMap<number, NodeEndpoint>;
  /**
   * Set for a dynamic quorum. Contains the voters' listener name, and the ids in `voters` to query if none of the last
   * known voters remains.
   */
  readonly dynamic?: { readonly listener: string; readonly bootstrap: readonly number[] } | undefined;
  /** The node's TLS listeners, if any. */
  readonly encrypted?: readonly TlsListener[];
  /** Reads the current contents of the key store with the nodes' certificate. It is unset if no listener uses TLS. */
  readonly readKeystore?: () => string;
  /** The credentials and TLS options for connecting to other brokers, if they require any. */
  readonly peers?: Pick<NodeEndpoint, "login" | "tls">;
}

/**
 * Parses the text of a server.properties file.
 * @param file the file name for error messages
 * @throws Error that reports the missing or invalid key
 */
export function parseLocalKafkaNode(
  file: string,
  text: string,
  readSecret: (path: string) => string = (path) => readFileSync(path, "utf8"),
): LocalKafkaNode {
  const properties = parseSimpleProperties(file, text);
  const optional = (key: string) => properties.get(key)?.value;
  const id = optional("node.id") ?? optional("broker.id");
  if (id === undefined || !/^\d+$/.test(id)) {
    throw new Error(
      `${file}: found node.id ${id ?? "nowhere"}, expected a number; check that the init container finished`,
    );
  }
  const roles = (optional("process.roles") ?? "broker").split(",");
  const listeners = readListeners(optional("listeners") ?? "");
  const protocols = new Map(parsePairs(optional("listener.security.protocol.map") ?? ""));
  const readStoreFile = (key: string): string => {
    const path = optional(key);
    if (path === undefined) throw new Error(`${file}: expected ${key}, because a listener uses TLS`);
    return readSecret(path);
  };
  // A single PEM file contains both the key and the certificate.
  const tlsWithStores = (keystore: string, truststore: string) => () => {
    const pair = readStoreFile(keystore);
    return { ca: readStoreFile(truststore), key: pair, cert: pair };
  };
  const tls = tlsWithStores(KEYSTORE, TRUSTSTORE);
  const securityOptions = (name: string, mechanismKey: string): Pick<NodeEndpoint, "login" | "tls"> => {
    const protocol = protocols.get(name) ?? "PLAINTEXT";
    return {
      ...(protocol.endsWith("SSL") ? { tls } : {}),
      ...(protocol.startsWith("SASL") ? { login: listenerCredentials(name, mechanismKey) } : {}),
    };
  };
  const listenerCredentials = (name: string, mechanismKey: string): SidecarCredentials => {
    const mechanism = optional(mechanismKey) ?? "";
    const key = `listener.name.${name.toLowerCase()}.${mechanism.toLowerCase()}.sasl.jaas.config`;
    const { username, password } = parseJaasOptions(optional(key) ?? "") ?? {};
    if ((mechanism !== "SCRAM-SHA-512" && mechanism !== "PLAIN") || username === undefined || password === undefined) {
      throw new Error(`${file}: expected ${mechanismKey}, and a username and password in ${key}`);
    }
    const path = parseSecretFileReference(password);
    return { mechanism, username, password: path === undefined ? password : readSecret(path) };
  };
  // If the property lists several listeners, nodes connect to the first.
  const firstListenerName = (key: string): string => (optional(key) ?? "").split(",")[0] ?? "";
  const brokerEndpoint = (key: string, mechanismKey: string): NodeEndpoint => {
    const address = listeners.get(firstListenerName(key));
    if (!address)
      throw new Error(`${file}: found ${key} ${firstListenerName(key) || "nowhere"}, expected one of listeners`);
    return { ...address, ...securityOptions(firstListenerName(key), mechanismKey) };
  };
  const advertised = readListeners(optional("advertised.listeners") ?? "");
  // A listener's own property takes precedence over the node's.
  const listenerKey = (name: string, key: string): string => {
    const own = `listener.name.${name.toLowerCase()}.${key}`;
    return optional(own) === undefined ? key : own;
  };
  const encrypted = [...listeners]
    .filter(([name]) => protocols.get(name)?.endsWith("SSL"))
    .map(([name, { port }]): TlsListener => {
      const [keystore, truststore] = [listenerKey(name, KEYSTORE), listenerKey(name, TRUSTSTORE)];
      return {
        name,
        // Every listener binds to localhost, and connections to that name read the certificate without verifying it.
        host: "localhost",
        port,
        truststore: optional(truststore) ?? "",
        tls: tlsWithStores(keystore, truststore),
        certifiedHost: keystore === KEYSTORE ? undefined : advertised.get(name)?.host,
        ...(Object.values(CONNECTION_LIMIT_PROPERTY_KEYS).some(
          (key) => optional(listenerKey(name, key)) !== undefined,
        ) && { isLimited: true }),
      };
    });
  const isBroker = roles.includes("broker");
  const brokerSecurity = isBroker ? securityOptions(firstListenerName(BROKER_LISTENER), BROKER_MECHANISM_KEY) : {};
  // A broker-only node has no controller listener, but it has the same passwords.
  const voterSecurity = protocols.has(firstListenerName(CONTROLLER_LISTENERS))
    ? securityOptions(firstListenerName(CONTROLLER_LISTENERS), CONTROLLER_MECHANISM_KEY)
    : {};
  const isController = roles.includes("controller");
  const list = optional("controller.quorum.bootstrap.servers");
  const listed = list === undefined ? undefined : readBootstrap(list, Number(id), isController);
  const voters = listed ? possibleVoters(listed) : readVoters(optional("controller.quorum.voters") ?? "");
  return {
    id: Number(id),
    kraft: optional("process.roles") !== undefined,
    broker: isBroker ? brokerEndpoint(BROKER_LISTENER, BROKER_MECHANISM_KEY) : undefined,
    controller: isController ? brokerEndpoint(CONTROLLER_LISTENERS, CONTROLLER_MECHANISM_KEY) : undefined,
    voters: new Map([...voters].map(([voter, where]) => [voter, { ...where, ...voterSecurity }])),
    dynamic: listed && {
      listener: firstListenerName(CONTROLLER_LISTENERS),
      bootstrap: listed.map((pod) => pod.idBase + pod.ordinal),
    },
    peers: brokerSecurity,
    encrypted,
    ...(encrypted.length > 0 && { readKeystore: () => readStoreFile(KEYSTORE) }),
  };
}

const KEYSTORE = "ssl.keystore.location";
const TRUSTSTORE = "ssl.truststore.location";
const BROKER_LISTENER = "inter.broker.listener.name";
const CONTROLLER_LISTENERS = "controller.listener.names";
const BROKER_MECHANISM_KEY = "sasl.mechanism.inter.broker.protocol";
const CONTROLLER_MECHANISM_KEY = "sasl.mechanism.controller.protocol";

function parsePairs(text: string): (readonly [string, string])[] {
  return text.split(",").map((pair) => {
    const [name = "", value = ""] = pair.trim().split(":");
    return [name, value] as const;
  });
}

/** Parses `NAME://host:port,…`. An empty host means that the server listens on all interfaces. */
function readListeners(text: string): Map<string, NodeAddress> {
  const found = [...text.matchAll(/(\w+):\/\/([^,]*):(\d+)/g)];
  return new Map(found.map(([, name = "", host, port]) => [name, { host: host || "localhost", port: Number(port) }]));
}

/** More voters would slow down every metadata change. See the rule `quorum-too-large`. */
const MAX_VOTERS = 7;

interface ListedPod {
  readonly set: string;
  readonly ordinal: number;
  readonly domain: string;
  readonly port: number;
  /** The node id of the StatefulSet's first pod. A pod's id is this base plus its ordinal. */
  readonly idBase: number;
}

/**
 * @param list `<set>-<ordinal>.<domain>:<port>,…`. If it contains two StatefulSets, the first is the brokers, which
 * were the voters until dedicated controllers joined.
 */
function readBootstrap(list: string, id: number, isController: boolean): ListedPod[] {
  const pods = [...list.matchAll(/([^,]+?)-(\d+)(\.[^:,]+):(\d+)/g)];
  const [first, ...others] = new Set(pods.map(([, set]) => set));
  const isDedicated = id >= CONTROLLER_ID_BASE;
  const firstIdBase = firstNodeId(others.length === 0 && (isDedicated || !isController) ? "controllers" : "brokers");
  return pods.flatMap(([, set = "", ordinal, domain = "", port]) => {
    const idBase = set === first ? firstIdBase : firstNodeId("controllers");
    // Combined nodes list the dedicated controllers before these exist.
    return set === first || isDedicated ? [{ set, ordinal: Number(ordinal), domain, port: Number(port), idBase }] : [];
  });
}

/** Returns all possible pods of the listed StatefulSets, because a pod that is not listed may also be the leader. */
function possibleVoters(listed: readonly ListedPod[]): Map<number, NodeAddress> {
  const ordinals = Array.from({ length: MAX_VOTERS }, (_, ordinal) => ordinal);
  return new Map(
    listed.flatMap(({ set, domain, port, idBase }) =>
      ordinals.map((ordinal) => [idBase + ordinal, { host: `${set}-${ordinal}${domain}`, port }] as const),
    ),
  );
}

/** Parses `id@host:port,…`. */
function readVoters(text: string): Map<number, NodeAddress> {
  const found = [...text.matchAll(/(\d+)@([^,]+):(\d+)/g)];
  return new Map(found.map(([, id, host = "", port]) => [Number(id), { host, port: Number(port) }]));
}
