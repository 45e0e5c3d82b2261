/** Who the sidecar stands beside, read from the properties that its server runs with: a cluster that grows changes no sidecar. */
import { readFileSync } from "node:fs";
import { readJaasOptions } from "../../../kafka/access/readJava.ts";
import { parseProperties } from "../../../kafka/propertiesFile.ts";
import { CONTROLLER_ID_BASE, nodeIdBase } from "../../../kafka/quorum.ts";
import { referencedFile } from "../../../kafka/security/secretFiles.ts";
import type { Address, BrokerEndpoint, Login } from "./protocol/requests.ts";

/** A listener with TLS, at its address from inside the pod. */
export interface TlsListener extends Address {
  readonly name: string;
  /** Path of the file with the CAs that it trusts. */
  readonly truststore: string;
  /** What its files hold now. */
  readonly tls: () => { readonly ca: string; readonly key: string; readonly cert: string };
  /** The host that it advertises, where it has a key store of its own; undefined where it has the node's. */
  readonly certifiedHost: string | undefined;
}

export interface KafkaNode {
  readonly id: number;
  /** Address of the node as a broker, from inside its pod; undefined for a controller. */
  readonly broker: BrokerEndpoint | undefined;
  /** Address of the node as a controller, from inside its pod; undefined for a broker. */
  readonly controller: BrokerEndpoint | undefined;
  /** False on ZooKeeper. */
  readonly kraft: boolean;
  /** Every voter of the metadata quorum; where their set can change, the pods that may be among them. */
  readonly voters: ReadonlyMap<number, BrokerEndpoint>;
  /** Of a quorum whose voters can change: the listener by which nodes reach them, and those of `voters` to ask when none of the last ones votes any more. */
  readonly dynamic?: { readonly listener: string; readonly bootstrap: readonly number[] } | undefined;
  /** Its listeners with TLS; default: none. */
  readonly encrypted?: readonly TlsListener[];
  /** What other brokers ask of whoever wants in; default: nothing. */
  readonly peers?: Pick<BrokerEndpoint, "login" | "tls">;
}

/**
 * @param file name used in messages
 * @throws Error that names the key that is missing or cannot be used
 */
export function readNode(
  file: string,
  text: string,
  readSecret: (path: string) => string = (path) => readFileSync(path, "utf8"),
): KafkaNode {
  const properties = parseProperties(file, text);
  const optional = (key: string) => properties.get(key)?.value;
  const id = optional("node.id") ?? optional("broker.id");
  if (id === undefined || !/^\d+$/.test(id)) {
    throw new Error(
      `${file}: found node.id ${id ?? "nowhere"}, expected a number: was the init script's work cut short?`,
    );
  }
  const roles = (optional("process.roles") ?? "broker").split(",");
  const listeners = readListeners(optional("listeners") ?? "");
  const protocols = new Map(pairs(optional("listener.security.protocol.map") ?? ""));
  const stored = (key: string): string => {
    const path = optional(key);
    if (path === undefined) throw new Error(`${file}: expected ${key}, as a listener speaks TLS`);
    return readSecret(path);
  };
  // One file holds key and certificate; each is looked for in it.
  const tlsBy = (keystore: string) => () => {
    const pair = stored(keystore);
    return { ca: stored(TRUSTSTORE), key: pair, cert: pair };
  };
  const tls = tlsBy(KEYSTORE);
  const lock = (name: string, mechanismKey: string): Pick<BrokerEndpoint, "login" | "tls"> => {
    const protocol = protocols.get(name) ?? "PLAINTEXT";
    return {
      ...(protocol.endsWith("SSL") ? { tls } : {}),
      ...(protocol.startsWith("SASL") ? { login: loginAt(name, mechanismKey) } : {}),
    };
  };
  const loginAt = (name: string, mechanismKey: string): Login => {
    const mechanism = optional(mechanismKey) ?? "";
    const key = `listener.name.${name.toLowerCase()}.${mechanism.toLowerCase()}.sasl.jaas.config`;
    const { username, password } = readJaasOptions(optional(key) ?? "") ?? {};
    if ((mechanism !== "SCRAM-SHA-512" && mechanism !== "PLAIN") || username === undefined || password === undefined) {
      throw new Error(`${file}: expected ${mechanismKey}, and in ${key} a username and a password`);
    }
    const path = referencedFile(password);
    return { mechanism, username, password: path === undefined ? password : readSecret(path) };
  };
  // Of several the first is the one that nodes dial.
  const named = (key: string): string => (optional(key) ?? "").split(",")[0] ?? "";
  const brokerEndpoint = (key: string, mechanismKey: string): BrokerEndpoint => {
    const address = listeners.get(named(key));
    if (!address) throw new Error(`${file}: found ${key} ${named(key) || "nowhere"}, expected one of listeners`);
    return { ...address, ...lock(named(key), mechanismKey) };
  };
  const advertised = readListeners(optional("advertised.listeners") ?? "");
  const encrypted = [...listeners]
    .filter(([name]) => protocols.get(name)?.endsWith("SSL"))
    .map(([name, { port }]): TlsListener => {
      const own = `listener.name.${name.toLowerCase()}.${KEYSTORE}`;
      const hasOwn = optional(own) !== undefined;
      return {
        name,
        // Each listens there, and under this name its certificate is looked at without being verified.
        host: "localhost",
        port,
        truststore: optional(TRUSTSTORE) ?? "",
        tls: hasOwn ? tlsBy(own) : tls,
        certifiedHost: hasOwn ? advertised.get(name)?.host : undefined,
      };
    });
  const isBroker = roles.includes("broker");
  const brokerLock = isBroker ? lock(named(BROKER_LISTENER), OF_BROKERS) : {};
  // A broker that is no controller has no such listener of its own, and the same passwords.
  const voterLock = protocols.has(named(CONTROLLER_LISTENERS)) ? lock(named(CONTROLLER_LISTENERS), OF_CONTROLLERS) : {};
  const isController = roles.includes("controller");
  const list = optional("controller.quorum.bootstrap.servers");
  const listed = list === undefined ? undefined : readBootstrap(list, Number(id), isController);
  const voters = listed ? possibleVoters(listed) : readVoters(optional("controller.quorum.voters") ?? "");
  return {
    id: Number(id),
    kraft: optional("process.roles") !== undefined,
    broker: isBroker ? brokerEndpoint(BROKER_LISTENER, OF_BROKERS) : undefined,
    controller: isController ? brokerEndpoint(CONTROLLER_LISTENERS, OF_CONTROLLERS) : undefined,
    voters: new Map([...voters].map(([voter, where]) => [voter, { ...where, ...voterLock }])),
    dynamic: listed && {
      listener: named(CONTROLLER_LISTENERS),
      bootstrap: listed.map((pod) => pod.idBase + pod.ordinal),
    },
    peers: brokerLock,
    encrypted,
  };
}

