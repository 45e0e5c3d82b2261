/** The client for the Pulumi program. It is loaded on first use: that takes half a second, and most runs ask nothing. */
import zlib from "node:zlib";
import type { KubeConfig } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import type { ApiServer } from "./client.ts";
import type * as retry from "./retry.ts";

/** Without an answer the program warns and goes on, so it doesn't wait long. */
const SHORT = { timeoutMs: 10_000, retryMs: 2_000 };

/**
 * The API server that the Kubernetes provider of a stack uses, too.
 * @throws Error in a Node that can't load Kubernetes' client: a failed import would end the whole program
 */
export async function lazyClient(
  kubernetes: Settings["kubernetes"],
): Promise<ApiServer & Pick<typeof retry, "ignoring">> {
  requireNode();
  const [{ apiServer }, { clusterAccess }, { ignoring }] = await Promise.all([
    import("./client.ts"),
    import("./kubeconfig.ts"),
    import("./retry.ts"),
  ]);
  return { ...apiServer(clusterAccess(kubernetes), SHORT), ignoring };
}

/** The kubeconfig of that client. */
export async function lazyKubeconfig(kubernetes: Settings["kubernetes"]): Promise<KubeConfig> {
  requireNode();
  const { clusterAccess, loadKubeconfig } = await import("./kubeconfig.ts");
  return loadKubeconfig(clusterAccess(kubernetes));
}

function requireNode(): void {
  if (!("createZstdDecompress" in zlib))
    throw new Error(`Node.js ${process.versions.node} can't ask it, 22.19 and later can`);
}
