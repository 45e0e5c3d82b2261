/**
 * Who gets in: the NetworkPolicies of the platform's namespace, from the table of flows. A cluster whose network plugin knows
 * no policies takes the objects and lets everybody in.
 */

import type { Labels } from "../shared/labels.ts";
import { idsOf, type PlatformObject } from "../shared/objects.ts";
import { type PoliciesInput, policyRounds } from "./policies.ts";

export function policiesObjects(stack: PoliciesInput, labels: Labels): PlatformObject[] {
  const objects: PlatformObject[] = [];
  for (const round of policyRounds(stack)) {
    const after = idsOf(objects);
    objects.push(
      ...round.map(
        ({ name, spec }) => ({ kind: "NetworkPolicy", id: name, name, labels, body: { spec }, after }) as const,
      ),
    );
  }
  return objects;
}
