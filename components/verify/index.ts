/** The verify component, whose Job checks the cluster at the end of a deployment and writes and reads back some records. */

import { hasListenerSecrets } from "../../kafka/security/listenerCertificates.ts";
import { requiresRestLogin, restLoginMounts } from "../connect/config/restLogin.ts";
import { CONNECT_APP } from "../connect/connectors.ts";
import type { ComponentDefinition } from "../definition.ts";
import { hasSchemasJob } from "../schemaRegistry/resolve.ts";
import { POLICY_PROBE_LABEL } from "../shared/labels.ts";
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
      // Only in such a stack do the policies admit the other Jobs to the port that this Job probes.
      labels: { ...labels("kafka-agent"), ...(hasListenerSecrets(stack) && { [POLICY_PROBE_LABEL]: "true" }) },
      name: stack.names.verifyJob,
      ...verifyJobExpectations(stack),
      closed: policyProbeTarget(stack),
      // Rendered manifests may be applied all at once, so this Job has to wait for the nodes itself.
      toleratesDownNodes: rollout.isRendered !== true,
      topicFiles: declared.topics,
      brokers,
      secrets: restLoginMounts(CONNECT_APP, requiresRestLogin(stack.connect)),
      agent: { ...agent, login: access.verifyLogin },
    }),
} satisfies ComponentDefinition;
