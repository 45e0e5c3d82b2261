/** Makes the local cluster's API server reject requests with status 429, or takes it down for a moment. */
import { setTimeout as sleep } from "node:timers/promises";
import { type KubeConfig, KubernetesObjectApi } from "@kubernetes/client-node";
import { cacheFolder } from "../../../local/cache.ts";
import { callEmbeddedApiServer } from "../../../local/cluster/api.ts";
import { controlPlaneProcesses } from "../../../local/cluster/controlPlane.ts";
import { startClusterProcess, stopClusterProcess, waitForProcessHealthy } from "../../../local/cluster/processes.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { runInBackground } from "./controllers.ts";

const THROTTLED_MS = 2_000;
const UNTHROTTLED_MS = 4_000;
const apiVersion = "flowcontrol.apiserver.k8s.io/v1";

/**
 * Runs an operation while API Priority and Fairness repeatedly limits the ServiceAccounts of a namespace to one request
 * at a time. The API server answers their other requests with status 429.
 * @returns the number of requests that were rejected
 */
export async function whileThrottled(
  kubeconfig: KubeConfig,
  namespace: string,
  operation: () => Promise<unknown>,
): Promise<number> {
  const api = KubernetesObjectApi.makeApiClient(kubeconfig);
  const metadata = { name: namespace };
  const limited = { nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: { type: "Reject" } };
  const level = { apiVersion, kind: "PriorityLevelConfiguration", metadata, spec: { type: "Limited", limited } };
  const rule = {
    subjects: [{ kind: "Group", group: { name: `system:serviceaccounts:${namespace}` } }],
    resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"] }],
  };
  const spec = { priorityLevelConfiguration: metadata, matchingPrecedence: 500, rules: [rule] };
  const schema = { apiVersion, kind: "FlowSchema", metadata, spec };
  const removeBoth = () => Promise.allSettled([api.delete(schema), api.delete(level)]);
  await removeBoth();
  const before = await countRejections(namespace);
  await api.create(level);
  const stop = runInBackground(async () => {
    await api.create(schema).catch(() => undefined);
    await sleep(THROTTLED_MS);
    await api.delete(schema);
  }, UNTHROTTLED_MS);
  try {
    await operation();
    return (await countRejections(namespace)) - before;
  } finally {
    await stop();
    await removeBoth();
  }
}

async function countRejections(priorityLevel: string): Promise<number> {
  const metrics = await callEmbeddedApiServer(embeddedClusterPaths(cacheFolder()), "/metrics");
  return metrics
    .split("\n")
    .filter(
      (line) => line.startsWith("apiserver_flowcontrol_rejected_requests_total") && line.includes(`"${priorityLevel}"`),
    )
    .reduce((total, line) => total + Number(line.split(" ").at(-1)), 0);
}

/** Stops the API server and starts it again, as an upgrade of a control plane with one instance does. */
export async function restartApiServer(): Promise<void> {
  const paths = embeddedClusterPaths(cacheFolder());
  const definition = controlPlaneProcesses(cacheFolder(), paths)["kube-apiserver"];
  await stopClusterProcess(paths, definition.name);
  await startClusterProcess(paths, definition);
  await waitForProcessHealthy(paths, definition);
}
