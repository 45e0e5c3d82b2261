/**
 * Loads the Kubernetes client for the Pulumi program on first use, because loading takes half a second and most runs
 * send no request.
 */
import type { KubeConfig } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import type { KubernetesClient } from "./client.ts";
import type * as retry from "./retry.ts";

/**
 * The program soon gives up on an API server that does not respond, and continues with a warning. It waits much longer for a
 * busy one, which may ask for a pause of 32 seconds, because the deployment would otherwise run without its checks.
 */
const PROGRAM_TIMEOUTS = { timeoutMs: 10_000, retryMs: 2_000, busyRetryMs: 120_000 };

/** Returns a client for the same API server that the stack's Kubernetes provider uses. */
export async function loadKubernetesClient(
  kubernetes: Settings["kubernetes"],
): Promise<KubernetesClient & Pick<typeof retry, "ignoreStatus">> {
  const [{ createKubernetesClient }, { resolveKubeconfigSource }, { ignoreStatus }] = await Promise.all([
    import("./client.ts"),
    import("./kubeconfig.ts"),
    import("./retry.ts"),
  ]);
  return { ...createKubernetesClient(resolveKubeconfigSource(kubernetes), PROGRAM_TIMEOUTS), ignoreStatus };
}

/** Loads the client's modules in a process that has nothing else to do yet. */
export async function preloadKubernetesClient(): Promise<void> {
  await import("./client.ts");
}

/** Returns the kubeconfig that {@link loadKubernetesClient} uses. */
export async function loadKubeconfigLazily(kubernetes: Settings["kubernetes"]): Promise<KubeConfig> {
  const { resolveKubeconfigSource, loadKubeconfig } = await import("./kubeconfig.ts");
  return loadKubeconfig(resolveKubeconfigSource(kubernetes));
}
