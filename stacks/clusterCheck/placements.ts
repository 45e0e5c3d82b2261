/** Lists what the brokers, the controllers and the ZooKeeper servers need from the Kubernetes nodes. */
import type { V1Toleration } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";
import { hasPools } from "../../kafka/brokers/ids.ts";
import type { BrokerSet } from "../../kafka/brokers/pools.ts";
import { type ComputeAmount, sumPodRequests } from "./quantities.ts";
import { listStackWorkloads } from "./workloads.ts";

/** A stack survives the loss of a zone only if no zone has a majority, which takes three zones. */
export const ZONES_NEEDED = 3;
const KAFKA_NODE_SECTIONS = ["kafka", "controllers", "zookeeper"];

/** What the pods of one StatefulSet need from the Kubernetes nodes. */
export interface Placement {
  readonly name: string;
  /** The number of nodes that the pods need for themselves, or 0 if they may share nodes. */
  readonly hosts: number;
  readonly zones: number;
  readonly nodeSelector: Readonly<Record<string, string>>;
  readonly tolerations: readonly ApiJson<V1Toleration>[];
  readonly requests: ComputeAmount;
  /** Set for brokers. Their anti-affinity covers all pools, so the pools compete for nodes. */
  readonly pool?: Pick<BrokerSet, "name" | "path" | "zone"> | undefined;
  /** Set for controllers that have their own node selector or tolerations. */
  readonly hasOwnNodes?: true;
}

/** Leaves out the sets that can run on a single node, unless they select their own nodes, which may be missing. */
function listPlacements(settings: Settings): Placement[] {
  const { nodeSelector, tolerations } = settings.controllers;
  return listStackWorkloads(settings)
    .filter(
      ({ kind, section, replicas }) => kind === "StatefulSet" && KAFKA_NODE_SECTIONS.includes(section) && replicas > 0,
    )
    .map(
      ({ name, section, replicas, pool, template: { spec } }): Placement => ({
        name,
        hosts: spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ? replicas : 0,
        zones: settings.rackAwareness.enabled && pool?.zone === undefined ? Math.min(ZONES_NEEDED, replicas) : 0,
        nodeSelector: spec.nodeSelector ?? {},
        tolerations: spec.tolerations ?? [],
        requests: sumPodRequests([spec]),
        pool: pool && { name: pool.name, path: pool.path, zone: pool.zone },
        ...(section === "controllers" && (nodeSelector ?? tolerations) !== undefined && { hasOwnNodes: true }),
      }),
    )
    .filter(
      ({ hosts, zones, pool, hasOwnNodes }) =>
        hosts > 1 || zones > 0 || hasOwnNodes || (pool !== undefined && hasPools(settings)),
    );
}

/**
 * Returns the placements that a deployment adds or changes, and the other pools whose nodes a changed pool cannot use.
 * @param before the settings of the last finished deployment, if there is one
 */
export function listChangedPlacements(
  settings: Settings,
  before: Settings | undefined,
): { placements: Placement[]; otherPools: Placement[] } {
  const known = new Set(before ? listPlacements(before).map((placement) => JSON.stringify(placement)) : []);
  const all = listPlacements(settings);
  const placements = all.filter((placement) => !known.has(JSON.stringify(placement)));
  const changesPool = placements.some(({ pool }) => pool !== undefined);
  return { placements, otherPools: all.filter((other) => changesPool && other.pool && !placements.includes(other)) };
}
