/** The addresses and properties that clients of the additional listeners need in addition to their credentials. */
import { isAnonymousListener, listAdditionalListeners } from "../../kafka/additionalListeners.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
import { additionalListenerProtocol, type SecurityProtocol } from "../../kafka/listeners.ts";
import type { KafkaClusterSpec } from "../brokers/cluster.ts";
import { brokerAddresses } from "../brokers/roles.ts";
import { type ExternalClientConfig, externalClientConfig } from "../externalAccess/clientSettings.ts";
import { listExternalListeners } from "../externalAccess/externalListeners.ts";
import { externalBrokerAddresses } from "../externalAccess/listener.ts";

export interface AdditionalClientConfig extends ExternalClientConfig {
  /** The key in `listeners.additional`. */
  readonly name: string;
  /** The comma-separated `host:port` addresses of all brokers. */
  readonly brokers: string;
  /** The CA whose certificates the listener requires. If this is undefined, clients log in with a password. */
  readonly clientCa?: string;
  /** The `security.protocol` of a listener whose clients do not log in at all. */
  readonly anonymousProtocol?: SecurityProtocol;
}

export function additionalClientConfigs(cluster: KafkaClusterSpec): AdditionalClientConfig[] {
  const ids = listBrokerIds(cluster);
  const externalListeners = listExternalListeners(cluster);
  return listAdditionalListeners(cluster.listeners).map((additional) => {
    const { name, port, certificate, clientCa } = additional;
    const external = externalListeners.find((listener) => listener.name === name);
    const config = external && externalClientConfig(external, ids);
    const identity = {
      name,
      ...(clientCa === undefined ? {} : { clientCa }),
      ...(isAnonymousListener(additional) && { anonymousProtocol: additionalListenerProtocol(additional) }),
    };
    if (config) return { ...config, ...identity, brokers: externalBrokerAddresses(external, ids) };
    const brokers = brokerAddresses(cluster, port);
    return { ...identity, brokers, bootstrap: brokers, properties: [], trustsClusterCa: certificate === undefined };
  });
}
