/**
 * The network policies component. It is deployed before the pods, so that a new pod is protected from the start and its
 * own connections are already allowed.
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
