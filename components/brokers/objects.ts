/** The objects of a set of Kafka nodes: its pods, and what they and those who look for them need. */

import { nodeIdBase } from "../../kafka/quorum.ts";
import { externalObjects } from "../externalAccess/objects.ts";
import { evictionPolicy } from "../shared/availability.ts";
import { ownPods } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { accountObject, withoutAwait } from "../shared/partObjects.ts";
import { configName, deletionPropagation, nodeSetOptions, volumeSizes } from "../shared/statefulSets.ts";
import type { KafkaBrokersArgs, KafkaControllersArgs } from "./args.ts";
import { brokerService, clientService, headlessService } from "./nodeServices.ts";
import { nodeFiles, nodeSetSpec } from "./nodeSet.ts";
import type { NodeSetArgs } from "./nodeSetArgs.ts";
import { brokerNodes, controllerNodes } from "./nodeSets.ts";
import { nodePrograms } from "./tokenKeys.ts";
import { zoneAccess } from "./zone.ts";

/** What objects follow from: all that is known before an `up`. */
export type Before<Args> = Omit<Args, "namespace" | "clusterId">;

/**
 * The brokers, or combined nodes that are brokers and voters in one.
 * @param formerBrokers how many there were, where there will be fewer
 */
export function brokerObjects(args: Before<KafkaBrokersArgs>, formerBrokers = 0): PlatformObject[] {
  const { cluster, labels } = args;
  const { names, externalAccess } = cluster;
  const nodes = brokerNodes(args);
  const selected = ownPods(nodes.selector);
  const podsUpTo = (length: number) => Array.from({ length }, (_, ordinal) => `${names.brokers}-${ordinal}`);
  const pods = podsUpTo(nodes.replicas);
  // Clients remember a removed broker for minutes. A gateway may answer a host without a route with a certificate of its own, which is
  // fatal for a Java client; a route without a pod only closes the connection.
  const routed = externalAccess.type === "gateway" ? podsUpTo(Math.max(nodes.replicas, formerBrokers)) : pods;
  const service = (id: string, name: string, spec: ReturnType<typeof clientService>) =>
    ({ kind: "Service", id, name, labels, annotations: withoutAwait, body: { spec } }) as const;
  return nodeSetObjects(nodes, args, [
    service("bootstrap", names.bootstrap, clientService(selected, nodes.listeners)),
    ...names.aliases.map((alias) => service(`alias-${alias}`, alias, clientService(selected, nodes.listeners))),
    ...pods.map((pod, ordinal) => service(`broker-${ordinal}`, pod, brokerService(pod, nodes.listeners))),
    ...(externalAccess.enabled
      ? externalObjects(externalAccess, {
          labels,
          bootstrap: names.bootstrap,
          pods: routed,
          nodeIdBase: nodeIdBase("brokers"),
          selector: selected,
        })
      : []),
    ...(nodes.zones === "node" ? zoneAccess(cluster.namespace.name, names.brokers, labels) : []),
  ]);
}

/** Dedicated controllers. */
export const controllerObjects = (args: Before<KafkaControllersArgs>): PlatformObject[] =>
  nodeSetObjects(controllerNodes(args), args);

/** @param more what else must be there before the first pod starts */
function nodeSetObjects(
  args: NodeSetArgs,
  { imagePullSecrets, deletionProtection }: Before<KafkaControllersArgs>,
  more: readonly PlatformObject[] = [],
): PlatformObject[] {
  const { name, labels } = args;
  const selected = ownPods(args.selector);
  const before: PlatformObject[] = [
    {
      kind: "ConfigMap",
      id: "config",
      name: configName(name),
      labels,
      body: { data: nodeFiles(args), ...nodePrograms(args) },
    },
    accountObject(name, labels, { imagePullSecrets, annotations: args.tiered?.accountAnnotations }),
    {
      kind: "Service",
      id: "headless",
      name: args.headless,
      labels,
      annotations: withoutAwait,
      body: { spec: headlessService(selected, args.listeners) },
    },
    {
      kind: "PodDisruptionBudget",
      id: "budget",
      name,
      labels,
      // One at a time, whatever the size: a second one down can take partitions, or the quorum, below their minimum.
      body: {
        spec: {
          maxUnavailable: 1,
          selector: { matchLabels: selected },
          unhealthyPodEvictionPolicy: evictionPolicy(args.replicas),
        },
      },
    },
    ...more,
  ];
  return [
    ...before,
    {
      kind: "StatefulSet",
      id: "nodes",
      name,
      labels,
      annotations: { ...deletionPropagation(deletionProtection), ...volumeSizes(args.storage) },
      body: { spec: nodeSetSpec(args) },
      after: before.map(({ id }) => id),
      options: nodeSetOptions(args, deletionProtection),
    },
  ];
}
