/**
 * Builds the arguments of a stack's node sets, which are the StatefulSets of the brokers, the controllers and
 * ZooKeeper.
 */

import { migrationPhaseLayout } from "../kafka/coordination.ts";
import type { KafkaNodeSetArgs } from "./brokers/nodeSetArgs.ts";
import { brokerPoolNodeSetArgs } from "./brokers/poolOverrides.ts";
import { controllerNodeSetArgs } from "./brokers/roles.ts";
import type { SidecarRuntime } from "./brokers/sidecarObjects.ts";
import { controllerScheduling } from "./nodePlacement.ts";
import type { Settings } from "./settings.ts";
import { type Labels, platformLabels } from "./shared/labels.ts";
import { containerResources, type ResourceSettings } from "./shared/pod.ts";

/** The settings that can affect pods. */
export type PodAffectingSettings = Omit<Settings, "kubernetes">;

/** Returns the labels for the objects of one app in a stack. */
export function stackLabels(settings: PodAffectingSettings, app: string): Labels {
  const { preset, environment } = settings;
  return platformLabels(app, { system: preset === "none" ? "kafka" : preset, environment }, settings.labels);
}

/**
 * Returns the image and resources of the sidecar that runs in each Kafka pod, and the name of the ConfigMap that
 * contains its code.
 */
export const sidecarRuntime = ({ names, agent, namespace }: PodAffectingSettings): SidecarRuntime => ({
  configMap: `${names.brokers}-sidecar`,
  image: agent.image,
  resources: containerResources(agent.sidecarResources, namespace.limitRange?.max),
});

/** Whether the controllers run in a dedicated StatefulSet. */
export const hasControllerStatefulSet = ({ controllers, coordination }: PodAffectingSettings): boolean =>
  controllers.mode === "dedicated" && migrationPhaseLayout(coordination).controllers !== "none";

/** Returns the arguments of each node set, or undefined for a set that the stack does not have. */
export function buildAllNodeSetArgs(settings: PodAffectingSettings, firstVoters?: readonly number[]) {
  const { agent, controllers, kafka, namespace, scheduling, zookeeper } = settings;
  // If the namespace has a LimitRange, use its maximum as the default CPU limit. A container without a CPU limit would
  // otherwise get the LimitRange's small default.
  const maxLimits = namespace.limitRange?.max;
  const setArgs = (app: string, resources: ResourceSettings) => ({
    cluster: settings,
    firstVoters,
    scheduling,
    labels: stackLabels(settings, app),
    resources: containerResources(resources, maxLimits),
    zoneReader: { image: agent.image, resources: containerResources(agent.resources, maxLimits) },
    sidecar: sidecarRuntime(settings),
  });
  const facts = migrationPhaseLayout(settings.coordination);
  return {
    ensemble: facts.ensemble ? setArgs("zookeeper", zookeeper.resources) : undefined,
    controllers: hasControllerStatefulSet(settings)
      ? { ...setArgs("kafka-controller", controllers.resources), scheduling: controllerScheduling(settings) }
      : undefined,
    brokers: setArgs("kafka", kafka.resources),
  };
}

/** Returns the StatefulSets of the Kafka nodes, with the pools of brokers first. */
export function kafkaNodeSets(settings: PodAffectingSettings, firstVoters?: readonly number[]): KafkaNodeSetArgs[] {
  const { brokers, controllers } = buildAllNodeSetArgs(settings, firstVoters);
  return [...brokerPoolNodeSetArgs(brokers), ...(controllers ? [controllerNodeSetArgs(controllers)] : [])];
}

/**
 * Returns whether Pulumi must refuse to delete a StatefulSet. During a KRaft migration, the ZooKeeper ensemble or the
 * controllers lose this protection in a phase whose next step may delete them.
 */
export const isNodeSetProtected = (
  settings: PodAffectingSettings,
  set: "ensemble" | "controllers" | "brokers",
): boolean => settings.deletionProtection && migrationPhaseLayout(settings.coordination).expendable !== set;
