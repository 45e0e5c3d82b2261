/** Reads the sizes and pools of Strimzi's brokers and controllers. */
import type { FieldReader } from "../fields.ts";
import {
  convertNodeSets,
  type ImportedNodeSizes,
  type NodeSet,
  type NodeSetSize,
  normalizeHeap,
  readResources,
} from "../nodeSizes.ts";
import { convertBrokerPools, type ImportedBrokerPools } from "./brokerPools.ts";
import { readRoles, type StrimziNodePool } from "./nodePool.ts";
import { readStorage } from "./storage.ts";

export interface ImportedStrimziNodes
  extends ImportedNodeSizes,
    Omit<ImportedBrokerPools, "settings" | "changes" | "problems"> {
  /** The KafkaNodePools that have nodes, whose templates therefore apply. */
  readonly usedPools: readonly StrimziNodePool[];
  readonly notes: readonly string[];
}

/**
 * Returns the node counts and sizes for the stack.
 * @param kafka the Kafka resource's `spec.kafka`, whose sizes apply to pools that specify none
 * @param hasZones whether the stack has rack awareness
 */
export function convertStrimziNodes(
  kafka: FieldReader,
  pools: readonly StrimziNodePool[],
  hasZones: boolean,
): ImportedStrimziNodes {
  const all = pools.map((pool) => ({
    pool,
    size: readSize(`pool ${pool.name}`, pool.spec, kafka),
    roles: readRoles(pool),
  }));
  const isBrokerSet = ({ roles }: NodeSet): boolean => roles.includes("broker");
  // If no pool has brokers, the empty pools are all that is known about their size.
  const hasBrokers = all.some((set) => isBrokerSet(set) && set.size.count > 0);
  const empty = hasBrokers ? all.filter(({ size }) => size.count === 0) : [];
  for (const { pool } of empty) pool.spec.markAsRead();
  const sets = all.filter((set) => !empty.includes(set));
  const { settings, changes, problems, ...brokerPools } = convertBrokerPools(kafka, sets, hasZones);
  const sizes = convertNodeSets(
    sets.some(isBrokerSet) ? sets : [{ size: readSize("brokers", kafka, kafka), roles: ["broker"] }],
    settings,
  );
  return {
    ...sizes,
    ...brokerPools,
    usedPools: sets.map(({ pool }) => pool),
    notes: empty.map(({ pool }) => `KafkaNodePool ${pool.name}: it has no nodes`),
    changes: [...changes, ...sizes.changes],
    problems: [...problems, ...sizes.problems],
  };
}

function readSize(name: string, spec: FieldReader, kafka: FieldReader): NodeSetSize {
  const { changes, ...storage } = readStorage(spec.at("storage"));
  const inherited = (key: string) => (spec.at(key).keys.length > 0 ? spec : kafka).at(key);
  const { resources, isOpen } = readResources(inherited("resources"));
  const [minHeap, maxHeap] = [inherited("jvmOptions").text("-Xms"), inherited("jvmOptions").text("-Xmx")];
  return {
    name,
    // A missing number has already been reported.
    count: spec.count("replicas") ?? 0,
    ...storage,
    resources,
    heap: normalizeHeap(maxHeap ?? minHeap),
    changes: [
      ...changes,
      ...(resources === undefined ? ["the default memory size, because the source specifies none"] : []),
      ...(isOpen ? [`memory is limited to ${resources?.limits.memory ?? ""}, but the source has no limit`] : []),
      ...(minHeap !== undefined && minHeap !== maxHeap
        ? [`the heap has a fixed size instead of starting at ${minHeap}`]
        : []),
    ],
  };
}
