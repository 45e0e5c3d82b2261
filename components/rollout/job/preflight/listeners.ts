/**
 * Compares the listeners of the next settings with those of the running brokers. It asks the brokers, so it also protects
 * rendered manifests, for which no change rule runs.
 */
import {
  AclOperations,
  AclPermissionTypes,
  ConfigResourceTypes,
  ResourcePatternTypes,
  ResourceTypes,
} from "@platformatic/kafka";
import { describeUndeclaredAnonymousAcls } from "../../../../kafka/access/anonymousAcls.ts";
import { ANONYMOUS_MARKER_ACL } from "../../../../kafka/access/denials.ts";
import { ANONYMOUS_USER, EVERY_USER } from "../../../../kafka/access/platformUsers.ts";
import { additionalListenerKafkaName } from "../../../../kafka/additionalListeners.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeErrorCode } from "../../../../kafka/client/retry.ts";
import {
  canNodesHandshake,
  clusterTlsOffer,
  describeTlsOffer,
  suggestTlsStep,
  TLS_PROPERTY_KEYS,
  TLS_PROTOCOL_VERSIONS,
  type TlsOffer,
} from "../../../../kafka/security/listenerOptions.ts";
import { type ClosedEndpoint, findUnprotectedListener } from "../../../shared/runtime/closedPort.ts";

export interface ListenerChecks {
  /** The TLS versions and cipher suites of the Kafka nodes. It is set only if the stack chooses them. */
  readonly tls?: TlsOffer | undefined;
  /** All listeners of the next settings. Every stack needs them, because it may have just removed a listener without authentication. */
  readonly ports?: readonly ListenerPort[] | undefined;
  /** Whether the next settings have the plaintext mode. Defaults to false. */
  readonly hasPlaintextMode?: boolean | undefined;
  /** Set only if the stack has a listener without authentication. */
  readonly anonymous?: AnonymousListenerCheck | undefined;
}

export interface ListenerPort {
  /** The listener's name in Kafka. */
  readonly name: string;
  readonly port: number;
  /** Whether it is an additional listener without authentication. */
  readonly isAnonymous: boolean;
  /** If this is false for an additional listener, load balancers lead to its port. */
  readonly isInternal: boolean;
}

interface AnonymousListenerCheck {
  /** An endpoint that the network policies close to this Job. By default the policies are not tested. */
  readonly closed?: ClosedEndpoint | undefined;
}

interface RunningListener extends ListenerPort {
  readonly protocol: string;
}

const REPLICATION_LISTENER_KEY = "inter.broker.listener.name";

type BrokerProperties = ReadonlyMap<string, string | null | undefined>;

/** Returns why the brokers must not restart with the next listeners, or undefined if they may. */
export async function findListenerBlocker(
  cluster: KafkaClusterClient,
  { tls, ports = [], hasPlaintextMode = false, anonymous }: ListenerChecks,
): Promise<string | undefined> {
  const brokers = await readBrokerProperties(cluster);
  // Without a choice, nodes that use TLS among each other return to the defaults.
  const split = (tls ? brokers : brokers.filter(replicatesOverTls))
    .map((broker) => findTlsSplit(broker, tls ?? clusterTlsOffer({})))
    .find((problem) => problem !== undefined);
  if (split !== undefined) return split;
  const running = brokers.flatMap(listRunningListeners);
  const open = running.find(({ isAnonymous }) => isAnonymous);
  const conflict =
    findPortHandover(running, ports) ?? (open && hasPlaintextMode ? describePlaintextOpening(open) : undefined);
  // Once a listener is open, any other refusal would only hold up the deployment that repairs the cluster.
  if (conflict !== undefined || open || !anonymous) return conflict;
  return (
    findPlaintextMode(running) ??
    (await findUndeclaredAcls(cluster)) ??
    (anonymous.closed && (await findUnprotectedListener(anonymous.closed)))
  );
}

/** Skips a broker that does not answer, because the deployment may be what repairs it. */
async function readBrokerProperties(cluster: KafkaClusterClient): Promise<BrokerProperties[]> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const answers = await Promise.allSettled(
    brokers.map((broker) => {
      const resource = {
        resourceType: ConfigResourceTypes.BROKER,
        resourceName: String(broker.nodeId),
        configurationKeys: null,
      };
      return cluster.call(broker, "DescribeConfigs", [resource], false, false);
    }),
  );
  return answers
    .flatMap((answer) => (answer.status === "fulfilled" ? answer.value.results : []))
    .map(({ configs }) => new Map(configs.map(({ name, value }) => [name, value])));
}

const readList = (broker: BrokerProperties, key: string): string[] =>
  (broker.get(key) ?? "").split(",").filter((item) => item !== "");

