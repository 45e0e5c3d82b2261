/** Lists the StatefulSets of brokers, controllers and ZooKeeper members, for code that reasons about their zones. */
import { type BrokerSet, listBrokerSets } from "../kafka/brokers/pools.ts";
import { type CoordinationSettingsView, migrationPhaseLayout } from "../kafka/coordination.ts";
import { brokerRole } from "./brokers/config/serverProperties.ts";
import type { Settings } from "./settings.ts";
import type { AppLabel } from "./shared/labels.ts";

export interface StatefulNodeSet {
  /** The section of the stack file. */
  readonly section: "kafka" | "controllers" | "zookeeper";
  /** The section, or the entry of `kafka.pools`. */
  readonly path: string;
  /** The pool, if the pods are brokers. */
  readonly pool?: BrokerSet;
  readonly app: AppLabel;
  /** The name of the StatefulSet. */
  readonly name: string;
  readonly replicas: number;
  /** Whether the pods form a quorum. */
  readonly votes: boolean;
}

type NodeSetSettings = Pick<Settings, "names" | "kafka" | "controllers" | "zookeeper" | "coordination">;

/** Returns the sets with the pools of brokers first, including empty pools. */
export function listStatefulNodeSets(settings: NodeSetSettings): StatefulNodeSet[] {
  const { names, controllers, zookeeper, coordination } = settings;
  // The stored settings of the first releases have no phase.
  const phase = (coordination as Partial<CoordinationSettingsView>).phase ?? "zookeeper";
  const layout = migrationPhaseLayout({ mode: coordination.mode, phase });
  const isCombined = brokerRole(settings) === "combined";
  const sets = listBrokerSets(settings).map((pool): StatefulNodeSet => {
    const { path, statefulSet: name, replicas } = pool;
    return { section: "kafka", path, pool, app: "kafka", name, replicas, votes: isCombined };
  });
  if (layout.controllers !== "none" && controllers.mode === "dedicated") {
    const { replicas } = controllers;
    sets.push({
      section: "controllers",
      path: "controllers",
      app: "kafka-controller",
      name: names.controllers,
      replicas,
      votes: true,
    });
  }
  if (layout.ensemble) {
    const { replicas } = zookeeper;
    sets.push({
      section: "zookeeper",
      path: "zookeeper",
      app: "zookeeper",
      name: names.zookeeper,
      replicas,
      votes: true,
    });
  }
  return sets;
}
