/** Derives the arguments of each pool's StatefulSet from those of the default pool. */

import { hasPools, POOL_LABEL } from "../../kafka/brokers/ids.ts";
import { type BrokerPool, listBrokerPools } from "../../kafka/brokers/pools.ts";
import { containerResources, type SchedulingSettings } from "../shared/pod.ts";
import type { KafkaNodeSetArgs } from "./nodeSetArgs.ts";
import type { BrokerNodeSetInput } from "./nodeSetInput.ts";
import { brokerNodeSetArgs } from "./roles.ts";

/** Returns the default pool, followed by the other pools in the order of their ids. */
export function brokerPoolNodeSetArgs(args: BrokerNodeSetInput): [KafkaNodeSetArgs, ...KafkaNodeSetArgs[]] {
  const defaultSet = brokerNodeSetArgs(args);
  if (!hasPools(args.cluster)) return [defaultSet];
  const { names, kafka } = args.cluster;
  // Use the limits as they were written, because a missing memory limit must follow the pool's own request.
  const resources = { requests: args.resources.requests, limits: kafka.resources.limits };
  const pools = listBrokerPools({ names, kafka: { ...kafka, resources }, scheduling: args.scheduling });
  return [
    { ...defaultSet, ...(hasHardZoneConstraint(defaultSet) ? { spreadIgnores: POOL_LABEL } : {}) },
    ...pools.flatMap((pool) => (pool.name === undefined ? [] : [namedPoolArgs(args, pool.name, pool)])),
  ];
}

/**
 * The default pool's selector cannot change, and also matches the pods of other pools. If a hard constraint counted
 * those pods, a broker that restarts could be barred from the zone of its volume. Excluding them restarts the default
 * pool once, so constraints that are only preferences stay as they are.
 */
const hasHardZoneConstraint = ({ zoneLimit, scheduling }: KafkaNodeSetArgs): boolean =>
  zoneLimit !== undefined || scheduling.zoneSpread === "required";

function namedPoolArgs(args: BrokerNodeSetInput, name: string, pool: BrokerPool<SchedulingSettings>): KafkaNodeSetArgs {
  const { zone, scheduling } = pool;
  // If the stack sets no CPU limit, the default pool's limit is the maximum of the namespace's LimitRange.
  const set = brokerNodeSetArgs({ ...args, resources: containerResources(pool.resources, args.resources.limits) });
  return {
    ...set,
    pool: name,
    name: pool.statefulSet,
    serviceAccount: set.name,
    replicas: pool.replicas,
    nodeIdBase: pool.firstId,
    labels: { ...set.labels, [POOL_LABEL]: name },
    selector: { ...set.selector, [POOL_LABEL]: name },
    antiAffinitySelector: set.selector,
    heap: pool.heap,
    storage: pool.storage,
    sizeSetting: `${pool.path}.storage.data`,
    scheduling,
    ...(set.externalPortBase === undefined ? {} : { externalPortBase: set.externalPortBase + pool.firstId }),
    ...(zone === undefined ? {} : { scheduling: { ...scheduling, zoneSpread: "none" }, zoneLimit: undefined }),
    ...(zone === undefined || set.zones === undefined ? {} : { zones: [zone] }),
  };
}
