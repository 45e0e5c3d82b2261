/**
 * Builds the objects for external access: a bootstrap Service, a Service for each broker, and optional routes of a
 * gateway or of OpenShift to them.
 */

import type { types } from "@pulumi/kubernetes";
import { additionalListenerPortName, type ListenerCertificateSettings } from "../../kafka/additionalListeners.ts";
import { SKIP_AWAIT_ANNOTATION } from "../shared/commonObjects.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { bootstrapAnnotationValues, brokerAnnotationValues } from "./annotations.ts";
import {
  type ExternalAccessSettings,
  externalBrokerHost,
  externalBrokerPort,
  isRoutedByHost,
  listenerServiceName,
} from "./listener.ts";
import { openShiftRouteObject } from "./openshiftRoutes.ts";
import { type GatewayRef, SKIP_EXTERNAL_DNS_ANNOTATIONS, type TlsRouteArgs, tlsRouteObject } from "./routes.ts";

export interface ExternalAccessConfig extends ExternalAccessSettings {
  /** The key in `listeners.additional`, or undefined for `externalAccess`. */
  readonly name?: string | undefined;
  /** The host of the bootstrap Service, or null if none is configured. */
  readonly bootstrapHost: string | null;
  /** An optional second bootstrap host that is shared with a standby cluster. */
  readonly sharedHost?: string | null;
  /** An optional Gateway that gets a route for each host. */
  readonly gateway?: GatewayRef | null;
  /** Additional labels for the OpenShift Routes, by which a router selects them. */
  readonly routeLabels?: Labels | undefined;
  /** The external listener's certificate. Defaults to the nodes' certificate. */
  readonly certificate?: ListenerCertificateSettings | null;
  /** The controller that provides the load balancers. Defaults to that of the Kubernetes cluster. */
  readonly loadBalancerClass?: string | undefined;
  /**
   * The annotations for every Service, or for every route if the type is `gateway` or `route`. `{host}` and `{id}`
   * are replaced with the object's host and its broker's id.
   */
  readonly annotations: Readonly<Record<string, string>>;
  /** Additional annotations for the bootstrap Service or route. They take precedence over `annotations`. */
  readonly bootstrapAnnotations?: Readonly<Record<string, string>>;
  /** Additional annotations for each broker's Service or route, by broker id. They take precedence over `annotations`. */
  readonly brokerAnnotations?: readonly Readonly<Record<string, string>>[];
  /** The CIDR ranges that load balancers or OpenShift's routers admit. An empty list admits all addresses. */
  readonly sourceRanges: readonly string[];
  /** The addresses to request from the load balancer provider. Broker addresses are listed by broker id. */
  readonly addresses: { readonly bootstrap: string | null; readonly brokers: readonly string[] };
  /**
   * `Local` preserves the client's address and saves a hop, but the load balancer must check which Kubernetes nodes run
   * the pod.
   */
  readonly trafficPolicy: "Cluster" | "Local";
}

export interface ExternalServiceArgs {
  readonly labels: Labels;
  /** The name of the bootstrap Service. */
  readonly bootstrap: string;
  readonly brokers: readonly { readonly id: number; readonly pod: string }[];
  /** Selects every broker. */
  readonly selector: Readonly<Record<string, string>>;
}

interface ServiceTarget {
  readonly suffix: string;
  readonly service: string;
  readonly host: string | null;
  readonly address: string | null;
  readonly annotations: Readonly<Record<string, string>>;
  readonly nodePort: number | null;
  readonly selector: Readonly<Record<string, string>>;
  /**
   * True for the bootstrap Service only, because a client that is directed to a specific broker must reach it even if
   * it is not ready.
   */
  readonly whenReadyOnly: boolean;
}

export function externalAccessObjects(access: ExternalAccessConfig, args: ExternalServiceArgs): PlatformObject[] {
  const { gateway } = access;
  const idPrefix = access.name === undefined ? "external" : `external-${access.name}`;
  const bootstrap: ServiceTarget = {
    suffix: `${idPrefix}-bootstrap`,
    service: listenerServiceName(access, args.bootstrap),
    host: access.bootstrapHost,
    address: access.addresses.bootstrap,
    annotations: bootstrapAnnotationValues(access, access.bootstrapHost),
    nodePort: access.nodePorts.bootstrap,
    selector: args.selector,
    whenReadyOnly: true,
  };
  const targets: ServiceTarget[] = [
    bootstrap,
    ...args.brokers.map(({ id, pod }) => {
      const host = externalBrokerHost(access, id);
      return {
        suffix: `${idPrefix}-broker-${id}`,
        service: listenerServiceName(access, pod),
        host,
        address: access.addresses.brokers[id] ?? null,
        annotations: brokerAnnotationValues(access, { id, host }),
        nodePort: access.type === "nodePort" ? externalBrokerPort(access, id) : null,
        selector: { "statefulset.kubernetes.io/pod-name": pod },
        whenReadyOnly: false,
      };
    }),
  ];
  const services = targets.map(
    (target): PlatformObject => ({
      kind: "Service",
      id: target.suffix,
      name: target.service,
      labels: args.labels,
      annotations: {
        ...(isRoutedByHost(access) ? {} : target.annotations),
        ...SKIP_AWAIT_ANNOTATION,
      },
      body: { spec: serviceSpec(access, target) },
    }),
  );
  if (access.type === "route")
    return [...services, ...openShiftRoutes(access, [...targets, sharedTarget(access, bootstrap)], args.labels)];
  if (!gateway) return services;
  const routes = [...targets.flatMap((target) => targetRoutes(access, target)), ...sharedRoute(access, bootstrap)];
  return [...services, ...routes.map((route) => tlsRouteObject(gateway, route, args.labels))];
}

