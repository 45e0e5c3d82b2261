/**
 * Asks for a fixed context. Plain `pulumi destroy` and `pulumi refresh` run no program, so only a context in the
 * provider's stored settings keeps them away from other clusters.
 */
import type { Settings } from "../../components/settings.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { loadKubeconfigLazily } from "../apiServer/lazyClient.ts";
import { applyRuleOverrides } from "../settings/rules/allowUnsafe.ts";
import { CONTEXT_PATH } from "./problems.ts";

export const CONTEXT_RULE_ID = "context-not-set";
/** Is set for the stacks of `start`, which selects the cluster itself and ignores the stack file's context. */
export const CLUSTER_IS_SELECTED_ENV = "KAFKA_PLATFORM_CLUSTER_IS_SELECTED";
/** The client's name for the ServiceAccount of a pod without a kubeconfig, which has no context to set. */
const IN_CLUSTER_CONTEXT = "inClusterContext";

export async function findContextWarnings({ kubernetes, allowUnsafe }: Settings): Promise<SettingsProblem[]> {
  if (kubernetes.context !== null || process.env[CLUSTER_IS_SELECTED_ENV] === "true") return [];
  // Other checks report a kubeconfig that cannot be read.
  const kubeconfig = await loadKubeconfigLazily(kubernetes).catch(() => undefined);
  const current = kubeconfig?.getCurrentContext();
  if (!current || current === IN_CLUSTER_CONTEXT) return [];
  if (kubernetes.kubeconfig !== null && kubeconfig?.contexts.length === 1) return [];
  const warning: SettingsProblem = {
    rule: CONTEXT_RULE_ID,
    severity: "warning",
    message:
      "The stack follows kubectl's current context, so plain `pulumi destroy` could delete another cluster's Kafka.",
    path: CONTEXT_PATH,
    found: "nothing",
    expected: "the context of the stack's cluster",
    remedy: `set ${CONTEXT_PATH}=${/^[a-z][\w.:/@-]*$/i.test(current) ? current : JSON.stringify(current)}`,
  };
  return applyRuleOverrides([warning], allowUnsafe);
}
