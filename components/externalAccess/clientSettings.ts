/** What a client outside the cluster is configured with, beside its login. */
import type { Property } from "../../kafka/properties.ts";
import { nodeIdBase } from "../../kafka/quorum.ts";
import { externalBrokers, externalPort } from "./listener.ts";
import type { ExternalServices } from "./objects.ts";

export interface ExternalClients {
  /** `host:port`, separated by commas. */
  readonly bootstrap: string;
  /** In the words of the Java client. */
  readonly properties: readonly Property[];
  /** False where the listener has a certificate of its own, which clients check against the roots of their system. */
  readonly trustsClusterCa: boolean;
}

/** Load balancers drop idle connections without telling either side, those of AWS after 350 s: the client closes them first. */
const IDLE: Property = ["connections.max.idle.ms", "240000"];

/** With the defaults a client waits five minutes for a silent cluster before it resolves the bootstrap host again, and records fail after two. */
const FAILOVER: readonly Property[] = [
  ["metadata.recovery.strategy", "rebootstrap"],
  ["metadata.recovery.rebootstrap.trigger.ms", "15000"],
  ["socket.connection.setup.timeout.ms", "3000"],
  ["socket.connection.setup.timeout.max.ms", "5000"],
  ["request.timeout.ms", "10000"],
  // Producers wait until the DNS record has moved.
  ["delivery.timeout.ms", "600000"],
  ["max.block.ms", "600000"],
];

/** Undefined where there is no access from outside. */
export function externalClients(access: ExternalServices, replicas: number): ExternalClients | undefined {
  if (!access.enabled) return undefined;
  const { sharedHost = null, certificate = null } = access;
  const host = sharedHost ?? access.bootstrapHost;
  // Null where Kubernetes chooses it.
  const port = access.type === "nodePort" ? access.nodePorts.bootstrap : externalPort(access, 0);
  const brokers = externalBrokers(access, replicas, nodeIdBase("brokers"));
  return {
    bootstrap: host === null || port === null ? brokers : `${host}:${port}`,
    properties: [IDLE, ...(sharedHost === null ? [] : FAILOVER)],
    trustsClusterCa: certificate === null,
  };
}
