/**
 * The network policies component. It comes before the pods, so that no pod is briefly unprotected or waits for traffic that is
 * not allowed yet.
 */
import type { ComponentDefinition } from "../definition.ts";
import { networkPolicyObjects } from "./objects.ts";

export const networkPolicies = {
  id: "network-policies",
  type: "KafkaNetworkPolicies",
  isEnabled: ({ security }) => security.networkPolicies,
  dependsOn: ["namespace"],
  objects: ({ stack, labels, pods }) => networkPolicyObjects({ ...stack, parts: pods }, labels("kafka")),
} satisfies ComponentDefinition;
