/**
 * Explains why a gateway does not serve a route. The Kubernetes provider reports only a timeout, so the reason is read
 * from the route's status.
 */
import { GATEWAY_API } from "../../components/externalAccess/routes.ts";
import { platformPodSelector } from "../../components/shared/labels.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";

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

/**
 * Returns one line for each of the platform's routes that is not served. Returns no lines if the cluster has no
 * TLSRoute CRD or the account cannot list TLSRoutes.
 */
export async function describeRejectedRoutes(
  access: KubeconfigSource,
  namespaces: readonly string[],
): Promise<string[]> {
  const { custom } = createKubernetesClient(access);
  const labelSelector = Object.entries(platformPodSelector({}))
    .map((label) => label.join("="))
    .join();
  const lists = namespaces.map(async (namespace) => {
    const list = custom.listNamespacedCustomObject({ ...GATEWAY_API, plural: "tlsroutes", namespace, labelSelector });
    return ((await list.catch(ignoreStatus(403, 404))) as { items: TlsRoute[] } | undefined)?.items ?? [];
  });
  return (await Promise.all(lists)).flat().flatMap(describeRouteRejection);
}
