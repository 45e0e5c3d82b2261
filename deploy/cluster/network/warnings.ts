/** The warnings about load balancers and network policies that `up` prints. */

import type { Settings } from "../../../components/settings.ts";
import { toTextLog } from "../../../components/shared/logs/textLog.ts";
import { isUnenforcedPoliciesWarning } from "../../../components/verify/policyProbe.ts";
import { createKubernetesClient, type KubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { describeApiError } from "../../../stacks/apiServer/retry.ts";
import type { EngineOptions } from "../../engine/engine.ts";
import type { OperationResult } from "../../engine/results.ts";
import { resolveStackAccess } from "../stackAccess.ts";
import { describeRejectedLoadBalancers, listLoadBalancerListeners, waitForLoadBalancers } from "./loadBalancers.ts";

/** Returns the warnings to print while the deployment runs. A failed request is ignored, because the end checks again. */
export const findRejectedLoadBalancers = (access: KubeconfigSource, settings: Settings): Promise<string[]> =>
  describeRejectedLoadBalancers(createKubernetesClient(access).core, settings).catch(() => []);

/** Returns the warnings to print after the deployment. A failed request becomes a warning too, because the deployment itself has succeeded. */
export async function findNetworkWarnings(
  stack: string,
  options: EngineOptions,
  { steps }: Pick<OperationResult, "steps">,
  say: (text: string) => void,
): Promise<string[]> {
  const { access, settings } = resolveStackAccess(stack, options);
  const attempt = async (subject: string, find: (client: KubernetesClient) => Promise<string[]>): Promise<string[]> => {
    try {
      return await find(createKubernetesClient(access));
    } catch (error) {
      return [`${subject} could not be checked: ${describeApiError(error)}`];
    }
  };
  // The log of an earlier deployment's Job would keep warning after the cluster has been fixed.
  const hasVerified = steps.some(({ urn }) => urn.includes("KafkaVerify$kubernetes:batch/v1:Job::"));
  const warnings = await Promise.all([
    listLoadBalancerListeners(settings).length > 0
      ? attempt("Load balancers", ({ core }) => waitForLoadBalancers(core, settings, say))
      : [],
    settings.security.networkPolicies && settings.verify.enabled && hasVerified
      ? attempt("The enforcement of network policies", (client) => readPolicyWarnings(client, settings))
      : [],
  ]);
  return warnings.flat();
}

/** Reads the log of the verification Job, because Pulumi shows nothing of a Job that succeeds. */
async function readPolicyWarnings({ core }: KubernetesClient, settings: Settings): Promise<string[]> {
  const namespace = settings.namespace.name;
  const { items } = await core.listNamespacedPod({ namespace, fieldSelector: "status.phase=Succeeded" });
  const [newest] = items
    .flatMap(({ metadata }) =>
      metadata?.labels?.["job-name"]?.startsWith(`${settings.names.verifyJob}-`) ? metadata : [],
    )
    .toSorted((a, b) => Number(b.creationTimestamp) - Number(a.creationTimestamp));
  if (newest?.name === undefined) return [];
  const log = await core.readNamespacedPodLog({ namespace, name: newest.name, container: "verify" });
  return toTextLog(log).split("\n").filter(isUnenforcedPoliciesWarning);
}
