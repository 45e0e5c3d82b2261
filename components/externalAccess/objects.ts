/** How clients outside the cluster reach the brokers: a Service to bootstrap from and one for each broker, and a gateway's routes to them. */

import type { types } from "@pulumi/kubernetes";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { withoutAwait } from "../shared/partObjects.ts";
import { type ExternalAccess, externalHost, externalPort, externalService } from "./listener.ts";
import { type GatewayChoice, type Route, routeObject, WITHOUT_DNS_RECORD } from "./routes.ts";

export interface ExternalServices extends ExternalAccess {
  /** Host of the bootstrap Service; null for none that the program knows of. */
  readonly bootstrapHost: string | null;
  /** Second bootstrap host, which a standby cluster has too. Default none. */
  readonly sharedHost?: string | null;
  /** Gateway that gets a route for each host. Default none. */
  readonly gateway?: GatewayChoice | null;
  /** Certificate of the external listener. Default the nodes' own. */
  readonly certificate?: {
    readonly issuer: { readonly name: string; readonly kind: string; readonly group?: string | undefined };
    readonly wildcard?: boolean | undefined;
  } | null;
  /** Annotations of every Service, or of every route with type gateway; `{host}` stands for the host that leads to it. */
  readonly annotations: Readonly<Record<string, string>>;
  /** Networks that load balancers let in, as CIDR; empty for all. */
  readonly sourceRanges: readonly string[];
  /** Addresses to ask of the load balancers' provider; by ordinal. */
  readonly addresses: { readonly bootstrap: string | null; readonly brokers: readonly string[] };
  /** `Local` keeps the address of the client and saves a hop, where the balancer asks nodes whether they have the pod. */
  readonly trafficPolicy: "Cluster" | "Local";
}

export interface ExternalServiceArgs {
  readonly labels: Labels;
  /** Name of the client Service, and of the broker pods by ordinal. */
  readonly bootstrap: string;
  readonly pods: readonly string[];
  readonly nodeIdBase: number;
  /** Selects every broker. */
  readonly selector: Readonly<Record<string, string>>;
}

interface Target {
  readonly suffix: string;
  readonly service: string;
  readonly host: string | null;
  readonly address: string | null;
  readonly nodePort: number | null;
  readonly selector: Readonly<Record<string, string>>;
  /** A client that was sent to a broker must reach it, ready or not; one that looks for any wants a ready one. */
  readonly whenReadyOnly: boolean;
}

export function externalObjects(access: ExternalServices, place: ExternalServiceArgs): PlatformObject[] {
  const { gateway } = access;
  const bootstrap: Target = {
    suffix: "external-bootstrap",
    service: externalService(place.bootstrap),
    host: access.bootstrapHost,
    address: access.addresses.bootstrap,
    nodePort: access.nodePorts.bootstrap,
    selector: place.selector,
    whenReadyOnly: true,
  };
  const targets: Target[] = [
    bootstrap,
    ...place.pods.map((pod, ordinal) => ({
      suffix: `external-broker-${ordinal}`,
      service: externalService(pod),
      host: externalHost(access, ordinal, place.nodeIdBase),
      address: access.addresses.brokers[ordinal] ?? null,
      nodePort: access.type === "nodePort" ? externalPort(access, ordinal) : null,
      selector: { "statefulset.kubernetes.io/pod-name": pod },
      whenReadyOnly: false,
    })),
  ];
  const services = targets.map(
    (target): PlatformObject => ({
      kind: "Service",
      id: target.suffix,
      name: target.service,
      labels: place.labels,
      annotations: { ...(access.type === "gateway" ? {} : annotations(access, target.host)), ...withoutAwait },
      body: { spec: spec(access, target) },
    }),
  );
  if (!gateway) return services;
  const routes = [...targets.flatMap((target) => routesTo(access, target)), ...sharedRoute(access, bootstrap)];
  return [...services, ...routes.map((route) => routeObject(gateway, route, place.labels))];
}

function clientRoute(access: ExternalServices, { suffix, service }: Target, host: string): Route {
  const sectionName = access.gateway?.listener;
  const port = externalPort(access, 0);
  // Only where it must: the port of a Gateway's listener may differ from the one that its load balancer has.
  const apartFromMirror = access.mirrorPort ? { port } : {};
  return {
    id: `${suffix}-route`,
    name: service,
    host,
    annotations: access.type === "gateway" ? annotations(access, host) : {},
    listener: sectionName === undefined ? apartFromMirror : { sectionName },
    service: { id: suffix, name: service, port },
  };
}

function routesTo(access: ExternalServices, target: Target): Route[] {
  if (target.host === null) return [];
  const route = clientRoute(access, target, target.host);
  const port = access.mirrorPort;
  if (!port) return [route];
  const service = { ...route.service, port };
  return [route, { ...route, id: `${route.id}-mirror`, name: `${route.name}-mirror`, listener: { port }, service }];
}

/** Two clusters have this host, and a failover decides which of them its DNS record leads to. */
function sharedRoute(access: ExternalServices, bootstrap: Target): Route[] {
  if (!access.sharedHost) return [];
  const route = clientRoute(access, bootstrap, access.sharedHost);
  return [{ ...route, id: `${route.id}-shared`, name: `${route.name}-shared`, annotations: WITHOUT_DNS_RECORD }];
}

const SERVICE_TYPES = { loadBalancer: "LoadBalancer", nodePort: "NodePort", gateway: "ClusterIP" } as const;

function spec(access: ExternalServices, target: Target): types.input.core.v1.ServiceSpec {
  const { type, mirrorPort, sourceRanges } = access;
  const balanced = type === "loadBalancer";
  const portOf = (name: string, port: number) => ({ name, port, targetPort: name, protocol: "TCP" });
  return {
    type: SERVICE_TYPES[type],
    ...(type === "gateway" ? {} : { externalTrafficPolicy: access.trafficPolicy }),
    publishNotReadyAddresses: !target.whenReadyOnly,
    selector: target.selector,
    ports: [
      {
        ...portOf("tcp-external", type === "nodePort" ? access.port : externalPort(access, 0)),
        ...(type === "nodePort" && target.nodePort !== null ? { nodePort: target.nodePort } : {}),
      },
      ...(mirrorPort ? [portOf("tcp-mirror", mirrorPort)] : []),
    ],
    ...(balanced && sourceRanges.length > 0 ? { loadBalancerSourceRanges: [...sourceRanges] } : {}),
    ...(balanced && target.address !== null ? { loadBalancerIP: target.address } : {}),
  };
}

/** Those that name the host, such as external-dns asks for, are left out where there is none. */
function annotations({ annotations: stated }: ExternalServices, host: string | null): Record<string, string> {
  const kept = Object.entries(stated).filter(([, value]) => host !== null || !value.includes("{host}"));
  return Object.fromEntries(kept.map(([key, value]) => [key, value.replaceAll("{host}", host ?? "")]));
}