function findTlsSplit(broker: BrokerProperties, next: TlsOffer): string | undefined {
  const versions = readList(broker, TLS_PROPERTY_KEYS.tlsVersions);
  const running = {
    tlsVersions: TLS_PROTOCOL_VERSIONS.filter((version) => versions.includes(version)),
    cipherSuites: readList(broker, TLS_PROPERTY_KEYS.cipherSuites),
  };
  // A broker without TLS has no list of suites.
  if (running.cipherSuites.length === 0 || canNodesHandshake(running, next)) return undefined;
  return `a broker runs with ${describeTlsOffer(running)}, so it could not connect to a node with ${describeTlsOffer(next)}; ${suggestTlsStep(running, next)}`;
}

function protocolOf(broker: BrokerProperties, listener: string | null | undefined): string {
  const entries = readList(broker, "listener.security.protocol.map").map((entry) => entry.split(":"));
  return entries.find(([name]) => name === listener)?.[1] ?? "";
}

const replicatesOverTls = (broker: BrokerProperties): boolean =>
  protocolOf(broker, broker.get(REPLICATION_LISTENER_KEY)).endsWith("SSL");

/** Parses a list whose entries have the form `NAME://host:port`. */
const readEndpoints = (broker: BrokerProperties, key: string) =>
  readList(broker, key).map((entry) => {
    const [, name = "", host, port] = /^(\w+):\/\/(.*):(.*)$/.exec(entry) ?? [];
    return { name, host, port: Number(port) };
  });

function listRunningListeners(broker: BrokerProperties): RunningListener[] {
  const hosts = new Map(readEndpoints(broker, "advertised.listeners").map(({ name, host }) => [name, host]));
  const podHost = hosts.get(broker.get(REPLICATION_LISTENER_KEY) ?? "");
  return readEndpoints(broker, "listeners").map(({ name, port }) => {
    const protocol = protocolOf(broker, name);
    const needsCertificate = broker.get(`listener.name.${name.toLowerCase()}.ssl.client.auth`) === "required";
    const isAnonymous =
      name.startsWith(additionalListenerKafkaName("")) && !protocol.startsWith("SASL") && !needsCertificate;
    return { name, port, protocol, isAnonymous, isInternal: hosts.get(name) === podHost };
  });
}

/** The Services and network policies of both listeners lead to the port until all brokers have restarted. */
function findPortHandover(running: readonly ListenerPort[], next: readonly ListenerPort[]): string | undefined {
  const nextByPort = new Map(next.map((listener) => [listener.port, listener]));
  const describe = ({ name, isAnonymous }: ListenerPort) => `${name}${isAnonymous ? " without authentication" : ""}`;
  for (const before of running) {
    const after = nextByPort.get(before.port);
    if (after === undefined || !(before.isAnonymous || after.isAnonymous)) continue;
    if (before.name === after.name && [before, after].every(({ isAnonymous, isInternal }) => isAnonymous || isInternal))
      continue;
    return `port ${before.port} would pass from the listener ${describe(before)} to the listener ${describe(after)}, so the sources of both could connect without a login; choose another port, or remove the old listener in a separate deployment first`;
  }
  return undefined;
}

const describePlaintextOpening = ({ name }: ListenerPort): string =>
  `a broker still has the listener ${name} without authentication, whose clients would be super users in the plaintext mode; remove the listener in one deployment, and open the plaintext mode in the next`;

function findPlaintextMode(running: readonly RunningListener[]): string | undefined {
  const open = running.find(({ protocol }) => protocol === "PLAINTEXT");
  return (
    open &&
    `a broker still has the listener ${open.name} of the plaintext mode, in which the anonymous user is a super user; close the plaintext mode in one deployment, and add the listener without authentication in the next`
  );
}

/** The reconcile Job runs only after the brokers have restarted, so these ACLs would apply as soon as the port opens. */
async function findUndeclaredAcls(cluster: KafkaClusterClient): Promise<string | undefined> {
  for (const user of [ANONYMOUS_USER, EVERY_USER]) {
    const { errorCode, errorMessage, resources } = await cluster.call("any", "DescribeAcls", {
      resourceType: ResourceTypes.ANY,
      resourceName: null,
      resourcePatternType: ResourcePatternTypes.ANY,
      principal: `User:${user}`,
      host: null,
      operation: AclOperations.ANY,
      permissionType: AclPermissionTypes.ANY,
    });
    if (errorCode !== 0) throw new Error(`ACLs of User:${user}: ${describeErrorCode(errorCode, errorMessage)}`);
    // The drift check may already have applied `users.anonymous`, for example after a deployment that failed.
    if (resources.some(({ acls }) => acls.some(({ host }) => host === ANONYMOUS_MARKER_ACL.host))) continue;
    const names = resources
      .filter(({ acls }) => acls.some(({ permissionType }) => permissionType === AclPermissionTypes.ALLOW))
      .map(({ resourceName }) => `on ${JSON.stringify(resourceName)}`);
    if (names.length > 0) return describeUndeclaredAnonymousAcls(user, names);
  }
  return undefined;
}
