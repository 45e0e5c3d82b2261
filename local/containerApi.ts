/**
 * A small client for the local cluster's API server. Every local cluster embeds its credentials in the kubeconfig, so
 * neither kubectl nor the Kubernetes client library, which is slow to load, is needed.
 */

import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { type ApiRequest, sendApiRequest } from "./apiRequest.ts";
import { LocalSetupError, messageFromThrownValue } from "./errors.ts";
import { type ClusterObject, readyCondition } from "./objects.ts";

interface Kubeconfig {
  readonly clusters: readonly [NamedCluster, ...NamedCluster[]];
  readonly users: readonly [NamedUser, ...NamedUser[]];
}
interface NamedCluster {
  readonly name: string;
  readonly cluster: { server: string; "certificate-authority-data": string };
}
interface NamedUser {
  readonly name: string;
  readonly user: { "client-certificate-data": string; "client-key-data": string } | { token: string };
}

const readKubeconfig = (file: string): Kubeconfig =>
  parse(readFileSync(file, "utf8"), { prettyErrors: false }) as Kubeconfig;

/**
 * After `local env`, commands such as `aws eks update-kubeconfig` add a cluster to the local kubeconfig and
 * make it the current one. A command for the local cluster must never deploy there.
 * @throws LocalSetupError if the kubeconfig contains more than one cluster
 */
export function assertOnlyLocalCluster(kubeconfig: string): void {
  const config = existsSync(kubeconfig) ? (readKubeconfig(kubeconfig) as Partial<Kubeconfig> | null) : null;
  const names = config?.clusters?.map(({ name }) => name) ?? [];
  if (names.length <= 1) return;
  const kubectl = `kubectl --kubeconfig "${kubeconfig}" config`;
  throw new LocalSetupError(
    `${kubeconfig} contains the clusters ${names.join(", ")}, expected only the local cluster. Remove the others with ` +
      `\`${kubectl} delete-cluster <name>\`, and select the local one with \`${kubectl} use-context <name>\`.`,
  );
}

/**
 * Sends a request as the cluster's administrator, and returns the response body.
 * @throws Error if there is no response, or if its status is not 2xx
 */
export async function callClusterApi(kubeconfig: string, path: string, request?: ApiRequest): Promise<string> {
  const { clusters, users } = readKubeconfig(kubeconfig);
  const [{ name, cluster }] = clusters;
  // The user of a removed cluster stays in the file. The tools name their user after the cluster; k3d adds `admin@`.
  const { user } = users.find((candidate) => [name, `admin@${name}`].includes(candidate.name)) ?? users[0];
  const decode = (data: string): Buffer => Buffer.from(data, "base64");
  const credentials =
    "client-key-data" in user
      ? { cert: decode(user["client-certificate-data"]), key: decode(user["client-key-data"]) }
      : user;
  const ca = decode(cluster["certificate-authority-data"]);
  return await sendApiRequest({ server: cluster.server, ca, credentials }, path, request);
}

export async function listClusterItems<T>(kubeconfig: string, path: string): Promise<readonly T[]> {
  return (JSON.parse(await callClusterApi(kubeconfig, path)) as { readonly items: readonly T[] }).items;
}

/** How long to wait for the cluster, and how often to check. */
export interface WaitLimits {
  readonly timeoutMs: number;
  readonly intervalMs: number;
}

export const DEFAULT_WAIT_LIMITS: WaitLimits = { timeoutMs: 300_000, intervalMs: 1000 };

/**
 * Repeats `attempt` until it succeeds.
 * @param describeFailure builds the error message from the last attempt's message
 */
export async function retryUntilDeadline(
  attempt: () => Promise<unknown>,
  { timeoutMs, intervalMs }: WaitLimits,
  describeFailure: (lastError: string) => string,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    try {
      await attempt();
      return;
    } catch (error) {
      if (Date.now() >= deadline) throw new LocalSetupError(describeFailure(messageFromThrownValue(error)));
    }
    await sleep(intervalMs);
  }
}

/**
 * Checks that the API server and a Kubernetes node are ready. An open port proves nothing, because Docker's port proxy
 * accepts connections before the API server has started.
 */
export async function assertClusterReady(kubeconfig: string): Promise<void> {
  await callClusterApi(kubeconfig, "/readyz", { timeoutMs: 5000 });
  const nodes = await listClusterItems<ClusterObject>(kubeconfig, "/api/v1/nodes");
  if (!nodes.some((node) => readyCondition(node)?.status === "True")) {
    throw new LocalSetupError("no Kubernetes node is Ready");
  }
}
