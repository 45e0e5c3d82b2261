/** The verify component, whose Job checks the cluster at the end of a deployment and writes and reads back some records. */

import type { ComponentDefinition } from "../definition.ts";
import { hasSchemasJob } from "../schemaRegistry/resolve.ts";
import { verifyJobExpectations } from "./expectations.ts";
import { verifyObjects } from "./objects.ts";
import { policyProbeTarget } from "./policyProbe.ts";

export const verify = {
  id: "verify",
  type: "KafkaVerify",
  isEnabled: (stack) => stack.verify.enabled,
  dependsOn: ({ stack }) => {
    const registry = hasSchemasJob(stack) ? "schema-registry/schemas/register" : "schema-registry/pods";
    // Wait for `topics`, because its reconcile Job creates not only the topics but also the verify Job's user and ACLs.
    return ["topics", "settle", "volumes", ...(stack.schemaRegistry.enabled ? [registry] : []), "connect"];
  },
  objects: ({ stack, rollout, labels, declared, brokers, agent, access }) =>
    verifyObjects({
      labels: labels("kafka-agent"),
      name: stack.names.verifyJob,
      ...verifyJobExpectations(stack),
      closed: policyProbeTarget(stack),
      // Rendered manifests may be applied all at once, so this Job has to wait for the nodes itself.
      toleratesDownNodes: rollout.isRendered !== true,
      topicFiles: declared.topics,
      brokers,
      agent: { ...agent, login: access.verifyLogin },
    }),
} satisfies ComponentDefinition;
