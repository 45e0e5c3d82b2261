/**
 * Derives the ids and pod names of a stack's brokers. Each pool is a StatefulSet, and a broker's id is its pool's
 * `firstId` plus its ordinal. Ids can therefore have gaps, and an id is neither an index nor an ordinal.
 */

import { appendToSettingPath } from "../values/settingPath.ts";

/** The settings that determine the ids. `kafka.replicas` is the size of the default pool, whose ids start at 0. */
export interface BrokerIdsView<Pool = unknown> {
  readonly kafka: {
    readonly replicas: number;
    readonly pools?: Readonly<Record<string, Pool & Pick<PoolRange, "firstId" | "replicas">>> | undefined;
  };
}

export interface BrokerPodsView<Pool = unknown> extends BrokerIdsView<Pool> {
  readonly names: { readonly brokers: string };
}

/** The ids of one pool. */
export interface PoolRange {
  /** The key in `kafka.pools`, or undefined for the default pool. */
  readonly name: string | undefined;
  /** Where the stack file configures the pool, such as `kafka` or `kafka.pools.a`. */
  readonly path: string;
  readonly firstId: number;
  readonly replicas: number;
}

export interface BrokerPod {
  readonly id: number;
  readonly pod: string;
}

/** The label that gives the pool of a pod, claim or StatefulSet. The objects of the default pool do not have it. */
export const POOL_LABEL = "kafka-platform/pool";

/** Whether `kafka.pools` has an entry, even if that pool has no brokers. */
export const hasPools = ({ kafka }: BrokerIdsView): boolean => Object.keys(kafka.pools ?? {}).length > 0;

/** Returns the default pool, followed by the other pools in the order of their ids. Empty pools are included. */
export function listPoolRanges({ kafka }: BrokerIdsView): PoolRange[] {
  const named = Object.entries(kafka.pools ?? {})
    .map(([name, { firstId, replicas }]) => ({
      name,
      path: appendToSettingPath("kafka.pools", name),
      firstId,
      replicas,
    }))
    .sort((a, b) => a.firstId - b.firstId || (a.name < b.name ? -1 : 1));
  return [{ name: undefined, path: "kafka", firstId: 0, replicas: kafka.replicas }, ...named];
}

/** Returns the number of brokers in all pools. */
export const countBrokers = (settings: BrokerIdsView): number =>
  listPoolRanges(settings).reduce((sum, { replicas }) => sum + replicas, 0);

export const poolBrokerIds = ({ firstId, replicas }: Pick<PoolRange, "firstId" | "replicas">): number[] =>
  Array.from({ length: replicas }, (_, ordinal) => firstId + ordinal);

/** Returns the ids of all brokers in ascending order. */
export const listBrokerIds = (settings: BrokerIdsView): number[] =>
  listPoolRanges(settings)
    .flatMap(poolBrokerIds)
    .sort((a, b) => a - b);

/** @param brokers the value of `names.brokers` */
export const poolStatefulSetName = (brokers: string, pool: string | undefined): string =>
  pool === undefined ? brokers : `${brokers}-${pool}`;

/** Returns the id and pod name of each broker, sorted by id. */
export const listBrokerPods = (settings: BrokerPodsView): BrokerPod[] =>
  listPoolRanges(settings)
    .flatMap((pool) => {
      const statefulSet = poolStatefulSetName(settings.names.brokers, pool.name);
      return poolBrokerIds(pool).map((id, ordinal) => ({ id, pod: `${statefulSet}-${ordinal}` }));
    })
    .sort((a, b) => a.id - b.id);

/** The brokers that a deployment removes. Stacks with pools list them, and other stacks have their previous size. */
export interface RemovedBrokers {
  readonly formerBrokers?: number | undefined;
  readonly leavingBrokers?: readonly BrokerPod[] | undefined;
}

export const removesBrokers = ({ formerBrokers, leavingBrokers }: RemovedBrokers): boolean =>
  (formerBrokers ?? leavingBrokers) !== undefined;

/**
 * Returns the declared brokers and the brokers that are being removed, sorted by id. Both serve clients during a
 * deployment, so certificates and routes must cover them all.
 */
export function listServingBrokers(
  settings: BrokerPodsView,
  { formerBrokers = 0, leavingBrokers = [] }: RemovedBrokers,
): BrokerPod[] {
  const previous = listBrokerPods({ names: settings.names, kafka: { replicas: formerBrokers } });
  const byId = new Map(
    [...previous, ...leavingBrokers, ...listBrokerPods(settings)].map((broker) => [broker.id, broker]),
  );
  return [...byId.values()].sort((a, b) => a.id - b.id);
}
