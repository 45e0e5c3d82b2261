/** Builds the Kubernetes objects for a set of Kafka nodes: the StatefulSet, its Services and its supporting objects. */

import {
  countBrokers,
  hasPools,
  listBrokerPods,
  listServingBrokers,
  type RemovedBrokers,
} from "../../kafka/brokers/ids.ts";
import { listExternalListeners } from "../externalAccess/externalListeners.ts";
import { isRoutedByHost } from "../externalAccess/listener.ts";
import { externalAccessObjects } from "../externalAccess/objects.ts";
import { nodeSetConfigMapName } from "../shared/api/nodeSetNames.ts";
import { minAvailablePods, unhealthyPodEvictionPolicy } from "../shared/availability.ts";
import { SKIP_AWAIT_ANNOTATION, serviceAccountObject } from "../shared/commonObjects.ts";
import { platformPodSelector } from "../shared/labels.ts";
import { loggingJars } from "../shared/logging.ts";
import { type KubernetesObjectSpec, objectIds, type PlatformObject } from "../shared/objects.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";
import { nodeSetAnnotations, statefulSetResourceOptions } from "../shared/statefulSets.ts";
import { bootstrapServiceSpec, brokerServiceSpec, headlessServiceSpec } from "./nodeServices.ts";
import type { KafkaNodeSetArgs } from "./nodeSetArgs.ts";
import type { BrokerNodeSetInput, NodeSetInput } from "./nodeSetInput.ts";
import { brokerPoolNodeSetArgs } from "./poolOverrides.ts";
import { controllerNodeSetArgs } from "./roles.ts";
import { kafkaStatefulSetSpec, nodeConfigFiles } from "./statefulSet.ts";
import { tokenValidatorJarData } from "./tokenKeys.ts";
import { zoneRbacObjects } from "./zone.ts";

interface NodeSetOptions extends Pick<PodNamespaceArgs, "imagePullSecrets"> {
  /** Protects the StatefulSets from being deleted or replaced. */
  readonly deletionProtection: boolean;
}

/**
 * Returns the objects for the brokers of all pools, or for combined nodes that are both brokers and voters.
 * @param change a number stands for the number of brokers before a scale-down
 */
export function brokerObjects(
  args: BrokerNodeSetInput & NodeSetOptions,
  change: RemovedBrokers | number = {},
): PlatformObject[] {
  const { cluster, labels } = args;
  const removed: RemovedBrokers = typeof change === "number" ? { formerBrokers: change } : change;
  const sets = brokerPoolNodeSetArgs(args);
  const [defaultSet] = sets;
  const readsNodes = sets.some(({ zones, replicas }) => zones === "node" && replicas > 0);
  const shared = [
    ...commonObjects(defaultSet, args),
    ...brokerServiceObjects(cluster, defaultSet, removed),
    ...(readsNodes ? zoneRbacObjects(cluster.namespace.name, cluster.names.brokers, labels) : []),
  ];
  const pools = sets.flatMap((set, index) => {
    const config = configMapObject(set);
    return [config, ...(index === 0 ? shared : []), statefulSetObject(set, args, [config, ...shared])];
  });
  const allBrokers = { ...defaultSet, replicas: countBrokers(cluster) };
  if (!hasPools(cluster)) return [...pools, budgetObject(allBrokers)];
  // With `maxUnavailable`, Kubernetes would not count a pool whose only pod is missing, and so allow a second eviction.
  const budget = budgetObject(allBrokers, { minAvailable: minAvailablePods("broker", allBrokers.replicas) });
  // A lower minimum must not apply while the brokers that a scale-down removes are still running.
  return [...pools, { ...budget, after: objectIds(pools.filter(({ kind }) => kind === "StatefulSet")) }];
}

