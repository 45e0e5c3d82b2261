/**
 * Builds the StatefulSets of Kafka nodes and ZooKeeper members for programs that use them without the rest of the
 * platform. Such programs have no restart Job, so Kubernetes restarts the pods and Pulumi waits for them.
 */
import type { types } from "@pulumi/kubernetes";
import { brokerObjects, controllerObjects, nodeSetObjects } from "../../components/brokers/objects.ts";
import { brokerPoolNodeSetArgs } from "../../components/brokers/poolOverrides.ts";
import { kafkaStatefulSetSpec } from "../../components/brokers/statefulSet.ts";
import { nodeSetConfigMapName } from "../../components/shared/api/nodeSetNames.ts";
import { SKIP_AWAIT_ANNOTATION } from "../../components/shared/commonObjects.ts";
import { filterByKind, objectIds, type PlatformObject } from "../../components/shared/objects.ts";
import { ROLLING_UPDATE_STRATEGY } from "../../components/shared/pod.ts";
import { zookeeperStatefulSetSpec } from "../../components/zookeeper/ensembleSet.ts";
import { zookeeperObjects } from "../../components/zookeeper/objects.ts";
import type { RemovedBrokers } from "../../kafka/brokers/ids.ts";
import { inRestartOrder } from "../../kafka/brokers/pools.ts";

type StatefulSetSpec = types.input.apps.v1.StatefulSetSpec;
type BudgetSpec = types.input.policy.v1.PodDisruptionBudgetSpec;

const withRollingStrategy = (spec: StatefulSetSpec): StatefulSetSpec => ({
  ...spec,
  updateStrategy: ROLLING_UPDATE_STRATEGY,
});

function withRollingUpdate(object: PlatformObject): PlatformObject {
  if (object.kind !== "StatefulSet") return object;
  const annotations = Object.entries(object.annotations ?? {}).filter(([key]) => !(key in SKIP_AWAIT_ANNOTATION));
  const spec = withRollingStrategy(object.body.spec as StatefulSetSpec);
  return { ...object, annotations: Object.fromEntries(annotations), body: { spec } };
}

/**
 * Creates the PodDisruptionBudget before the Kafka nodes, with `maxUnavailable`. A minimum would have to change after
 * the StatefulSets, and would be too low for as long as Pulumi waits for them.
 */
function withBudgetFirst(objects: readonly PlatformObject[]): PlatformObject[] {
  const budgets = filterByKind(objects, "PodDisruptionBudget").map(({ kind, id, name, labels, body }) => {
    const fields = Object.entries(body.spec as BudgetSpec).filter(([key]) => key !== "minAvailable");
    return { kind, id, name, labels, body: { spec: { ...Object.fromEntries(fields), maxUnavailable: 1 } } };
  });
  return objects.flatMap((object): PlatformObject[] => {
    if (object.kind === "PodDisruptionBudget") return [];
    if (object.kind !== "StatefulSet") return object.id === "headless" ? [object, ...budgets] : [object];
    return [{ ...object, after: [...(object.after ?? []), ...objectIds(budgets)] }];
  });
}

const toRollingKafkaObjects = (objects: readonly PlatformObject[]): PlatformObject[] =>
  withBudgetFirst(objects).map(withRollingUpdate);

export const rollingKafkaStatefulSetSpec: typeof kafkaStatefulSetSpec = (args) =>
  withRollingStrategy(kafkaStatefulSetSpec(args));

export const rollingZooKeeperStatefulSetSpec: typeof zookeeperStatefulSetSpec = (args) =>
  withRollingStrategy(zookeeperStatefulSetSpec(args));

export const rollingZooKeeperObjects: typeof zookeeperObjects = (args) => zookeeperObjects(args).map(withRollingUpdate);

export const rollingControllerObjects: typeof controllerObjects = (args) =>
  toRollingKafkaObjects(controllerObjects(args));

export const rollingNodeSetObjects: typeof nodeSetObjects = (args, options) =>
  toRollingKafkaObjects(nodeSetObjects(args, options));

export interface BrokerRollout extends RemovedBrokers {
  /** Whether no broker is running yet, so that the pools need not wait for each other. */
  readonly isFirstStart?: boolean;
}

/** Each pool waits for the pool before it, because Kubernetes would restart one broker of every pool at once. */
export function rollingBrokerObjects(
  args: Parameters<typeof brokerObjects>[0],
  change: BrokerRollout | number = {},
): PlatformObject[] {
  const { restartFirst, restartTogether } = args.cluster.kafka;
  const objects = toRollingKafkaObjects(brokerObjects(args, change));
  const pools = brokerPoolNodeSetArgs(args).map(({ pool, name }) => ({
    name: pool,
    config: filterByKind(objects, "ConfigMap").filter((object) => object.name === nodeSetConfigMapName(name)),
    nodes: filterByKind(objects, "StatefulSet").filter((object) => object.name === name),
  }));
  const ownedByPools = new Set<PlatformObject>(pools.flatMap(({ config, nodes }) => [...config, ...nodes]));
  const shared = objects.filter((object) => !ownedByPools.has(object));
  const areIndependent = restartTogether === true || (typeof change !== "number" && change.isFirstStart === true);
  return inRestartOrder(pools, restartFirst).flatMap(({ config, nodes }, index, ordered): PlatformObject[] => {
    const previous = areIndependent ? undefined : ordered[index - 1];
    // The ConfigMap waits too, because a pod that is recreated from its old template cannot start with the new files.
    const waiting = config.map((object) => ({ ...object, ...(previous && { after: objectIds(previous.nodes) }) }));
    return [...waiting, ...(index === 0 ? shared : []), ...nodes];
  });
}
