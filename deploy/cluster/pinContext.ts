/** Keeps a command that asks a question on the cluster for which it showed its plan. */
import { type KubeconfigSource, loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";

/**
 * Each client reads the kubeconfig again. Without a fixed context, `kubectl config use-context` in another terminal would
 * send a confirmed change to another cluster.
 */
export function pinContext<Target extends { readonly access: KubeconfigSource }>(target: Target): Target {
  const context = loadKubeconfig(target.access).getCurrentContext();
  return context === "" ? target : { ...target, access: { ...target.access, context } };
}