const KEYSTORE = "ssl.keystore.location";
const TRUSTSTORE = "ssl.truststore.location";
const BROKER_LISTENER = "inter.broker.listener.name";
const CONTROLLER_LISTENERS = "controller.listener.names";
const OF_BROKERS = "sasl.mechanism.inter.broker.protocol";
const OF_CONTROLLERS = "sasl.mechanism.controller.protocol";

function pairs(text: string): (readonly [string, string])[] {
  return text.split(",").map((pair) => {
    const [name = "", value = ""] = pair.trim().split(":");
    return [name, value] as const;
  });
}

/** `NAME://host:port,…`; without a host the server listens on all interfaces. */
function readListeners(text: string): Map<string, Address> {
  const found = [...text.matchAll(/(\w+):\/\/([^,]*):(\d+)/g)];
  return new Map(found.map(([, name = "", host, port]) => [name, { host: host || "localhost", port: Number(port) }]));
}

/** More voters than these slow down every change of metadata, see the rule quorum-too-large. */
const MOST_VOTERS = 7;

interface ListedPod {
  readonly set: string;
  readonly ordinal: number;
  readonly domain: string;
  readonly port: number;
  /** Id of the set's first pod: ids and names count up alike. */
  readonly idBase: number;
}

/** @param list `<set>-<ordinal>.<domain>:<port>,…`; of two sets the brokers' comes first, which has voted until the controllers of the other one joined */
function readBootstrap(list: string, id: number, isController: boolean): ListedPod[] {
  const pods = [...list.matchAll(/([^,]+?)-(\d+)(\.[^:,]+):(\d+)/g)];
  const [first, ...others] = new Set(pods.map(([, set]) => set));
  const isDedicated = id >= CONTROLLER_ID_BASE;
  const ofFirst = nodeIdBase(others.length === 0 && (isDedicated || !isController) ? "controllers" : "brokers");
  return pods.flatMap(([, set = "", ordinal, domain = "", port]) => {
    const idBase = set === first ? ofFirst : nodeIdBase("controllers");
    // Nodes that vote beside their brokers' work list controllers before there are any.
    return set === first || isDedicated ? [{ set, ordinal: Number(ordinal), domain, port: Number(port), idBase }] : [];
  });
}

/** Any pod of these sets may lead, also one that the list leaves out. */
function possibleVoters(listed: readonly ListedPod[]): Map<number, Address> {
  const ordinals = Array.from({ length: MOST_VOTERS }, (_, ordinal) => ordinal);
  return new Map(
    listed.flatMap(({ set, domain, port, idBase }) =>
      ordinals.map((ordinal) => [idBase + ordinal, { host: `${set}-${ordinal}${domain}`, port }] as const),
    ),
  );
}

/** `id@host:port,…`. */
function readVoters(text: string): Map<number, Address> {
  const found = [...text.matchAll(/(\d+)@([^,]+):(\d+)/g)];
  return new Map(found.map(([, id, host = "", port]) => [Number(id), { host, port: Number(port) }]));
}
