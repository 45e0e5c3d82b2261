/** Reads the node ports that the Services of other namespaces occupy. */
import { platformPodSelector } from "../../../components/shared/labels.ts";
import type { NodePortFacts } from "../facts.ts";
import type { ApiClient } from "./requests.ts";

export async function readOtherNodePorts({ core }: ApiClient, home: string): Promise<NodePortFacts[]> {
  const { items } = await core.listServiceForAllNamespaces({});
  return items.flatMap(({ metadata, spec }) => {
    const namespace = metadata?.namespace ?? "";
    const ports = namespace === home ? [] : (spec?.ports ?? []);
    const service = metadata?.name ?? "";
    const isOfPlatform = Object.entries(platformPodSelector({})).every(
      ([key, value]) => metadata?.labels?.[key] === value,
    );
    return ports.flatMap(({ nodePort: port }) => (port ? [{ port, namespace, service, isOfPlatform }] : []));
  });
}
