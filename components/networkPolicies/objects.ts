/**
 * Builds the NetworkPolicy objects of the platform's namespace. If the cluster's network plugin does not support
 * policies, it accepts the objects but allows all traffic.
 */

import type { Labels } from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { type NetworkPoliciesInput, networkPolicyStages } from "./policies.ts";

export function networkPolicyObjects(stack: NetworkPoliciesInput, labels: Labels): PlatformObject[] {
  const objects: PlatformObject[] = [];
  for (const round of networkPolicyStages(stack)) {
    const after = objectIds(objects);
    objects.push(
      ...round.map(
        ({ name, spec }) => ({ kind: "NetworkPolicy", id: name, name, labels, body: { spec }, after }) as const,
      ),
    );
  }
  return objects;
}
