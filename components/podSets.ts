/**
 * Describes the StatefulSets that run a cluster, so that the plan can compare them before and after a change of
 * settings.
 */

import { applyPodAdditions } from "./additions/objects.ts";
import { brokerProperties, controllerProperties, splitStaticAndDynamic } from "./brokers/config/serverProperties.ts";
import { brokerObjects, controllerObjects } from "./brokers/objects.ts";
import { buildAllNodeSetArgs, type PodAffectingSettings } from "./nodeSets.ts";
import { shortDigest } from "./shared/digest.ts";
import { memoizeByValue } from "./shared/memoize.ts";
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

export const describePodSets = memoizeByValue((settings: PodAffectingSettings): readonly PodSet[] => {
  const { ensemble, controllers, brokers } = buildAllNodeSetArgs(settings);
  const unprotected = { deletionProtection: false };
  const dynamicConfig = (properties: typeof brokerProperties) =>
    new Map(splitStaticAndDynamic(properties(settings), settings.kafka.version).dynamic);
  const sets = [
    ...(ensemble
      ? [{ role: "zookeeper", objects: zookeeperObjects({ ...ensemble, ...unprotected }), live: new Map() }]
      : []),
    ...(controllers
      ? [
          {
            role: "controllers",
            objects: controllerObjects({ ...controllers, ...unprotected }),
            live: dynamicConfig(controllerProperties),
          },
        ]
      : []),
    { role: "brokers", objects: brokerObjects({ ...brokers, ...unprotected }), live: dynamicConfig(brokerProperties) },
  ];
  return sets.flatMap(({ objects, ...set }) =>
    listWorkloads(applyPodAdditions(objects, settings), "StatefulSet").map(({ name, replicas, template }) => ({
      ...set,
      name,
      replicas,
      template,
      digest: shortDigest(template),
    })),
  );
});
