/** Reads the Kubernetes nodes that a stack selects, and how much room they have. */

import { ZONE_LABEL } from "../../../components/brokers/start/zone.ts";
import { controllerScheduling } from "../../../components/nodePlacement.ts";
import type { Settings } from "../../../components/settings.ts";
import { listBrokerPools } from "../../../kafka/brokers/pools.ts";
import type { NodeFacts } from "../facts.ts";
import type { Placement } from "../placements.ts";
import { parseAmount, sumPodRequests } from "../quantities.ts";
import { type ApiClient, mapInParallel } from "./requests.ts";

/** A zone with more nodes is assumed to have room, because listing all pods of a large cluster takes too long. */
const MAX_INSPECTED_NODES_PER_ZONE = 10;
/** Without placements, the nodes only show whether there are several zones, and a sample is enough for that. */
const NODE_SAMPLE_SIZE = 200;

export async function readNodes(
  { core }: ApiClient,
  settings: Settings,
  placements: readonly Placement[],
): Promise<NodeFacts[]> {
  const { namespace, scheduling } = settings;
  const others = [...listBrokerPools(settings).map((pool) => pool.scheduling), controllerScheduling(settings)];
  // A label selector cannot express alternatives, so the rules apply the rest of each set's selector.
  const labelSelector = Object.entries(scheduling.nodeSelector)
    .filter(([label, value]) => others.every(({ nodeSelector }) => nodeSelector[label] === value))
    .map((label) => label.join("="))
    .join();
  const { items } = await core.listNode({ labelSelector, ...(placements.length === 0 && { limit: NODE_SAMPLE_SIZE }) });
  const zones = placements.some(({ zones, pool, hasOwnNodes }) => zones > 1 || hasOwnNodes || pool?.name !== undefined)
    ? [...Map.groupBy(items, ({ metadata }) => metadata?.labels?.[ZONE_LABEL]).values()]
    : [];
  const inspected = new Set(zones.filter(({ length }) => length <= MAX_INSPECTED_NODES_PER_ZONE).flat());

  return mapInParallel(items, async (node): Promise<NodeFacts> => {
    // Leave out the platform's own pods, which would otherwise seem to take the room that they need.
    const fieldSelector = `spec.nodeName=${node.metadata?.name ?? ""},metadata.namespace!=${namespace.name},status.phase!=Succeeded,status.phase!=Failed`;
    const pods = inspected.has(node)
      ? await core.listPodForAllNamespaces({ fieldSelector }).catch(() => undefined)
      : undefined;
    const used = sumPodRequests(pods?.items.flatMap(({ spec }) => spec ?? []) ?? []);
    const allocatable = node.status?.allocatable ?? {};
    return {
      labels: node.metadata?.labels ?? {},
      taints: (node.spec?.taints ?? []).map(({ key, value = "", effect }) => ({ key, value, effect })),
      free: {
        cpu: parseAmount(allocatable["cpu"]) - used.cpu,
        memory: parseAmount(allocatable["memory"]) - used.memory,
      },
    };
  });
}
