/**
 * Builds Gateway API TLSRoutes. A gateway reads the host name from the TLS handshake and passes the encrypted
 * connection to that host's Service. A v1 route has only one rule, so each host needs a separate route.
 */
import type { Labels } from "../shared/labels.ts";
import type { KubernetesObjectSpec } from "../shared/objects.ts";

export const GATEWAY_API = { group: "gateway.networking.k8s.io", version: "v1" } as const;

export interface GatewayRef {
  readonly name: string;
  /** The Gateway's namespace. Defaults to the platform's namespace. */
  readonly namespace?: string | undefined;
  /** The Gateway's listener. Defaults to every listener that accepts the routes. */
  readonly listener?: string | undefined;
  /** The namespace of the gateway's pods, for network policies. If unset, any namespace is allowed. */
  readonly podNamespace?: string | undefined;
}

export interface TlsRouteArgs {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly annotations?: Readonly<Record<string, string>>;
  /**
   * Selects the Gateway's listener by name or port. If neither is set, every listener that accepts the route is used.
   */
  readonly listener: { readonly sectionName?: string; readonly port?: number };
  readonly service: { readonly id: string; readonly name: string; readonly port: number };
}

/**
 * Without this, the provider treats a custom resource as ready immediately, and a new broker would get partitions
 * before clients can reach it.
 */
const WAIT_UNTIL_ACCEPTED = {
  "pulumi.com/waitFor": 'jsonpath={.status.parents[0].conditions[?(@.type=="Accepted")].status}=True',
};

/** Makes external-dns ignore an object. Versions from 0.22 read the first key, and older versions read the second. */
export const SKIP_EXTERNAL_DNS_ANNOTATIONS = {
  "external-dns.kubernetes.io/controller": "none",
  "external-dns.alpha.kubernetes.io/controller": "none",
};

export function tlsRouteObject(
  { name, namespace }: GatewayRef,
  route: TlsRouteArgs,
  labels: Labels,
): KubernetesObjectSpec<"CustomResource"> {
  const { service } = route;
  return {
    kind: "CustomResource",
    id: route.id,
    name: route.name,
    labels,
    annotations: { ...route.annotations, ...WAIT_UNTIL_ACCEPTED },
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
