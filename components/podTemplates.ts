/**
 * Describes the StatefulSets that run a cluster, so that the plan can compare them before and after a change of
 * settings.
 */

import { applyPodAdditions } from "./additions/objects.ts";
import { buildAllNodeSetArgs, type PodAffectingSettings } from "./allNodeSets.ts";
import { brokerProperties, controllerProperties, splitStaticAndDynamic } from "./brokers/config/serverProperties.ts";
import { brokerObjects, controllerObjects } from "./brokers/objects.ts";
import { shortDigest } from "./shared/digest.ts";
import { memoize, memoizeByValue } from "./shared/memoize.ts";
import { listWorkloads } from "./shared/objects.ts";
import { zookeeperObjects } from "./zookeeper/objects.ts";

export interface PodSet {
  /** The role of the pods: `zookeeper`, `controllers` or `brokers`. */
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

/** Returns the StatefulSets with their final pod templates, in the order in which a deployment updates them. */
export const describePodTemplates = memoize(
  (settings: PodAffectingSettings): readonly Omit<PodSet, "digest" | "live">[] => {
    const { ensemble, controllers, brokers } = buildAllNodeSetArgs(settings);
    const unprotected = { deletionProtection: false };
    const sets = [
      ...(ensemble ? [{ role: "zookeeper", objects: zookeeperObjects({ ...ensemble, ...unprotected }) }] : []),
      ...(controllers ? [{ role: "controllers", objects: controllerObjects({ ...controllers, ...unprotected }) }] : []),
      { role: "brokers", objects: brokerObjects({ ...brokers, ...unprotected }) },
    ];
    return sets.flatMap(({ role, objects }) =>
      listWorkloads(applyPodAdditions(objects, settings), "StatefulSet").map(({ name, replicas, template }) => ({
        role,
        name,
        replicas,
        template,
      })),
    );
  },
);

export const describePodSets = memoizeByValue((settings: PodAffectingSettings): readonly PodSet[] =>
  describePodTemplates(settings).map((set) => ({
    ...set,
    digest: shortDigest(set.template),
    live: dynamicProperties(settings, set.role),
  })),
);

function dynamicProperties(settings: PodAffectingSettings, role: string): ReadonlyMap<string, string> {
  if (role === "zookeeper") return new Map();
  const properties = role === "controllers" ? controllerProperties(settings) : brokerProperties(settings);
  return new Map(splitStaticAndDynamic(properties, settings.kafka.version).dynamic);
}
