/** Reads what OpenShift knows about the hosts of new Routes. */
import type { KubernetesObject } from "@kubernetes/client-node";
import { ROUTE_API } from "../../../components/externalAccess/openshiftRoutes.ts";
import { platformPodSelector } from "../../../components/shared/labels.ts";
import type { RouteFacts } from "../facts.ts";
import { type ApiClient, mapInParallel } from "./requests.ts";

const PLATFORM_LABELS = Object.entries(platformPodSelector({}));

interface IngressConfig {
  readonly spec?: { readonly domain?: string; readonly appsDomain?: string };
}

/** Returns no domains if the account cannot read them, which is the case for a project administrator. */
async function readIngressDomains({ custom }: ApiClient): Promise<string[]> {
  const request = { group: "config.openshift.io", version: "v1", plural: "ingresses", name: "cluster" };
  const config = (await custom.getClusterCustomObject(request).catch(() => undefined)) as IngressConfig | undefined;
  return [config?.spec?.appsDomain ?? "", config?.spec?.domain ?? ""].filter((domain) => domain !== "");
}

/** Searches only the platform's namespace if the account cannot list the Routes of the whole cluster. */
async function listRoutesWithHost(
  { custom, ignoreStatus }: ApiClient,
  namespace: string,
  host: string,
): Promise<readonly KubernetesObject[]> {
  const query = { ...ROUTE_API, plural: "routes", fieldSelector: `spec.host=${host}` };
  const list: unknown =
    (await custom.listClusterCustomObject(query).catch(ignoreStatus(403, 404))) ??
    (await custom.listNamespacedCustomObject({ ...query, namespace }).catch(ignoreStatus(403, 404)));
  return (list as { items: KubernetesObject[] } | undefined)?.items ?? [];
}

export async function readRouteFacts(client: ApiClient, home: string, hosts: readonly string[]): Promise<RouteFacts> {
  // An interrupted deployment may have created some of the stack's Routes already.
  const isOwn = ({ metadata }: KubernetesObject): boolean =>
    metadata?.namespace === home && PLATFORM_LABELS.every(([key, value]) => metadata.labels?.[key] === value);
  const [domains, others] = await Promise.all([
    readIngressDomains(client),
    mapInParallel(hosts, async (host) =>
      (await listRoutesWithHost(client, home, host))
        .filter((route) => !isOwn(route))
        .map(({ metadata }) => ({ host, route: `${metadata?.namespace}/${metadata?.name}` })),
    ),
  ]);
  return { domains, otherRoutes: others.flat() };
}
