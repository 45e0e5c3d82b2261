/** Implements the `local` commands, which manage the local cluster. */
import { existsSync } from "node:fs";
import { Listr } from "listr2";
import { commandLine } from "../kafka/values/commandLine.ts";
import { cacheFolder, type ProgressCallback, withCacheLock } from "./cache.ts";
import { deleteContainerCluster, findContainerCluster } from "./containers.ts";
import { type EmbeddedModule, loadEmbeddedModule } from "./embeddedPackage.ts";
import { LocalSetupError, readLastLines } from "./errors.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine, findLocalCluster } from "./index.ts";
import { CLUSTER_RUNTIME_FOLDER, type CutTarget, embeddedClusterPaths, type HostName } from "./layout.ts";
import { buildShellEnvironment, formatExports } from "./shellEnvironment.ts";

const cache = cacheFolder();
const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** Runs one step and shows its progress, as a live line on a terminal or as plain lines in a pipe. */
async function runWithProgress(title: string, work: (progress: ProgressCallback) => Promise<unknown>): Promise<void> {
  if (!process.stdout.isTTY) {
    print(title);
    await work((line) => {
      print(`  ${line}`);
    });
    return;
  }
  const taskList = new Listr(
    [
      {
        title,
        task: async (_, task) => {
          await work((line) => {
            task.output = line;
          });
        },
      },
    ],
    { rendererOptions: { showErrorMessage: false } },
  );
  await taskList.run();
}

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
  const cluster = await ensureEmbeddedCluster({ step: (step) => runWithProgress(step.title, step.run) });
  if (nodes === "3") await changeHosts("Hosts", ({ addHosts }, progress) => addHosts(cache, progress));
  if (nodes === "1") await changeHosts("Hosts", ({ removeHosts }, progress) => removeHosts(cache, progress));
  let engine: Awaited<ReturnType<typeof ensurePulumiEngine>> | undefined;
  await runWithProgress("Pulumi engine", async (progress) => {
    engine = await ensurePulumiEngine({ progress });
  });
  for (const line of engine?.describe() ?? []) print(line);
  print(`cluster: embedded, node ${cluster.node}; export KUBECONFIG=${cluster.kubeconfig}`);
}

export async function runLocalStatus({ json }: { readonly json?: boolean }): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    const { tool, engine, kubeconfig } = containerCluster;
    print(
      json
        ? JSON.stringify({ tool, engine, kubeconfig }, null, 2)
        : `cluster of ${tool} on ${engine}\nkubeconfig: ${kubeconfig}`,
    );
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
  const pods = Object.entries(current.pods).map(([phase, count]) => `${count} ${phase}`);
  print(`node: ${current.nodes.join(", ") || "-"}; pods: ${pods.join(", ") || "none"}`);
  print(`kubeconfig: ${current.kubeconfig}`);
}

export async function runLocalDown(): Promise<void> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    await runWithProgress("Cluster down", (progress) => deleteContainerCluster(containerCluster, progress));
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

export async function runLocalLogs({
  component,
  lines,
}: {
  readonly component?: string;
  readonly lines: number;
}): Promise<void> {
  const { processLogFile, CLUSTER_PROCESS_NAMES, hostLogNames } = await loadEmbeddedModule();
  const paths = embeddedClusterPaths(cache);
  const known = [...CLUSTER_PROCESS_NAMES, ...hostLogNames(paths)];
  const names = known.filter((name) => component === undefined || name === component);
  if (names.length === 0) {
    throw new LocalSetupError(
      `Found ${JSON.stringify(component)}, expected a process of the cluster: ${known.join(", ")}.`,
    );
  }
  for (const name of names) {
    print(`${name}: ${processLogFile(paths, name)}`);
    if (component !== undefined) print(readLastLines(processLogFile(paths, name), lines));
  }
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
