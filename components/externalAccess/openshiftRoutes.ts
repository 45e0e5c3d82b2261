/**
 * Builds OpenShift Routes. A router reads the host name from the TLS handshake, and passes the encrypted connection to
 * a pod of that host's Service.
 */
import type { Labels } from "../shared/labels.ts";
import type { KubernetesObjectSpec } from "../shared/objects.ts";

export const ROUTE_API = { group: "route.openshift.io", version: "v1" } as const;

/**
 * The right to create a Route with a host of one's choice. The API server checks it without an object's name, so a rule
 * that is limited to some names does not grant it.
 */
export const CUSTOM_HOST_ACCESS = { group: ROUTE_API.group, resource: "routes/custom-host", verb: "create" } as const;

/**
 * The labels of the namespaces from which routers connect. A router on the host network appears to come from the second
 * namespace, to which OpenShift adds the first label only if the default router runs there.
 */
export const ROUTER_NAMESPACE_LABELS: readonly Labels[] = [
  { "policy-group.network.openshift.io/ingress": "" },
  { "policy-group.network.openshift.io/host-network": "" },
];

export const ROUTER_ANNOTATION_PREFIX = "haproxy.router.openshift.io/";

/** Older routers know only the second annotation. */
export const SOURCE_RANGE_ANNOTATIONS = ["ip_allowlist", "ip_whitelist"].map((key) => ROUTER_ANNOTATION_PREFIX + key);

/**
 * Without this, a new broker would get partitions before clients can reach it. Each router that selects the Route adds
 * an entry, and the provider looks only at the first match, so the filter skips the routers that reject the Route.
 */
const WAIT_UNTIL_ADMITTED = {
  "pulumi.com/waitFor":
    'jsonpath={.status.ingress[*].conditions[?(@.type=="Admitted" && @.status=="True")].status}=True',
};

/** This is an annotation instead of a resource option, so that the stack file can override it. */
const DEFAULT_ADMISSION_TIMEOUT = { "pulumi.com/timeoutSeconds": "120" };

export interface OpenShiftRouteArgs {
  readonly host: string;
  readonly labels: Labels;
  readonly annotations: Readonly<Record<string, string>>;
  /** The CIDR ranges that the router admits. An empty list admits all addresses. */
  readonly sourceRanges: readonly string[];
  /** The router connects to the pods directly, and would not find a port by its number in the Service. */
  readonly service: { readonly id: string; readonly name: string; readonly portName: string };
}

/**
 * Returns a Route that is named after its host, so that another host means another Route. A project administrator may
 * choose the host of a new Route, but only a cluster administrator may change it.
 */
export function openShiftRouteObject(route: OpenShiftRouteArgs): KubernetesObjectSpec<"CustomResource"> {
  const { service, sourceRanges } = route;
  const host = route.host.toLowerCase();
  const rangeKeys = sourceRanges.length > 0 ? SOURCE_RANGE_ANNOTATIONS : [];
  return {
    kind: "CustomResource",
    id: `external-route-${host}`,
    name: host,
    labels: route.labels,
    annotations: {
      ...DEFAULT_ADMISSION_TIMEOUT,
      ...route.annotations,
      ...Object.fromEntries(rangeKeys.map((key) => [key, sourceRanges.join(" ")])),
      ...WAIT_UNTIL_ADMITTED,
    },
    body: {
      apiVersion: `${ROUTE_API.group}/${ROUTE_API.version}`,
      kind: "Route",
      // The weight and the wildcard policy are the API server's defaults. Tools that compare a rendered manifest with
      // the cluster could report them as differences if they were omitted.
      spec: {
        host,
        to: { kind: "Service", name: service.name, weight: 100 },
        port: { targetPort: service.portName },
        tls: { termination: "passthrough" },
        wildcardPolicy: "None",
      },
    },
    after: [service.id],
  };
}
