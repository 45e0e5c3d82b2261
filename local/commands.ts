/** Implements the `local` commands, which manage the local cluster. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { commandLine } from "../kafka/values/commandLine.ts";
import { cacheFolder, type ProgressCallback, withCacheLock } from "./cache.ts";
import { withContainerClusterLock } from "./containerLock.ts";
import { nodeLogNames, saveNodeLog } from "./containers/nodeLogs.ts";
import { type ContainerCluster, findContainerCluster, stateFolder } from "./containers/state.ts";
import { readContainerClusterStatus } from "./containers/status.ts";
import { deleteContainerCluster } from "./containers.ts";
import { type EmbeddedModule, loadEmbeddedModule } from "./embeddedPackage.ts";
import { LocalSetupError, messageFromThrownValue, readLastLines } from "./errors.ts";
import { readHostFacts, unsupportedHostMessage } from "./host.ts";
import {
  ensureEmbeddedCluster,
  ensureLocalCluster,
  ensurePulumiEngine,
  findLocalCluster,
  waitForRestartedPods,
} from "./index.ts";
import { CLUSTER_RUNTIME_FOLDER, type CutTarget, embeddedClusterPaths, type HostName } from "./layout.ts";
import type { ClusterSummary } from "./objects.ts";
import { buildShellEnvironment, formatExports } from "./shellEnvironment.ts";
import { runWithProgress } from "./stepProgress.ts";

const cache = cacheFolder();
const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** Throws if the local cluster belongs to kind, k3d or minikube, whose Kubernetes nodes are not managed here. */
function assertClusterCanHaveHosts(): void {
  const tool = findContainerCluster()?.tool;
  if (tool === undefined) return;
  throw new LocalSetupError(
    `Only the embedded cluster can have hosts, but the local cluster runs in ${tool}.\n` +
      `On Debian 12, delete that cluster and its data with \`${commandLine("local down")}\`, and then run \`${commandLine("local up --nodes 3")}\` as root.`,
  );
}

/** Runs one step that changes hosts. The lock keeps it from overlapping with another such step, or with `down`. */
async function changeHosts(
  title: string,
  change: (embedded: EmbeddedModule, progress: ProgressCallback) => Promise<void>,
): Promise<void> {
  assertClusterCanHaveHosts();
  const embedded = await loadEmbeddedModule();
  await runWithProgress(title, (progress) => withCacheLock(cache, progress, () => change(embedded, progress)));
}

export async function runLocalUp({ nodes }: { nodes?: "1" | "3" }): Promise<void> {
  if (nodes !== undefined) assertClusterCanHaveHosts();
  const isEmbedded = nodes !== undefined || (await prefersEmbeddedCluster());
  const cluster = isEmbedded ? await startEmbeddedClusterWithHosts(nodes) : await startClusterInContainers();
  let engine: Awaited<ReturnType<typeof ensurePulumiEngine>> | undefined;
  await runWithProgress("Pulumi engine", async (progress) => {
    engine = await ensurePulumiEngine({ progress, fetch: !isEmbedded });
  });
  for (const line of engine?.describe() ?? []) print(line);
  print(`cluster: ${cluster}`);
}

/** Unlike `start`, `local up` creates the embedded cluster wherever it can, because the test tiers need that cluster. */
async function prefersEmbeddedCluster(): Promise<boolean> {
  const existing = findLocalCluster();
  return existing ? existing.origin === "embedded" : unsupportedHostMessage(await readHostFacts()) === undefined;
}

/** @returns the description of the cluster */
async function startEmbeddedClusterWithHosts(nodes: "1" | "3" | undefined): Promise<string> {
  const { node, kubeconfig } = await ensureEmbeddedCluster({ step: (step) => runWithProgress(step.title, step.run) });
  if (nodes === "3") await changeHosts("Hosts", ({ addHosts }, progress) => addHosts(cache, progress));
  if (nodes === "1") await changeHosts("Hosts", ({ removeHosts }, progress) => removeHosts(cache, progress));
  await waitForRestartedPods(print);
  return `embedded, node ${node}; export KUBECONFIG=${kubeconfig}`;
}

/** @returns the description of the cluster */
async function startClusterInContainers(): Promise<string> {
  const { origin, kubeconfig } = await ensureLocalCluster(print);
  return `${origin}; export KUBECONFIG=${kubeconfig}`;
}

function printSummary({ nodes, pods }: ClusterSummary, kubeconfig: string): void {
  const counts = Object.entries(pods).map(([phase, count]) => `${count} ${phase}`);
  print(`node: ${nodes.join(", ") || "-"}; pods: ${counts.join(", ") || "none"}`);
  print(`kubeconfig: ${kubeconfig}`);
}

