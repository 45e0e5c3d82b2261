/** A client for objects of any kind. Unlike the one in client.ts, it does not retry. */
import {
  createConfiguration,
  KubernetesObjectApi,
  type RequestContext,
  type ResponseContext,
  ServerConfiguration,
} from "@kubernetes/client-node";
import { type KubeconfigSource, loadKubeconfig } from "./kubeconfig.ts";

const REQUEST_TIMEOUT_MS = 10_000;

export function createObjectApi(access: KubeconfigSource): KubernetesObjectApi {
  const kubeconfig = loadKubeconfig(access);
  const pre = (request: RequestContext): Promise<RequestContext> => {
    request.setSignal(AbortSignal.timeout(REQUEST_TIMEOUT_MS));
    return Promise.resolve(request);
  };
  return new KubernetesObjectApi(
    createConfiguration({
      baseServer: new ServerConfiguration(kubeconfig.getCurrentCluster()?.server ?? "", {}),
      authMethods: { default: kubeconfig },
      promiseMiddleware: [{ pre, post: (response: ResponseContext) => Promise.resolve(response) }],
    }),
  );
}
