/**
 * Converts KafkaNodePools to `kafka.pools` if their brokers differ in size or placement. Brokers that are all alike go
 * into the default pool, which supports every feature.
 */
import { isDeepStrictEqual } from "node:util";
import { MAX_BROKERS } from "../../../components/brokers/rules/sizeLimits.ts";
import { ZONE_LABEL } from "../../../components/shared/pod.ts";
import { poolBrokerIds } from "../../../kafka/brokers/ids.ts";
import { sum } from "../../../kafka/values/lists.ts";
import type { FieldReader } from "../fields.ts";
import {
  describeClassConflict,
  haveMixedSizes,
  type NodeSet,
  type NodeSize,
  staysCombined,
  toSettingsWithVolume,
} from "../nodeSizes.ts";
import type { SourceNodeSettings } from "../source.ts";
import { haveMixedTolerations, readPlacement, type StrimziNodePool } from "./nodePool.ts";
import { choosePoolNames } from "./poolNames.ts";

export interface StrimziNodeSet extends NodeSet {
  readonly pool: StrimziNodePool;
}

export interface ImportedBrokerPools {
  /** The brokers' settings. They are absent if the stack has no pools, and so are `brokerIds`. */
  readonly settings?: SourceNodeSettings["kafka"];
  /** The stack's name for each KafkaNodePool that becomes a pool. */
  readonly poolNames: ReadonlyMap<string, string>;
  readonly brokerIds?: readonly number[];
  /** The KafkaNodePool of each broker in `brokerIds`. */
  readonly sourcePools?: readonly StrimziNodePool[];
  /** The source's id for each of the stack's brokers, if every pool has them in its status. */
  readonly sourceIds: readonly number[] | undefined;
  readonly changes: readonly string[];
  readonly problems: readonly string[];
}

const ID_STEP = 10;

/**
 * @param kafka the Kafka resource's `spec.kafka`, whose template the pools inherit
 * @param hasZones whether the stack has rack awareness, which a pool's `zone` requires
 */
export function convertBrokerPools(
  kafka: FieldReader,
  sets: readonly StrimziNodeSet[],
  hasZones: boolean,
): ImportedBrokerPools {
  const brokers = sets
    .filter(({ roles }) => roles.includes("broker"))
    .map((set) => ({ ...set, ...readPlacement(kafka, set.pool) }));
  const sizes = brokers.map(({ size }) => size);
  const sourceIds = findSourceIds(brokers);
  const differ =
    haveMixedSizes(sizes) || !areAllEqual(brokers.map(({ labels }) => labels)) || haveMixedTolerations(brokers);
  const withoutPools = {
    poolNames: new Map<string, string>(),
    sourceIds: sourceIds?.toSorted((a, b) => a - b),
    problems: [],
  };
  // A rule reports a number of brokers that no stack can have.
  if (!differ || sizes.some(({ count }) => count < 1) || sum(sizes.map(({ count }) => count)) > MAX_BROKERS)
    return { ...withoutPools, changes: [] };
  if (staysCombined(sets))
    return {
      ...withoutPools,
      changes: [
        `${sizes.map(({ name }) => name).join(" and ")} become one set of nodes, because kafka.pools needs dedicated controllers`,
      ],
    };

  const poolNames = choosePoolNames(brokers.map(({ pool }) => pool.name));
  const firstIds = chooseFirstIds(sizes.map(({ count }) => count));
  const shared = findSharedSize(sizes);
  const pools = brokers.map(({ pool, size, labels }, index) => {
    const firstId = firstIds[index] ?? 0;
    return {
      source: size.name,
      name: poolNames.get(pool.name) ?? pool.name,
      settings: {
        firstId,
        replicas: size.count,
        ...toPlacement(labels, hasZones),
        ...toSizeSettings(withoutShared(size, shared)),
      },
    };
  });
  return {
    settings: {
      replicas: 0,
      ...toSizeSettings(shared),
      pools: Object.fromEntries(pools.map(({ name, settings }) => [name, settings])),
    },
    poolNames,
    brokerIds: pools.flatMap(({ settings }) => poolBrokerIds(settings)),
    sourcePools: brokers.flatMap(({ pool, size }) => Array.from({ length: size.count }, () => pool)),
    sourceIds,
    problems: brokers.flatMap(({ pool, size }) =>
      describeClassConflict([size], `kafka.pools.${poolNames.get(pool.name) ?? pool.name}.storage.class`),
    ),
    changes: pools.map(
      ({ source, name, settings }) => `${source} becomes kafka.pools.${name}, with broker ids from ${settings.firstId}`,
    ),
  };
}

const areAllEqual = (values: readonly unknown[]): boolean =>
  values.every((value) => isDeepStrictEqual(value, values[0]));

function findSourceIds(brokers: readonly StrimziNodeSet[]): number[] | undefined {
  const areKnown = brokers.length > 0 && brokers.every(({ pool, size }) => pool.nodeIds?.length === size.count);
  const ids = brokers.flatMap(({ pool }) => pool.nodeIds?.toSorted((a, b) => a - b) ?? []);
  return areKnown && ids.length <= MAX_BROKERS ? ids : undefined;
}

/** Starts each pool at a multiple of ten and leaves it room to grow, or else spreads the free ids evenly. */
function chooseFirstIds(counts: readonly number[]): number[] {
  const startsOf = (first: number, widths: readonly number[]): number[] =>
    widths.map((_, index) => first + sum(widths.slice(0, index)));
  const rounded = counts.map((count) => (Math.floor(count / ID_STEP) + 1) * ID_STEP);
  if (ID_STEP + sum(rounded) <= MAX_BROKERS) return startsOf(ID_STEP, rounded);
  const spare = Math.floor((MAX_BROKERS - sum(counts)) / counts.length);
  return startsOf(
    0,
    counts.map((count) => count + spare),
  );
}

function toPlacement(labels: Readonly<Record<string, string>>, hasZones: boolean) {
  const { [ZONE_LABEL]: zone, ...others } = labels;
  const nodeSelector = hasZones ? others : labels;
  return {
    ...(hasZones && zone !== undefined ? { zone } : {}),
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
  };
}

/** Returns the values that all pools have, so that the stack file states them once. */
function findSharedSize(sizes: readonly NodeSize[]): NodeSize {
  const shared = <Key extends keyof NodeSize>(key: Key): NodeSize[Key] | undefined =>
    areAllEqual(sizes.map((size) => size[key])) ? sizes[0]?.[key] : undefined;
  return {
    volumeBytes: shared("volumeBytes") ?? 0,
    class: shared("class"),
    resources: shared("resources"),
    // A pool with its own resources does not inherit the heap.
    heap: areAllEqual(sizes.map(({ resources }) => resources)) ? shared("heap") : undefined,
  };
}

const withoutShared = (size: NodeSize, shared: NodeSize): NodeSize => ({
  volumeBytes: shared.volumeBytes > 0 ? 0 : size.volumeBytes,
  class: shared.class === undefined ? size.class : undefined,
  resources: shared.resources === undefined ? size.resources : undefined,
  heap: shared.heap === undefined ? size.heap : undefined,
});

function toSizeSettings(size: NodeSize) {
  const { storage, ...others } = toSettingsWithVolume(size);
  return { ...others, ...(Object.keys(storage).length > 0 ? { storage } : {}) };
}
