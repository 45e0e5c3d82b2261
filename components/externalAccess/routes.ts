/**
 * TLSRoutes of the Gateway API: a gateway reads the host name in the TLS handshake and passes the connection, still encrypted, to the
 * Service of that host. A route of v1 has a single rule, so each host needs its own.
 */
import type { Labels } from "../shared/labels.ts";
import type { ObjectOf } from "../shared/objects.ts";

export const GATEWAY_API = { group: "gateway.networking.k8s.io", version: "v1" } as const;

export interface GatewayChoice {
  readonly name: string;
  /** Default the platform's. */
  readonly namespace?: string | undefined;
  /** Default each listener that accepts the routes. */
  readonly listener?: string | undefined;
  /** Namespace of the gateway's pods, for network policies. Default any. */
  readonly podNamespace?: string | undefined;
}

export interface Route {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly annotations?: Readonly<Record<string, string>>;
  /** The Gateway's listener, by name or by port; neither for each that accepts the route. */
  readonly listener: { readonly sectionName?: string; readonly port?: number };
  readonly service: { readonly id: string; readonly name: string; readonly port: number };
}

/** The provider takes an object of a foreign kind for ready at once: a new broker would get partitions before clients can reach it. */
const UNTIL_ACCEPTED = {
  "pulumi.com/waitFor": 'jsonpath={.status.parents[0].conditions[?(@.type=="Accepted")].status}=True',
};

/** Makes external-dns ignore an object. It reads the first key since 0.22, and the second one before. */
export const WITHOUT_DNS_RECORD = {
  "external-dns.kubernetes.io/controller": "none",
  "external-dns.alpha.kubernetes.io/controller": "none",
};

export function routeObject(
  { name, namespace }: GatewayChoice,
  route: Route,
  labels: Labels,
): ObjectOf<"CustomResource"> {
  const { service } = route;
  return {
    kind: "CustomResource",
    id: route.id,
    name: route.name,
    labels,
    annotations: { ...route.annotations, ...UNTIL_ACCEPTED },
    body: {
      apiVersion: `${GATEWAY_API.group}/${GATEWAY_API.version}`,
      kind: "TLSRoute",
      spec: {
        parentRefs: [{ name, ...(namespace === undefined ? {} : { namespace }), ...route.listener }],
        hostnames: [route.host.toLowerCase()],
        rules: [{ backendRefs: [{ name: service.name, port: service.port }] }],
      },
    },
    after: [service.id],
    options: { customTimeouts: { create: "2m", update: "2m" } },
  };
}