function clientRoute(
  access: ExternalAccessConfig,
  { suffix, service, annotations }: ServiceTarget,
  host: string,
): TlsRouteArgs {
  const sectionName = access.gateway?.listener;
  const port = externalBrokerPort(access, 0);
  // Select by port only if necessary, because a Gateway listener's port may differ from its load balancer's port.
  const apartFromMirror = access.mirrorPort ? { port } : {};
  return {
    id: `${suffix}-route`,
    name: service,
    host,
    annotations: access.type === "gateway" ? annotations : {},
    listener: sectionName === undefined ? apartFromMirror : { sectionName },
    service: { id: suffix, name: service, port },
  };
}

function targetRoutes(access: ExternalAccessConfig, target: ServiceTarget): TlsRouteArgs[] {
  if (target.host === null) return [];
  const route = clientRoute(access, target, target.host);
  const port = access.mirrorPort;
  if (!port) return [route];
  const service = { ...route.service, port };
  return [route, { ...route, id: `${route.id}-mirror`, name: `${route.name}-mirror`, listener: { port }, service }];
}

/**
 * Returns the route for the host that two clusters share. A failover decides which cluster its DNS record points to.
 */
function sharedRoute(access: ExternalAccessConfig, bootstrap: ServiceTarget): TlsRouteArgs[] {
  if (!access.sharedHost) return [];
  const route = clientRoute(access, bootstrap, access.sharedHost);
  return [
    { ...route, id: `${route.id}-shared`, name: `${route.name}-shared`, annotations: SKIP_EXTERNAL_DNS_ANNOTATIONS },
  ];
}

/** Clients of the shared host must get the router's limits too, but external-dns must not create a record for it. */
function sharedTarget(access: ExternalAccessConfig, bootstrap: ServiceTarget): ServiceTarget {
  const host = access.sharedHost ?? null;
  const annotations = { ...bootstrapAnnotationValues(access, host), ...SKIP_EXTERNAL_DNS_ANNOTATIONS };
  return { ...bootstrap, host, annotations };
}

function openShiftRoutes(
  access: ExternalAccessConfig,
  targets: readonly ServiceTarget[],
  labels: Labels,
): PlatformObject[] {
  const routes = targets.flatMap(({ suffix, service, host, annotations }) =>
    host
      ? openShiftRouteObject({
          host,
          labels: { ...labels, ...access.routeLabels },
          annotations,
          sourceRanges: access.sourceRanges,
          service: { id: suffix, name: service, portName: clientPortName(access) },
        })
      : [],
  );
  // The rules for hosts report a repeated host more clearly than the rule for names would.
  return [...new Map(routes.map((route) => [route.id, route])).values()];
}

const clientPortName = ({ name }: ExternalAccessConfig): string =>
  name === undefined ? "tcp-external" : additionalListenerPortName(name);

const SERVICE_TYPES = {
  loadBalancer: "LoadBalancer",
  nodePort: "NodePort",
  gateway: "ClusterIP",
  route: "ClusterIP",
} as const;

function serviceSpec(access: ExternalAccessConfig, target: ServiceTarget): types.input.core.v1.ServiceSpec {
  const { type, mirrorPort, sourceRanges, loadBalancerClass } = access;
  const balanced = type === "loadBalancer";
  const portOf = (name: string, port: number) => ({ name, port, targetPort: name, protocol: "TCP" });
  return {
    type: SERVICE_TYPES[type],
    ...(isRoutedByHost(access) ? {} : { externalTrafficPolicy: access.trafficPolicy }),
    publishNotReadyAddresses: !target.whenReadyOnly,
    selector: target.selector,
    ports: [
      {
        ...portOf(clientPortName(access), type === "nodePort" ? access.port : externalBrokerPort(access, 0)),
        ...(type === "nodePort" && target.nodePort !== null ? { nodePort: target.nodePort } : {}),
      },
      ...(mirrorPort ? [portOf("tcp-mirror", mirrorPort)] : []),
    ],
    ...(balanced && loadBalancerClass !== undefined ? { loadBalancerClass } : {}),
    ...(balanced && sourceRanges.length > 0 ? { loadBalancerSourceRanges: [...sourceRanges] } : {}),
    ...(balanced && target.address !== null ? { loadBalancerIP: target.address } : {}),
  };
}
