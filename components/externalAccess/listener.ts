/**
 * Access from outside the cluster: a listener of its own, and for each broker a Service of its own, as a client must reach
 * the very broker that leads a partition. Addresses of load balancers are unknown before they exist, so brokers advertise
 * names by a template, and DNS leads those to the Services; or addresses that were reserved beforehand.
 */

import { PLACEHOLDERS } from "../../kafka/listeners.ts";
import { nodeIdBase } from "../../kafka/quorum.ts";
import type { ExternalAccess } from "../shared/ports.ts";

export type { ExternalAccess };

const ID = "{id}";

/** Whether the template gives each broker a host of its own. */
export const hostsDiffer = (template: string): boolean => template.includes(ID);

/** Host that a broker advertises. @param nodeIdBase id of ordinal 0 */
export const externalHost = (access: ExternalAccess, ordinal: number, nodeIdBase: number): string =>
  access.hostTemplate?.replaceAll(ID, String(nodeIdBase + ordinal)) ?? access.addresses.brokers[ordinal] ?? "";

/** Every host by which clients outside reach the brokers, as certificates need them: each broker's, then those to bootstrap from. */
export function externalHosts(
  access: ExternalAccess & { readonly bootstrapHost: string | null; readonly sharedHost?: string | null },
  replicas: number,
): string[] {
  if (!access.enabled) return [];
  const brokers = Array.from({ length: replicas }, (_, ordinal) =>
    externalHost(access, ordinal, nodeIdBase("brokers")),
  );
  return [...brokers, access.bootstrapHost ?? "", access.sharedHost ?? ""].filter((host) => host !== "");
}

/** A broker's host for the properties that all brokers share: the init script puts in what differs. */
export const sharedExternalHost = ({ hostTemplate }: ExternalAccess): string =>
  hostTemplate?.replaceAll(ID, PLACEHOLDERS.nodeId) ?? PLACEHOLDERS.externalHost;

/** Port that a broker advertises, which clients dial. @param ordinal of its pod */
export function externalPort(access: ExternalAccess, ordinal: number): number {
  return access.type === "nodePort" ? (access.nodePorts.first ?? 0) + ordinal : (access.advertisedPort ?? access.port);
}

/** All brokers as clients outside dial them, `host:port` separated by commas. @param nodeIdBase id of ordinal 0 */
export function externalBrokers(access: ExternalAccess, replicas: number, nodeIdBase: number): string {
  return Array.from(
    { length: replicas },
    (_, ordinal) => `${externalHost(access, ordinal, nodeIdBase)}:${externalPort(access, ordinal)}`,
  ).join(",");
}

/** Whether clients come through a gateway, or will: routes may stand beside load balancers. */
export const usesGateway = ({
  enabled,
  type,
  gateway,
}: ExternalAccess & { readonly gateway: object | null }): boolean =>
  enabled && (type === "gateway" || gateway !== null);

/** Names of the Services: the bootstrap one, or that of a broker's pod. */
export const externalService = (of: string): string => `${of}-external`;
