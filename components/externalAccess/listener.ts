/**
 * Computes the addresses for external access. Each broker needs a separate Service, because a client must reach the
 * broker that leads a partition. Load balancer addresses are unknown in advance, so brokers advertise either DNS names
 * from a template or reserved addresses.
 */

import { POD_CONFIG_PLACEHOLDERS } from "../../kafka/listeners.ts";
import type { ExternalAccessSettings } from "../shared/ports.ts";

export type { ExternalAccessSettings };

const ID_PLACEHOLDER = "{id}";

/** The port on which OpenShift's routers accept TLS, unless an administrator has published them on another port. */
const ROUTER_TLS_PORT = 443;

/** Returns whether the template gives each broker a different host. */
export const hasBrokerIdPlaceholder = (template: string): boolean => template.includes(ID_PLACEHOLDER);

/** The ids of some brokers. A number stands for that many brokers with ids from 0, as in a stack without pools. */
export type BrokerIdsOrCount = number | readonly number[];

export const toBrokerIds = (brokers: BrokerIdsOrCount): readonly number[] =>
  typeof brokers === "number" ? Array.from({ length: brokers }, (_, id) => id) : brokers;

/** Returns the host that a broker advertises. */
export const externalBrokerHost = (access: ExternalAccessSettings, id: number): string =>
  access.hostTemplate?.replaceAll(ID_PLACEHOLDER, String(id)) ?? access.addresses.brokers[id] ?? "";

/** Returns every host that an external certificate must cover: the broker hosts, followed by the bootstrap hosts. */
export function allExternalHosts(
  access: ExternalAccessSettings & { readonly bootstrapHost: string | null; readonly sharedHost?: string | null },
  brokers: BrokerIdsOrCount,
): string[] {
  if (!access.enabled) return [];
  const brokerHosts = toBrokerIds(brokers).map((id) => externalBrokerHost(access, id));
  return [...brokerHosts, access.bootstrapHost ?? "", access.sharedHost ?? ""].filter((host) => host !== "");
}

/**
 * Returns the host for the shared server.properties, with a placeholder that the init script fills in for each broker.
 */
export const externalHostPlaceholder = ({ hostTemplate }: ExternalAccessSettings): string =>
  hostTemplate?.replaceAll(ID_PLACEHOLDER, POD_CONFIG_PLACEHOLDERS.nodeId) ?? POD_CONFIG_PLACEHOLDERS.externalHost;

/** Returns the port that a broker advertises to external clients. */
export function externalBrokerPort(access: ExternalAccessSettings, id: number): number {
  if (access.type === "nodePort") return (access.nodePorts.first ?? 0) + id;
  return access.advertisedPort ?? (access.type === "route" ? ROUTER_TLS_PORT : access.port);
}

/** Returns the comma-separated external `host:port` addresses of the brokers. */
export function externalBrokerAddresses(access: ExternalAccessSettings, brokers: BrokerIdsOrCount): string {
  return toBrokerIds(brokers)
    .map((id) => `${externalBrokerHost(access, id)}:${externalBrokerPort(access, id)}`)
    .join(",");
}

/** Returns whether a gateway is configured. Its routes may exist alongside load balancers, to prepare a switch. */
export const usesGateway = ({
  enabled,
  type,
  gateway,
}: ExternalAccessSettings & { readonly gateway: object | null }): boolean =>
  enabled && (type === "gateway" || gateway !== null);

export const usesOpenShiftRoutes = ({ enabled, type }: ExternalAccessSettings): boolean => enabled && type === "route";

/** Returns whether all clients connect to one proxy, which selects a broker by the host name in the TLS handshake. */
export const isRoutedByHost = ({ type }: Pick<ExternalAccessSettings, "type">): boolean =>
  type === "gateway" || type === "route";

/** Returns the hosts that have an OpenShift Route, in the Routes' spelling. */
export const listOpenShiftRouteHosts = (
  access: Parameters<typeof allExternalHosts>[0],
  brokers: BrokerIdsOrCount,
): string[] => (usesOpenShiftRoutes(access) ? allExternalHosts(access, brokers).map((host) => host.toLowerCase()) : []);

/** Returns the name of the external Service for the bootstrap Service or for a broker pod. */
export const externalServiceName = (baseName: string): string => `${baseName}-external`;

/** Returns the same name for any listener. Only an additional listener has a `name`. */
export const listenerServiceName = ({ name }: { readonly name?: string | undefined }, baseName: string): string =>
  name === undefined ? externalServiceName(baseName) : `${externalServiceName(baseName)}-${name}`;
