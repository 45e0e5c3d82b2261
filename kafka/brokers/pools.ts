/** Describes each pool of brokers, with the values that it inherits from `kafka` and `scheduling`. */

import { defaultHeapSize } from "../sizing.ts";
import { parseQuantityBytes } from "../values/units.ts";
import { type BrokerIdsView, listPoolRanges, type PoolRange, poolStatefulSetName } from "./ids.ts";

/** The label that gives the zone of a Kubernetes node. */
export const ZONE_LABEL = "topology.kubernetes.io/zone";

type Overrides<T> = { readonly [K in keyof T]?: T[K] | undefined };

export interface BrokerStorage {
  readonly class: string | null;
  readonly data: string;
  readonly logs: string | null;
  readonly max: string | null;
}

export interface BrokerResources {
  readonly requests: { readonly cpu: string; readonly memory: string };
  readonly limits: { readonly cpu?: string | undefined; readonly memory?: string | undefined };
}

interface NodeSelection {
  readonly nodeSelector: Readonly<Record<string, string>>;
  readonly tolerations: readonly object[];
}

/** An entry of `kafka.pools`, without its ids. */
export interface PoolOverrides<Scheduling extends NodeSelection = NodeSelection> {
  readonly zone?: string | undefined;
  readonly resources?: Overrides<{ [K in keyof BrokerResources]: Overrides<BrokerResources[K]> }> | undefined;
  readonly heap?: string | undefined;
  readonly storage?: Overrides<BrokerStorage> | undefined;
  readonly nodeSelector?: Scheduling["nodeSelector"] | undefined;
  readonly tolerations?: Scheduling["tolerations"] | undefined;
}

/** The settings that determine the StatefulSets and their volumes. */
export interface BrokerSetsView {
  readonly names: { readonly brokers: string };
  readonly kafka: BrokerIdsView<PoolOverrides>["kafka"] & {
    readonly storage: Pick<BrokerStorage, "data"> & Overrides<Omit<BrokerStorage, "data">>;
    readonly restartFirst?: string | undefined;
  };
}

/** The settings that also determine the size and placement of the pods. */
export interface BrokerPoolsView<Scheduling extends NodeSelection = NodeSelection> extends BrokerSetsView {
  readonly kafka: BrokerSetsView["kafka"] & { readonly resources: BrokerResources; readonly heap: string };
  readonly scheduling: Scheduling;
}

/** The StatefulSet and volumes of a pool. */
export interface BrokerSet extends PoolRange {
  readonly statefulSet: string;
  readonly zone: string | undefined;
  readonly storage: BrokerStorage;
}

export interface BrokerPool<Scheduling extends NodeSelection = NodeSelection> extends BrokerSet {
  readonly resources: BrokerResources;
  readonly heap: string;
  /** The `scheduling` section with the pool's tolerations and node selector. The selector includes the pool's zone. */
  readonly scheduling: Scheduling;
}

/** Returns the default pool, followed by the other pools in the order of their ids. Empty pools are included. */
export function listBrokerSets(settings: BrokerSetsView): BrokerSet[] {
  const { class: className = null, data, logs = null, max = null } = settings.kafka.storage;
  return listPoolRanges(settings).map((range) => {
    const { zone, storage } = overridesOf(settings, range);
    return {
      ...range,
      statefulSet: poolStatefulSetName(settings.names.brokers, range.name),
      zone,
      storage: withOverrides<BrokerStorage>({ class: className, data, logs, max }, storage),
    };
  });
}

/** Like {@link listBrokerSets}, with the size and placement of each pool's pods. */
export function listBrokerPools<Scheduling extends NodeSelection>(
  settings: BrokerPoolsView<Scheduling>,
): BrokerPool<Scheduling>[] {
  const { kafka, scheduling } = settings;
  return listBrokerSets(settings).map((set) => {
    const { resources, heap, nodeSelector = scheduling.nodeSelector, tolerations } = overridesOf(settings, set);
    const memory = resources?.requests?.memory;
    return {
      ...set,
      resources: {
        requests: withOverrides(kafka.resources.requests, resources?.requests),
        limits: withOverrides(kafka.resources.limits, resources?.limits),
      },
      heap: heap ?? (memory === undefined ? kafka.heap : defaultHeapSize(parseQuantityBytes(memory) ?? 0)),
      scheduling: {
        ...scheduling,
        nodeSelector: set.zone === undefined ? nodeSelector : { ...nodeSelector, [ZONE_LABEL]: set.zone },
        tolerations: tolerations ?? scheduling.tolerations,
      },
    };
  });
}

/** Moves the pool that `kafka.restartFirst` refers to in front of the others. */
export const inRestartOrder = <Pool extends Pick<PoolRange, "name">>(
  pools: readonly Pool[],
  restartFirst: string | undefined,
): Pool[] => [
  ...pools.filter(({ name }) => name === restartFirst),
  ...pools.filter(({ name }) => name !== restartFirst),
];

/** Returns the pools in the order in which a deployment updates them. Empty pools are included. */
export const poolsInRestartOrder = (settings: BrokerSetsView): BrokerSet[] =>
  inRestartOrder(listBrokerSets(settings), settings.kafka.restartFirst);

const overridesOf = ({ kafka }: BrokerSetsView, { name }: PoolRange): PoolOverrides =>
  (name === undefined ? undefined : kafka.pools?.[name]) ?? {};

/** Only a missing value is inherited, because null has a meaning, such as "no log volume". */
const withOverrides = <T extends object>(inherited: T, own: Overrides<T> = {}): T => ({
  ...inherited,
  ...Object.fromEntries(Object.entries(own).filter(([, value]) => value !== undefined)),
});

/** Returns each heap that brokers run with, and the setting that changes it. Pools that inherit `kafka.heap` count once. */
export function listBrokerHeaps(settings: BrokerPoolsView): { readonly path: string; readonly heap: string }[] {
  const heaps = listBrokerPools(settings)
    .filter(({ replicas }) => replicas > 0)
    .map((pool) => {
      const { heap, resources } = overridesOf(settings, pool);
      const isInherited = heap === undefined && resources?.requests?.memory === undefined;
      return [isInherited ? "kafka.heap" : `${pool.path}.heap`, pool.heap] as const;
    });
  return [...new Map(heaps)].map(([path, heap]) => ({ path, heap }));
}
