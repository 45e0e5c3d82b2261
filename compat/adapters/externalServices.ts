/** The Services and addresses for external clients, for brokers that are given by ordinal. */
import type * as pulumi from "@pulumi/pulumi";
import {
  type ExternalAccessSettings,
  externalBrokerHost,
  externalBrokerPort,
  toBrokerIds,
} from "../../components/externalAccess/listener.ts";
import {
  type ExternalAccessConfig,
  type ExternalServiceArgs,
  externalAccessObjects,
} from "../../components/externalAccess/objects.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { registerObjects } from "../../components/shared/register.ts";

export interface ServiceArgsByOrdinal extends Omit<ExternalServiceArgs, "brokers"> {
  readonly pods: readonly string[];
  readonly nodeIdBase: number;
}

export const hostByOrdinal = (access: ExternalAccessSettings, ordinal: number, nodeIdBase: number): string =>
  externalBrokerHost(access, access.hostTemplate === null ? ordinal : nodeIdBase + ordinal);

export const addressesByOrdinal = (access: ExternalAccessSettings, replicas: number, nodeIdBase: number): string =>
  toBrokerIds(replicas)
    .map((ordinal) => `${hostByOrdinal(access, ordinal, nodeIdBase)}:${externalBrokerPort(access, ordinal)}`)
    .join(",");

/** Only `{id}` depends on `nodeIdBase`. Node ports, list entries and resource ids follow the ordinal. */
export function objectsByOrdinal(access: ExternalAccessConfig, args: ServiceArgsByOrdinal): PlatformObject[] {
  const { pods, nodeIdBase } = args;
  const shift = <T>(list: readonly T[], filler: T): T[] => [...Array<T>(nodeIdBase).fill(filler), ...list];
  const byId: ExternalAccessConfig = {
    ...access,
    nodePorts: { ...access.nodePorts, first: (access.nodePorts.first ?? 0) - nodeIdBase },
    addresses: { ...access.addresses, brokers: shift(access.addresses.brokers, "") },
    brokerAnnotations: shift(access.brokerAnnotations ?? [], {}),
  };
  const brokers = pods.map((pod, ordinal) => ({ id: nodeIdBase + ordinal, pod }));
  const toOrdinal = (id: string): string => id.replace(/(?<=-broker-)\d+/, (n) => String(Number(n) - nodeIdBase));
  return externalAccessObjects(byId, { ...args, brokers }).map((object) => ({
    ...object,
    id: toOrdinal(object.id),
    ...("after" in object ? { after: object.after.map(toOrdinal) } : {}),
  }));
}

export interface ExternalServiceResourceArgs extends ServiceArgsByOrdinal {
  readonly parent: pulumi.Resource;
  readonly namespace: pulumi.Input<string>;
}

export function createExternalServices(
  name: string,
  access: ExternalAccessConfig,
  place: ExternalServiceResourceArgs,
): pulumi.Resource[] {
  const objects = objectsByOrdinal(access, place);
  const { resource } = registerObjects(place.parent, name, place.namespace, objects);
  return objects.map(({ id }) => resource(id));
}
