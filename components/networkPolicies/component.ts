/** KafkaNetworkPolicies for programs that use it alone. */
import type * as pulumi from "@pulumi/pulumi";
import { component } from "../shared/component.ts";
import type { Labels } from "../shared/labels.ts";
import { idsOf } from "../shared/objects.ts";
import type { PartPods } from "../shared/part.ts";
import { policiesObjects } from "./objects.ts";
import type { PoliciesInput } from "./policies.ts";

export interface KafkaNetworkPoliciesArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Plain, because it decides how many policies there are. */
  readonly stack: Omit<PoliciesInput, "parts"> & { readonly parts?: readonly (PartPods & Unread)[] };
}
/** What programs say of a part's pods that policies don't follow from. */
interface Unread {
  readonly replicas?: number;
  readonly containers?: readonly object[];
  readonly volumes?: readonly string[];
  readonly names?: object;
}

export class KafkaNetworkPolicies extends component("KafkaNetworkPolicies", (args: KafkaNetworkPoliciesArgs) => {
  const objects = policiesObjects(args.stack, args.labels);
  return {
    place: args,
    objects,
    outputs: () => ({
      /** Names of the policies. */
      policies: idsOf(objects),
    }),
  };
}) {}
