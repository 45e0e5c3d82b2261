/** Small controllers that keep their own values in a stack's objects, as those of managed platforms do. */
import { setTimeout as sleep } from "node:timers/promises";
import { AppsV1Api, CoreV1Api, type KubeConfig, KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";

export const ADDED_PULL_SECRET = "internal-registry";

/**
 * Calls `step` again and again. A failed step is repeated, because the API server may be down.
 * @returns a function that stops the loop
 */
export function runInBackground(step: (signal: AbortSignal) => Promise<void>, pauseMs = 1_000): () => Promise<void> {
  const stop = new AbortController();
  const { signal } = stop;
  const loop = (async () => {
    while (!signal.aborted) {
      await step(signal).catch(() => undefined);
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  })();
  return () => {
    stop.abort();
    return loop;
  };
}

/**
 * Keeps a Deployment at two replicas, under the name that the horizontal pod autoscaler has in k3s.
 * @returns whether the Deployment had another number
 */
export async function autoscale(kubeconfig: KubeConfig, namespace: string, name: string): Promise<boolean> {
  const apps = kubeconfig.makeApiClient(AppsV1Api);
  if ((await apps.readNamespacedDeploymentScale({ namespace, name })).spec?.replicas === 2) return false;
  const body = [{ op: "add", path: "/spec/replicas", value: 2 }];
  await apps.patchNamespacedDeploymentScale({ namespace, name, body, fieldManager: "k3s" });
  return true;
}

/** Adds a pull Secret to every ServiceAccount, by server-side apply with force, as OpenShift does. */
export async function addPullSecrets(kubeconfig: KubeConfig, namespace: string): Promise<void> {
  const { items } = await kubeconfig.makeApiClient(CoreV1Api).listNamespacedServiceAccount({ namespace });
  for (const { metadata: { name = "", uid = "", resourceVersion = "" } = {}, imagePullSecrets = [] } of items) {
    if (imagePullSecrets.some((secret) => secret.name === ADDED_PULL_SECRET)) continue;
    const account = {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name, namespace, uid, resourceVersion },
      imagePullSecrets: [...imagePullSecrets, { name: ADDED_PULL_SECRET }],
    };
    const api = KubernetesObjectApi.makeApiClient(kubeconfig);
    await api.patch(account, undefined, undefined, "pull-secrets", true, PatchStrategy.ServerSideApply);
  }
}
