/**
 * Reads the pod templates of brokers, controllers and ZooKeeper from the objects of their components, so that the plan
 * can compare them before and after a change of settings.
 */

import { applyPodAdditions } from "./additions/objects.ts";
import type { PodAffectingSettings } from "./allNodeSets.ts";
import { brokerProperties, controllerProperties, splitStaticAndDynamic } from "./brokers/config/serverProperties.ts";
import { brokers, controllers } from "./brokers/index.ts";
import type { TemplateContext } from "./context.ts";
import { shortDigest } from "./shared/digest.ts";
import { memoizeByValue } from "./shared/memoize.ts";
import { type ComponentSpec, componentSpec, listWorkloads } from "./shared/objects.ts";
import { zookeeper } from "./zookeeper/index.ts";

export interface PodSet {
  /** The role of the pods, which is the id of their component: `zookeeper`, `controllers` or `brokers`. */
  readonly role: string;
  /** The name of the StatefulSet. */
  readonly name: string;
  readonly replicas: number;
  readonly template: unknown;
  /** The digest of the pod template. */
  readonly digest: string;
  /** The properties that Kafka can update without a restart. */
  readonly live: ReadonlyMap<string, string>;
}

const NODE_COMPONENTS = [zookeeper, controllers, brokers];

/** Returns the StatefulSets with their final pod templates, in the order in which a deployment updates them. */
export const describePodSets = memoizeByValue((stack: PodAffectingSettings): readonly PodSet[] => {
  const { imagePullSecrets } = stack.namespace;
  // The real rollout record is not available, because it is computed from these templates.
  const context: TemplateContext = { stack, imagePullSecrets, rollout: { number: 1 }, isTemplateOnly: true };
  const specs = NODE_COMPONENTS.map(({ type, id, objects }) => componentSpec(type, id, objects(context)));
  return readPodSets(applyPodAdditions(specs, stack)).map((set) => ({
    ...set,
    live: dynamicProperties(stack, set.role),
  }));
});

/**
 * Checks that the objects of a deployment contain the pod templates that the plan has seen. A template that depends on
 * the rollout record would otherwise change without an announcement, and without a restart of the running pods.
 */
export function assertPlannedTemplates(specs: readonly ComponentSpec[], stack: PodAffectingSettings): void {
  const [planned, built] = [describePodSets(stack), readPodSets(specs)];
  for (const { role, name } of [...planned, ...built]) {
    const [expected, found] = [planned, built].map((sets) => sets.find((set) => set.name === name)?.digest ?? "none");
    if (found !== expected)
      throw new Error(
        `The component "${role}" gives the StatefulSet "${name}" the pod template ${found}, but the restart plan ` +
          `expects ${expected}. Build the template from \`context.stack\` alone, without \`context.rollout\`.`,
      );
  }
}

const readPodSets = (specs: readonly ComponentSpec[]): Omit<PodSet, "live">[] =>
  specs
    .filter((spec) => NODE_COMPONENTS.some(({ id }) => id === spec.id))
    .flatMap(({ id: role, objects }) =>
      listWorkloads(objects, "StatefulSet").map(({ name, replicas, template }) => ({
        role,
        name,
        replicas,
        template,
        digest: shortDigest(template),
      })),
    );

function dynamicProperties(settings: PodAffectingSettings, role: string): ReadonlyMap<string, string> {
  if (role === "zookeeper") return new Map();
  const properties = role === "controllers" ? controllerProperties(settings) : brokerProperties(settings);
  return new Map(splitStaticAndDynamic(properties, settings.kafka.version).dynamic);
}
