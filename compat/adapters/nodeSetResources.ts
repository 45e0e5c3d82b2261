/** Creates the objects of one set of Kafka nodes as children of a caller's resource. */
import type * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { filterByKind } from "../../components/shared/objects.ts";
import type { PodNamespaceArgs } from "../../components/shared/podAccount.ts";
import { registerObjects } from "../../components/shared/register.ts";
import type { NodeSetArgs } from "./nodeSets.ts";
import { deferredValuesToOutputs } from "./outputs.ts";
import { rollingNodeSetObjects } from "./rollingUpdates.ts";

export interface NodeSetResourceContext extends PodNamespaceArgs {
  readonly parent: pulumi.ComponentResource;
  readonly deletionProtection: boolean;
  /** The resources that must exist before the first pod starts. */
  readonly before?: readonly pulumi.Resource[];
}

export function createNodeSetResources(
  name: string,
  args: NodeSetArgs,
  place: NodeSetResourceContext,
): k8s.apps.v1.StatefulSet {
  const { parent, namespace, before = [] } = place;
  const objects = deferredValuesToOutputs(rollingNodeSetObjects(args, place), args.clusterId);
  const prerequisites = objects.filter(({ kind }) => kind !== "StatefulSet");
  const { resource } = registerObjects(parent, name, namespace, prerequisites);
  // The StatefulSet is registered separately, because `after` cannot refer to the caller's resources.
  const dependsOn = [...prerequisites.map(({ id }) => resource(id)), ...before];
  const statefulSets = filterByKind(objects, "StatefulSet").map((statefulSet) => ({
    ...statefulSet,
    after: [],
    options: { ...statefulSet.options, dependsOn },
  }));
  return registerObjects(parent, name, namespace, statefulSets).one("StatefulSet", "nodes");
}
