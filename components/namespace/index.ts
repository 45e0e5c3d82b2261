/** The namespace component, with the namespace's ResourceQuota and LimitRange. */

import type { ComponentDefinition } from "../definition.ts";
import { ROLLOUT_RECORD_ID } from "../dependencies.ts";
import { namespaceObjects } from "./objects.ts";

export const namespace = {
  id: "namespace",
  type: "KafkaNamespace",
  dependsOn: [ROLLOUT_RECORD_ID],
  objects: ({ stack, labels }) =>
    namespaceObjects({ ...stack.namespace, labels: labels("kafka"), deletionProtection: stack.deletionProtection }),
} satisfies ComponentDefinition;
