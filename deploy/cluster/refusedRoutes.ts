/** Why a gateway doesn't serve a route. The Kubernetes provider only says that it timed out; the reason is in the route's status. */
import { GATEWAY_API } from "../../components/externalAccess/routes.ts";
import { ownPods } from "../../components/shared/labels.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring } from "../../stacks/apiServer/retry.ts";

/** What is read of a TLSRoute. */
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

/** By the reasons that the Gateway API defines. */
const REMEDIES: Readonly<Record<string, string>> = {
  NotAllowedByListeners: "The allowedRoutes of its listener have to admit TLSRoutes of this namespace.",
  NoMatchingListenerHostname: "The hostname of its listener has to cover the hosts of externalAccess.",
  NoMatchingParent: "Check externalAccess.gateway against the names and ports of the Gateway's listeners.",
  BackendNotFound: "The route's Service is missing: run `up` with `--refresh`.",
};

/** One line, or none of a route that works. */
export function whyRefused({ metadata, spec, status }: TlsRoute): string[] {
  const nameOf = (parent?: Parent) => `${parent?.namespace ?? metadata.namespace}/${parent?.name}`;
  const gateway = nameOf(spec.parentRefs[0]);
  const route = `TLSRoute ${metadata.namespace}/${metadata.name}`;
  const { conditions = [] } = status?.parents?.find(({ parentRef }) => nameOf(parentRef) === gateway) ?? {};
  if (!conditions.some(({ type }) => type === "Accepted"))
    return [
      `No controller has answered ${route}: check that Gateway ${gateway} exists, and that its controller supports TLSRoute v1.`,
    ];
  const [failed] = ["Accepted", "ResolvedRefs"].flatMap((type) =>
    conditions.filter((one) => one.type === type && one.status !== "True"),
  );
  if (failed === undefined) return [];
  const { reason = "no reason given", message } = failed;
  const said = `Gateway ${gateway} refuses ${route}: ${reason}${message ? ` (${message})` : ""}.`;
  return [[said, REMEDIES[reason] ?? []].flat().join(" ")];
}

/** A line for each of the platform's routes that doesn't work; none where the cluster has no such kind, or the account may not see it. */
export async function refusedRoutes(access: ClusterAccess, namespaces: readonly string[]): Promise<string[]> {
  const { custom } = apiServer(access);
  const labelSelector = Object.entries(ownPods({}))
    .map((label) => label.join("="))
    .join();
  const lists = namespaces.map(async (namespace) => {
    const list = custom.listNamespacedCustomObject({ ...GATEWAY_API, plural: "tlsroutes", namespace, labelSelector });
    return ((await list.catch(ignoring(403, 404))) as { items: TlsRoute[] } | undefined)?.items ?? [];
  });
  return (await Promise.all(lists)).flat().flatMap(whyRefused);
}
