/**
 * Explains why a gateway or a router does not serve a route. The Kubernetes provider reports only a timeout, so the
 * reason is read from the route's status.
 */
import { listOpenShiftRouteHosts, usesGateway, usesOpenShiftRoutes } from "../../components/externalAccess/listener.ts";
import { ROUTE_API } from "../../components/externalAccess/openshiftRoutes.ts";
import { GATEWAY_API } from "../../components/externalAccess/routes.ts";
import type { Settings } from "../../components/settings.ts";
import { formatLabelSelector, platformPodSelector } from "../../components/shared/labels.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
import { createKubernetesClient, type KubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { describeUnadmittedRoute, describeUnexpectedRouters, type OpenShiftRoute } from "./network/openshiftRoutes.ts";

/** The fields of a TLSRoute that this file reads. */
export interface TlsRoute {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: { readonly parentRefs: readonly Parent[] };
  readonly status?: {
    readonly parents?: readonly { readonly parentRef: Parent; readonly conditions?: readonly Condition[] }[];
  };
}
interface Parent {
  readonly name: string;
  readonly namespace?: string;
}
interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

/** Remedies, keyed by the condition reasons that the Gateway API defines. */
const REMEDIES: Readonly<Record<string, string>> = {
  NotAllowedByListeners: "The allowedRoutes of the Gateway's listener must admit TLSRoutes from this namespace.",
  NoMatchingListenerHostname: "The hostname of the Gateway's listener must cover the hosts of externalAccess.",
  NoMatchingParent: "Check externalAccess.gateway against the names and ports of the Gateway's listeners.",
  BackendNotFound: "The route's Service is missing. Run `up` with `--refresh`.",
};

/** Returns one line that explains why a route is not served, or no lines if the route works. */
export function describeRouteRejection({ metadata, spec, status }: TlsRoute): string[] {
  const qualifiedName = (parent?: Parent) => `${parent?.namespace ?? metadata.namespace}/${parent?.name}`;
  const gateway = qualifiedName(spec.parentRefs[0]);
  const route = `TLSRoute ${metadata.namespace}/${metadata.name}`;
  const { conditions = [] } = status?.parents?.find(({ parentRef }) => qualifiedName(parentRef) === gateway) ?? {};
  if (!conditions.some(({ type }) => type === "Accepted"))
    return [
      `No controller has answered ${route}: check that Gateway ${gateway} exists, and that its controller supports TLSRoute v1.`,
    ];
  const [failed] = ["Accepted", "ResolvedRefs"].flatMap((type) =>
    conditions.filter((condition) => condition.type === type && condition.status !== "True"),
  );
  if (failed === undefined) return [];
  const { reason = "no reason given", message } = failed;
  const summary = `Gateway ${gateway} refuses ${route}: ${reason}${message ? ` (${message})` : ""}.`;
  return [[summary, REMEDIES[reason] ?? []].flat().join(" ")];
}

type RouteSettings = Pick<Settings, "externalAccess" | "kafka" | "namespace">;

export interface RouteCheckOptions {
  /** Whether to report OpenShift Routes that do not exist. Set it only if the settings should have been deployed. */
  readonly reportMissing?: boolean;
}

/** Whether external clients depend on the routes of a gateway or of OpenShift. */
const hasRoutes = ({ externalAccess }: RouteSettings): boolean =>
  usesOpenShiftRoutes(externalAccess) || usesGateway(externalAccess);

export interface RouteReport {
  /** One line for each of the platform's routes that is not served. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

const EMPTY_REPORT: RouteReport = { problems: [], warnings: [] };

/** @throws ApiException if the account cannot list the routes */
export async function checkRoutes(
  { custom }: Pick<KubernetesClient, "custom">,
  settings: RouteSettings,
  { reportMissing = false }: RouteCheckOptions = {},
): Promise<RouteReport> {
  if (!hasRoutes(settings)) return EMPTY_REPORT;
  const namespace = settings.namespace.name;
  const labelSelector = formatLabelSelector(platformPodSelector({}));
  const list = async <Route>(api: { group: string; version: string }, plural: string): Promise<Route[]> => {
    const request = custom.listNamespacedCustomObject({ ...api, plural, namespace, labelSelector });
    return ((await request.catch(ignoreStatus(404))) as { items: Route[] } | undefined)?.items ?? [];
  };
  if (!usesOpenShiftRoutes(settings.externalAccess))
    return { problems: (await list<TlsRoute>(GATEWAY_API, "tlsroutes")).flatMap(describeRouteRejection), warnings: [] };
  const routes = await list<OpenShiftRoute>(ROUTE_API, "routes");
  const existing = new Set(routes.map(({ spec }) => spec.host));
  const expected = reportMissing ? listOpenShiftRouteHosts(settings.externalAccess, listBrokerIds(settings)) : [];
  const missing = expected
    .filter((host) => !existing.has(host))
    .map((host) => `Namespace ${namespace} has no Route for ${host}. Run \`up\` with \`--refresh\`.`);
  return {
    problems: [...routes.flatMap(describeUnadmittedRoute), ...missing],
    warnings: describeUnexpectedRouters(routes, settings.externalAccess),
  };
}

/** Like {@link checkRoutes}, but reports nothing if the account cannot list the routes. */
export async function checkRoutesIfAllowed(
  access: KubeconfigSource,
  settings: RouteSettings,
  options?: RouteCheckOptions,
): Promise<RouteReport> {
  // Without the API of the routes, a request would be retried for seconds, and would delay the exit of the command.
  if (!hasRoutes(settings)) return EMPTY_REPORT;
  const report = checkRoutes(createKubernetesClient(access), settings, options);
  return (await report.catch(ignoreStatus(403))) ?? EMPTY_REPORT;
}