async function printContainerClusterStatus(cluster: ContainerCluster, json: boolean | undefined): Promise<void> {
  const { tool, engine, kubeconfig } = cluster;
  const current = await readContainerClusterStatus(cluster);
  if (!current.running) process.exitCode = 1;
  if (json) {
    print(JSON.stringify({ tool, engine, kubeconfig, ...current }, null, 2));
    return;
  }
  print(`cluster of ${tool} on ${engine}`);
  print(`state: ${current.state}${current.running ? "" : `. Start the cluster with \`${commandLine("local up")}\`.`}`);
  printSummary(current, kubeconfig);
}

export async function runLocalStatus({ json }: { readonly json?: boolean }): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    await printContainerClusterStatus(containerCluster, json);
    return;
  }
  const { readEmbeddedClusterStatus } = await loadEmbeddedModule();
  const current = await readEmbeddedClusterStatus(cache);
  if (!current.running) process.exitCode = 1;
  if (json) {
    print(JSON.stringify(current, null, 2));
    return;
  }
  const rows = [["part", "pid", "state"]];
  for (const { name, pid, begun, healthy } of current.parts) {
    const unhealthyState =
      pid !== undefined ? "not answering" : begun || !current.running ? "down" : "no stack needs it yet";
    rows.push([name, String(pid ?? "-"), healthy ? "healthy" : unhealthyState]);
  }
  for (const { name, zone, pid, state } of current.hosts)
    rows.push([`host ${name} (${zone})`, String(pid ?? "-"), state]);
  for (const [name = "", pid = "", state = ""] of rows) print(`${name.padEnd(26)}${pid.padEnd(10)}${state}`);
  printSummary(current, current.kubeconfig);
}

export async function runLocalDown(): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    await runWithProgress("Cluster down", (progress) =>
      withContainerClusterLock(progress, () => deleteContainerCluster(containerCluster, progress)),
    );
    print("Deleted the cluster and its data.");
  }
  if (containerCluster && !existsSync(embeddedClusterPaths(cache).root)) return;
  if ([embeddedClusterPaths(cache).root, CLUSTER_RUNTIME_FOLDER].some((folder) => existsSync(folder))) {
    const { destroyEmbeddedCluster } = await loadEmbeddedModule();
    await runWithProgress("Cluster down", (progress) =>
      withCacheLock(cache, progress, () => destroyEmbeddedCluster(cache, progress)),
    );
  }
  print(`Deleted the cluster and its data. Downloaded and built programs remain in ${cache}.`);
}

interface ClusterLogs {
  readonly known: readonly string[];
  /** Returns the file that contains the current log. */
  readonly fileOf: (name: string) => Promise<string>;
}

async function findClusterLogs(lines: number): Promise<ClusterLogs> {
  const cluster = findContainerCluster();
  if (cluster) {
    const fileOf = async (name: string): Promise<string> => {
      const file = join(stateFolder(cluster.tool), "logs", `${name}.log`);
      await saveNodeLog(cluster, name, file, lines);
      return file;
    };
    return { known: nodeLogNames(cluster), fileOf };
  }
  const { processLogFile, CLUSTER_PROCESS_NAMES, hostLogNames } = await loadEmbeddedModule();
  const paths = embeddedClusterPaths(cache);
  return {
    known: [...CLUSTER_PROCESS_NAMES, ...hostLogNames(paths)],
    fileOf: (name) => Promise.resolve(processLogFile(paths, name)),
  };
}

export async function runLocalLogs({
  component,
  lines,
}: {
  readonly component?: string;
  readonly lines: number;
}): Promise<void> {
  const { known, fileOf } = await findClusterLogs(lines);
  const remedy = `Check that the cluster is running with \`${commandLine("local status")}\`.`;
  if (component === undefined) {
    for (const name of known) print(`${name}: ${await fileOf(name).catch(() => `unreadable. ${remedy}`)}`);
    return;
  }
  if (!known.includes(component)) {
    throw new LocalSetupError(
      `Found ${JSON.stringify(component)}, expected a process of the cluster: ${known.join(", ")}.`,
    );
  }
  const file = await fileOf(component).catch((error: unknown) => {
    throw new LocalSetupError(`${messageFromThrownValue(error)}\n${remedy}`);
  });
  print(`${component}: ${file}`);
  print(readLastLines(file, lines));
}

export async function runLocalEnv(): Promise<void> {
  const report = (line: string): void => void process.stderr.write(`${line}\n`);
  const cluster = findLocalCluster();
  if (!cluster)
    report(`warning: there is no local cluster yet. Run \`${commandLine("start")}\`, and then this command again.`);
  const { kubeconfig } = cluster ?? embeddedClusterPaths(cache);
  for (const line of formatExports(await buildShellEnvironment(kubeconfig, report))) print(line);
}

interface HostInput {
  readonly host: HostName;
}

export const runHostKill = ({ host }: HostInput): Promise<void> =>
  changeHosts(`Killing host ${host}`, ({ killHost }) => killHost(cache, host));

export const runHostStart = ({ host }: HostInput): Promise<void> =>
  changeHosts(`Starting host ${host}`, ({ startHost }, progress) => startHost(cache, host, progress));

export const runHostCut = ({ host, from }: HostInput & { readonly from: CutTarget }): Promise<void> =>
  changeHosts(`Cutting host ${host} off from ${from}`, ({ cutHost }) => cutHost(cache, host, from));

export const runHostHeal = ({ host }: HostInput): Promise<void> =>
  changeHosts(`Healing host ${host}`, ({ healHost }) => healHost(cache, host));

export async function runHostDrain({ host }: HostInput): Promise<void> {
  assertClusterCanHaveHosts();
  const { drainHost, findKubectl } = await loadEmbeddedModule();
  // A drain can wait for minutes, so it does not take the lock. Other hosts can be drained or repaired meanwhile.
  await runWithProgress(`Draining host ${host}`, (progress) => drainHost(cache, host, findKubectl(cache), progress));
}
