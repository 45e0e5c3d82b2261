/**
 * Builds the NetworkPolicy objects of the platform's namespace. If the cluster's network plugin does not support
 * policies, it accepts the objects but allows all traffic.
 */

import { listAnonymousListeners } from "../../kafka/additionalListeners.ts";
import type { Labels } from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { listenerPolicyName } from "./flows.ts";
import { type NetworkPoliciesInput, networkPolicyStages } from "./policies.ts";

/**
 * Marks the policy of a listener without authentication. The policy is created before any broker opens the port, so it
 * tells the next deployment about the port even if this deployment is interrupted.
 */
export const ANONYMOUS_LISTENER_LABEL = "kafka-platform/anonymous-listener";

export function networkPolicyObjects(stack: NetworkPoliciesInput, labels: Labels): PlatformObject[] {
  const anonymous = new Set(listAnonymousListeners(stack.listeners).map(({ name }) => listenerPolicyName(name)));
  const labelsOf = (name: string) => (anonymous.has(name) ? { ...labels, [ANONYMOUS_LISTENER_LABEL]: "true" } : labels);
  const objects: PlatformObject[] = [];
  for (const round of networkPolicyStages(stack)) {
    const after = objectIds(objects);
    objects.push(
      ...round.map(
        ({ name, spec }) =>
          ({ kind: "NetworkPolicy", id: name, name, labels: labelsOf(name), body: { spec }, after }) as const,
      ),
    );
  }
  return objects;
}
