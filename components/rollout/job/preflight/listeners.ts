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
import { ANONYMOUS_USER, EVERY_USER } from "../../../../kafka/access/platformUsers.ts";
import { additionalListenerKafkaName } from "../../../../kafka/additionalListeners.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeErrorCode } from "../../../../kafka/client/retry.ts";
import {
  canNodesHandshake,
  describeTlsOffer,
  suggestTlsStep,
  TLS_PROPERTY_KEYS,
  TLS_PROTOCOL_VERSIONS,
  type TlsOffer,
} from "../../../../kafka/security/listenerOptions.ts";
import { type ClosedEndpoint, findNetworkObstacle } from "../../../shared/runtime/closedPort.ts";

export interface ListenerChecks {
  /** The TLS versions and cipher suites of the Kafka nodes. It is set only if the stack chooses them. */
  readonly tls?: TlsOffer | undefined;
  /** Set only if the stack has a listener without authentication. */
  readonly anonymous?: AnonymousListenerCheck | undefined;
}

interface AnonymousListenerCheck {
  /** An endpoint that the network policies close to this Job. By default the policies are not tested. */
  readonly closed?: ClosedEndpoint | undefined;
}

type BrokerProperties = ReadonlyMap<string, string | null | undefined>;

/** Returns why the brokers must not restart with the next listeners, or undefined if they may. */
export async function findListenerBlocker(
  cluster: KafkaClusterClient,
  { tls, anonymous }: ListenerChecks,
): Promise<string | undefined> {
  if (!tls && !anonymous) return undefined;
  const brokers = await readBrokerProperties(cluster);
  const split = tls && brokers.map((broker) => findTlsSplit(broker, tls)).find((problem) => problem !== undefined);
  // Once a listener is open, a refusal would only hold up the deployment that closes it or repairs the cluster.
  if (split !== undefined || !anonymous || brokers.some(hasAnonymousListener)) return split;
  return (await findUndeclaredAcls(cluster)) ?? (await findUnenforcedPolicies(anonymous));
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

function hasAnonymousListener(broker: BrokerProperties): boolean {
  return readList(broker, "listener.security.protocol.map").some((entry) => {
    const [name = "", protocol = ""] = entry.split(":");
    const needsCertificate = broker.get(`listener.name.${name.toLowerCase()}.ssl.client.auth`) === "required";
    return name.startsWith(additionalListenerKafkaName("")) && !protocol.startsWith("SASL") && !needsCertificate;
  });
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
      permissionType: AclPermissionTypes.ALLOW,
    });
    if (errorCode !== 0) throw new Error(`ACLs of User:${user}: ${describeErrorCode(errorCode, errorMessage)}`);
    const names = resources.map(({ resourceName }) => `on ${JSON.stringify(resourceName)}`);
    if (names.length > 0) return describeUndeclaredAnonymousAcls(user, names);
  }
  return undefined;
}

async function findUnenforcedPolicies({ closed }: AnonymousListenerCheck): Promise<string | undefined> {
  if (closed === undefined || (await findNetworkObstacle(closed)) !== undefined) return undefined;
  return `this Job reached ${closed.host}:${closed.port}, although the network policies should block it, so any pod could use the listener without authentication; enable enforcement in the cluster's network plugin (docs/security/network-policies.md#enforcement)`;
}
