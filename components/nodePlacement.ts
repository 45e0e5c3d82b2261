/** Describes on which Kubernetes nodes, and in which zones, the brokers, controllers and ZooKeeper members may run. */
import { listBrokerPools, ZONE_LABEL } from "../kafka/brokers/pools.ts";
import { listStatefulNodeSets, type StatefulNodeSet } from "./nodeCounts.ts";
import type { Settings } from "./settings.ts";
import type { NodeSelection, SchedulingSettings } from "./shared/pod.ts";
import { type ZoneLimit, zoneLimitFor } from "./shared/scheduling/zoneLimit.ts";

/** The labels whose value is the name of a Kubernetes node's zone. The CSI drivers of AWS, Google and Azure add their own. */
export const ZONE_NAME_LABELS: readonly string[] = [
  ZONE_LABEL,
  "failure-domain.beta.kubernetes.io/zone",
  "topology.ebs.csi.aws.com/zone",
  "topology.gke.io/zone",
  "topology.disk.csi.azure.com/zone",
];

interface ControllerSchedulingView {
  readonly controllers: Pick<Settings["controllers"], "mode"> & {
    readonly [K in keyof NodeSelection]?: NodeSelection[K] | undefined;
  };
  readonly scheduling: SchedulingSettings;
}

/** Returns the `scheduling` section with the node selector and the tolerations of the dedicated controllers. */
export const controllerScheduling = ({ controllers, scheduling }: ControllerSchedulingView): SchedulingSettings => ({
  ...scheduling,
  nodeSelector: controllers.nodeSelector ?? scheduling.nodeSelector,
  tolerations: controllers.tolerations ?? scheduling.tolerations,
});

export interface NodeSetPlacement extends StatefulNodeSet {
  /** The selector of the pods, including the zone of their pool. */
  readonly nodeSelector: NodeSelection["nodeSelector"];
  /** The section whose `nodeSelector` the pods follow. */
  readonly selectorSection: string;
  /** The only zone that the selector allows, if it selects a zone by name. */
  readonly selectedZone: string | undefined;
  readonly zoneLimit: ZoneLimit | undefined;
}

export type PlacementSettings = Omit<Settings, "kubernetes">;

/** Returns the sets that have pods. */
export function listNodeSetPlacements(settings: PlacementSettings): NodeSetPlacement[] {
  const { controllers, kafka, rackAwareness, scheduling } = settings;
  const pools = new Map(listBrokerPools(settings).map((pool) => [pool.path, pool.scheduling]));
  return listStatefulNodeSets(settings)
    .filter(({ replicas }) => replicas > 0)
    .map((set) => {
      const { section, path, pool, replicas, votes } = set;
      const isControllers = section === "controllers";
      const { nodeSelector } = isControllers ? controllerScheduling(settings) : (pools.get(path) ?? scheduling);
      const own = isControllers ? controllers : pool?.name === undefined ? undefined : kafka.pools?.[pool.name];
      return {
        ...set,
        nodeSelector,
        selectorSection: own !== undefined && "nodeSelector" in own ? path : "scheduling",
        selectedZone: ZONE_NAME_LABELS.flatMap((label) => nodeSelector[label] ?? [])[0],
        zoneLimit: pool?.zone === undefined ? zoneLimitFor(rackAwareness, votes ? replicas : 0) : undefined,
      };
    });
}

/** Returns the number of zones without which some pods of the set stay Pending. */
export const countRequiredZones = ({ zoneLimit, replicas }: NodeSetPlacement): number =>
  zoneLimit === undefined ? 1 : Math.ceil(Math.min(zoneLimit.pods, replicas) / zoneLimit.maxPerZone);
