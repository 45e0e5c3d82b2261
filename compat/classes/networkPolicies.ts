/** KafkaNetworkPolicies as a standalone Pulumi component. */
import type * as pulumi from "@pulumi/pulumi";
import { networkPolicyObjects } from "../../components/networkPolicies/objects.ts";
import type { NetworkPoliciesInput } from "../../components/networkPolicies/policies.ts";
import type { ComponentPods } from "../../components/shared/componentContext.ts";
import type { Labels } from "../../components/shared/labels.ts";
import { objectIds } from "../../components/shared/objects.ts";
import { defineComponentClass } from "./base.ts";

export interface KafkaNetworkPoliciesArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Plain values rather than Pulumi outputs, because they decide how many policies exist. */
  readonly stack: Omit<NetworkPoliciesInput, "parts"> & {
    readonly parts?: readonly (ComponentPods & IgnoredPodFields)[];
  };
}
/** Fields that callers may pass for a component's pods, but that do not affect the policies. */
interface IgnoredPodFields {
  readonly replicas?: number;
  readonly containers?: readonly object[];
  readonly volumes?: readonly string[];
  readonly names?: object;
}

export class KafkaNetworkPolicies extends defineComponentClass(
  "KafkaNetworkPolicies",
  (args: KafkaNetworkPoliciesArgs) => {
    const objects = networkPolicyObjects(args.stack, args.labels);
    return {
      location: args,
      objects,
      outputs: () => ({
        /** Names of the policies. */
        policies: objectIds(objects),
      }),
    };
  },
) {}