function brokerServiceObjects(
  cluster: BrokerNodeSetInput["cluster"],
  { labels, selector, listeners }: KafkaNodeSetArgs,
  removed: RemovedBrokers,
): PlatformObject[] {
  const { names } = cluster;
  const selected = platformPodSelector(selector);
  const brokers = listBrokerPods(cluster);
  // Keep the routes of removed brokers, because clients remember them for minutes. A gateway or a router may answer
  // an unrouted host with its own certificate, which is fatal for a Java client, whereas a route without a pod only
  // closes the connection.
  const routed = listServingBrokers(cluster, removed);
  const service = (id: string, name: string, spec: ReturnType<typeof bootstrapServiceSpec>) =>
    ({ kind: "Service", id, name, labels, annotations: SKIP_AWAIT_ANNOTATION, body: { spec } }) as const;
  return [
    service("bootstrap", names.bootstrap, bootstrapServiceSpec(selected, listeners)),
    ...names.aliases.map((alias) => service(`alias-${alias}`, alias, bootstrapServiceSpec(selected, listeners))),
    ...brokers.map(({ id, pod }) => service(`broker-${id}`, pod, brokerServiceSpec(pod, listeners))),
    ...listExternalListeners(cluster).flatMap((listener) =>
      externalAccessObjects(listener, {
        labels,
        bootstrap: names.bootstrap,
        brokers: isRoutedByHost(listener) ? routed : brokers,
        selector: selected,
      }),
    ),
  ];
}

/** Returns the objects for the dedicated controllers. */
export const controllerObjects = (args: NodeSetInput & NodeSetOptions): PlatformObject[] =>
  nodeSetObjects(controllerNodeSetArgs(args), args);

/** Returns the objects of a StatefulSet that shares none of them with another. */
export function nodeSetObjects(args: KafkaNodeSetArgs, options: NodeSetOptions): PlatformObject[] {
  const prerequisites = [configMapObject(args), ...commonObjects(args, options)];
  return [...prerequisites, budgetObject(args), statefulSetObject(args, options, prerequisites)];
}

const objectId = (id: "config" | "nodes", { pool }: KafkaNodeSetArgs): string =>
  pool === undefined ? id : `${id}-${pool}`;

const configMapObject = (args: KafkaNodeSetArgs): PlatformObject => ({
  kind: "ConfigMap",
  id: objectId("config", args),
  name: nodeSetConfigMapName(args.name),
  labels: args.labels,
  body: { data: nodeConfigFiles(args), ...jarData(args) },
});

function jarData(args: KafkaNodeSetArgs): { binaryData?: Record<string, string> } {
  const binaryData = { ...tokenValidatorJarData(args).binaryData, ...loggingJars(args) };
  return Object.keys(binaryData).length > 0 ? { binaryData } : {};
}

/** Returns the ServiceAccount and the headless Service, which all pools of brokers share. */
function commonObjects(args: KafkaNodeSetArgs, { imagePullSecrets }: NodeSetOptions): PlatformObject[] {
  const { name, labels } = args;
  const selected = platformPodSelector(args.selector);
  return [
    serviceAccountObject(name, labels, { imagePullSecrets, annotations: args.tiered?.accountAnnotations }),
    {
      kind: "Service",
      id: "headless",
      name: args.headless,
      labels,
      annotations: SKIP_AWAIT_ANNOTATION,
      body: { spec: headlessServiceSpec(selected, args.listeners) },
    },
  ];
}

/** Allows only one eviction at any cluster size, because a second could take partitions or the quorum below their minimum. */
const budgetObject = (
  { name, labels, selector, replicas }: KafkaNodeSetArgs,
  limit: { readonly maxUnavailable: number } | { readonly minAvailable: number } = { maxUnavailable: 1 },
): KubernetesObjectSpec<"PodDisruptionBudget"> => ({
  kind: "PodDisruptionBudget",
  id: "budget",
  name,
  labels,
  body: {
    spec: {
      ...limit,
      selector: { matchLabels: platformPodSelector(selector) },
      unhealthyPodEvictionPolicy: unhealthyPodEvictionPolicy(replicas),
    },
  },
});

/** @param prerequisites the objects that must exist before the first pod starts */
function statefulSetObject(
  args: KafkaNodeSetArgs,
  { deletionProtection }: NodeSetOptions,
  prerequisites: readonly PlatformObject[],
): PlatformObject {
  // An empty pool has no data to protect, and the next deployment must be able to delete it.
  const isProtected = deletionProtection && (args.pool === undefined || args.replicas > 0);
  // A pool that is being emptied still has to wait for its brokers, which stop at the same time.
  const replicas = args.kind === "broker" ? Math.max(1, args.replicas) : args.replicas;
  return {
    kind: "StatefulSet",
    id: objectId("nodes", args),
    name: args.name,
    labels: args.labels,
    annotations: nodeSetAnnotations(args.storage, isProtected),
    body: { spec: kafkaStatefulSetSpec(args) },
    after: prerequisites.map(({ id }) => id),
    options: statefulSetResourceOptions({ ...args, replicas }, isProtected),
  };
}
