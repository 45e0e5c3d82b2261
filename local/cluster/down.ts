import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, rmdirSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import type { ProgressCallback } from "../cache.ts";
import { LocalSetupError } from "../errors.ts";
import {
  CLUSTER_RUNTIME_FOLDER,
  CONTAINERD_SOCKET,
  EMBEDDED_NETWORK,
  type EmbeddedClusterPaths,
  embeddedClusterPaths,
  POD_CGROUP_NAME,
} from "../layout.ts";
import { runHostCommand } from "../run.ts";
import { killCgroupProcesses, removeCgroup } from "./cgroups.ts";
import { CLUSTER_PROCESS_NAMES, isUnixSocketListening } from "./controlPlane.ts";
import { destroyHosts } from "./hosts/lifecycle.ts";
import { removeClusterNetwork, restoreKernelSettings } from "./network.ts";
import { assertNoOtherEmbeddedCluster } from "./owner.ts";
import { stopClusterProcess, terminateProcess } from "./processes.ts";

/** Stops the cluster and removes its processes, pods, mounts, network and files. The build cache is kept. */
export async function destroyEmbeddedCluster(cache: string, progress: ProgressCallback): Promise<void> {
  const paths = embeddedClusterPaths(cache);
  if (!existsSync(paths.root) && !existsSync(CLUSTER_RUNTIME_FOLDER)) return;
  if (process.geteuid?.() !== 0)
    throw new LocalSetupError(
      "The local cluster runs as root, so only root can stop it. Run the command with sudo -E.",
    );
  assertNoOtherEmbeddedCluster(paths);
  await destroyHosts(paths, progress);
  // First stop the processes that would restart pods, then the pods, and then containerd and etcd.
  progress("stopping the node");
  await Promise.all(
    CLUSTER_PROCESS_NAMES.filter((name) => name !== "containerd" && name !== "etcd").map((name) =>
      stopClusterProcess(paths, name),
    ),
  );
  progress("stopping the pods");
  await killCgroupProcesses(POD_CGROUP_NAME);
  progress("stopping containerd and etcd");
  await Promise.all([stopClusterProcess(paths, "containerd"), stopClusterProcess(paths, "etcd")]);
  for (const pid of findPidsByCommandLine(`-address ${CONTAINERD_SOCKET}`)) await terminateProcess(pid, ["SIGKILL"]);
  progress("removing mounts, network and data");
  await removeMounts(paths);
  await removeClusterNetwork();
  removeCgroup(POD_CGROUP_NAME);
  restoreKernelSettings();
  await removeLeftoverFiles(paths);
}

/** Returns the processes whose command line contains the text, which must be unique to this cluster's processes. */
function findPidsByCommandLine(text: string): number[] {
  return readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry) && Number(entry) !== process.pid)
    .map(Number)
    .filter((pid) => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ").includes(text);
      } catch {
        return false;
      }
    });
}

async function removeMounts(paths: EmbeddedClusterPaths): Promise<void> {
  const mountPoints = readFileSync("/proc/self/mounts", "utf8")
    .split("\n")
    .map((line) =>
      (line.split(" ")[1] ?? "").replace(/\\(\d{3})/g, (_, octal: string) => String.fromCharCode(parseInt(octal, 8))),
    )
    .filter(
      (mountPoint) => mountPoint.startsWith(`${paths.root}/`) || mountPoint.startsWith(`${CLUSTER_RUNTIME_FOLDER}/`),
    )
    .reverse();
  for (const mountPoint of mountPoints) await runHostCommand("umount", ["--lazy", mountPoint]).catch(() => undefined);
}

/** Removes the cluster's folders, and the files that its processes leave at fixed paths on the host. */
async function removeLeftoverFiles(paths: EmbeddedClusterPaths): Promise<void> {
  for (const link of listFolder("/var/log/containers")) {
    if (lstatSync(link).isSymbolicLink() && readlinkSync(link).startsWith(paths.podLogs)) rmSync(link);
  }
  const results = "/var/lib/cni/results";
  for (const result of listFolder(results)) {
    const container = new RegExp(`^${EMBEDDED_NETWORK.cniNetwork}-(\\w+)-`).exec(basename(result))?.[1];
    if (container === undefined) continue;
    rmSync(result);
    rmSync(join(results, `cni-loopback-${container}-lo`), { force: true });
  }
  const shims = "/run/containerd/s";
  const devices = "/var/lib/kubelet/device-plugins";
  for (const socket of [...listFolder(shims), ...listFolder(devices)]) {
    if (!(await isUnixSocketListening(socket))) rmSync(socket, { force: true });
  }
  for (const folder of [CLUSTER_RUNTIME_FOLDER, paths.root]) rmSync(folder, { recursive: true, force: true });
  const shared = [
    "/var/log/containers",
    results,
    "/var/lib/cni",
    shims,
    "/run/containerd",
    devices,
    "/var/lib/kubelet",
  ];
  for (const folder of shared) {
    if (existsSync(folder) && listFolder(folder).length === 0) rmdirSync(folder);
  }
}

const listFolder = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
