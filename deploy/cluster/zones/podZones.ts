/** Reads the zone of each broker, controller and ZooKeeper member from the labels of its Kubernetes node. */

import type { CoreV1Api, V1Pod } from "@kubernetes/client-node";
import { listStatefulNodeSets, type StatefulNodeSet } from "../../../components/nodeCounts.ts";
import type { Settings } from "../../../components/settings.ts";
import { ZONE_LABEL } from "../../../components/shared/pod.ts";
import type { BrokerZones } from "../../../components/verify/zoneReport.ts";
import { ordinalOfPod, statefulSetOfPod } from "../../../kafka/values/podNames.ts";
import { describeApiError, ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { listPodsByApp } from "../cluster.ts";

export interface PlacedPod {
  readonly name: string;
  readonly ordinal: number;
  /** Undefined if the pod has no Kubernetes node, or the node has no zone or cannot be read. */
  readonly zone: string | undefined;
}

export interface PlacedNodeSet extends StatefulNodeSet {
  readonly pods: readonly PlacedPod[];
}

export interface PodZones {
  /** The sets, with the brokers first. */
  readonly sets: readonly PlacedNodeSet[];
  /** Why no zone could be read. It is undefined if the zones were read, even if no Kubernetes node has one. */
  readonly unreadable?: string;
}

/** Never throws, because the zones only lead to warnings. */
export async function readPodZones(core: CoreV1Api, settings: Settings): Promise<PodZones> {
  const sets = listStatefulNodeSets(settings);
  const withoutZones = (unreadable: string): PodZones => ({
    sets: sets.map((set) => ({ ...set, pods: [] })),
    unreadable,
  });
  try {
    const apps = [...new Set(sets.map(({ app }) => app))];
    const pods = (await Promise.all(apps.map((app) => listPodsByApp(core, settings.namespace.name, app)))).flat();
    const nodeZones = await readNodeZones(core, pods);
    // Kubernetes 1.35 copies the node's label to each pod that it schedules.
    const zoneOf = ({ metadata, spec }: V1Pod): string | undefined =>
      nodeZones ? nodeZones.get(spec?.nodeName ?? "") : metadata?.labels?.[ZONE_LABEL];
    if (!nodeZones && pods.some((pod) => pod.spec?.nodeName !== undefined && zoneOf(pod) === undefined))
      return withoutZones("this account may not get nodes");
    return { sets: sets.map((set) => ({ ...set, pods: placePods(set, pods, zoneOf) })) };
  } catch (error) {
    return withoutZones(describeApiError(error));
  }
}

/** Returns the zones by node name, or undefined if the account may not read Kubernetes nodes. */
async function readNodeZones(
  core: CoreV1Api,
  pods: readonly V1Pod[],
): Promise<Map<string, string | undefined> | undefined> {
  const names = [...new Set(pods.flatMap(({ spec }) => spec?.nodeName ?? []))];
  const nodes = await Promise.all(names.map((name) => core.readNode({ name }).catch(ignoreStatus(404)))).catch(
    ignoreStatus(403),
  );
  return nodes && new Map(names.map((name, index) => [name, nodes[index]?.metadata?.labels?.[ZONE_LABEL]]));
}

function placePods(
  set: StatefulNodeSet,
  pods: readonly V1Pod[],
  zoneOf: (pod: V1Pod) => string | undefined,
): PlacedPod[] {
  return pods
    .flatMap((pod) => {
      const name = pod.metadata?.name ?? "";
      return statefulSetOfPod(name) === set.name ? [{ name, ordinal: ordinalOfPod(name), zone: zoneOf(pod) }] : [];
    })
    .sort((left, right) => left.ordinal - right.ordinal);
}

/** Returns the known zones of the brokers of all pools, by id. */
export function brokerZonesOf({ sets }: PodZones): BrokerZones {
  return Object.fromEntries(
    sets.flatMap(({ pool, pods }) =>
      pods.flatMap(({ ordinal, zone }) => (pool && zone ? [[pool.firstId + ordinal, zone] as const] : [])),
    ),
  );
}
