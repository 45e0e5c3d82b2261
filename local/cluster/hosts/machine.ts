/** Switches a host on and off. A host is one `unshare` process, whose child is the host's process 1. */
import { readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorWithLogTail } from "../../errors.ts";
import {
  type EmbeddedClusterPaths,
  embeddedClusterPaths,
  type HostName,
  hostNode,
  STANDARD_HOST_NAMES,
} from "../../layout.ts";
import { createCgroup, killCgroupProcesses, removeCgroup, setCgroupCpuWeight } from "../cgroups.ts";
import { writeHostConfigFiles } from "../config.ts";
import type { ControlPlaneProcess } from "../controlPlane.ts";
import {
  findRunningPid,
  processLogFile,
  startClusterProcess,
  terminateProcess,
  waitForProcessHealthy,
} from "../processes.ts";
import { hostInitScript } from "./initScript.ts";
import { addSilentRoute, plugHost, unplugHost } from "./network.ts";
import { HOSTS_CGROUP_NAME, hostCgroupName, hostFolder, hostProcessName } from "./paths.ts";

/**
 * Starts the host unless it is running, and connects it to this machine.
 * @returns whether the host was started
 */
export async function powerOn(cache: string, name: HostName): Promise<boolean> {
  const paths = embeddedClusterPaths(cache);
  const processName = hostProcessName(name);
  const wasOff = findRunningPid(paths, processName) === undefined;
  await addSilentRoute(name);
  if (wasOff) await boot(cache, paths, name);
  const pid = findRunningPid(paths, processName);
  if (pid === undefined) throw hostExitedError(paths, name);
  await plugHost(name, pid);
  return wasOff;
}

export const hostExitedError = (paths: EmbeddedClusterPaths, name: HostName): Error =>
  errorWithLogTail(
    `Host ${name} exited immediately after it started. The end of its log:`,
    processLogFile(paths, hostProcessName(name)),
  );

async function boot(cache: string, paths: EmbeddedClusterPaths, name: HostName): Promise<void> {
  // A host that crashed has left its cgroups behind, and possibly its link.
  await powerOff(paths, name);
  createCgroup(HOSTS_CGROUP_NAME);
  // By default all hosts together would get the CPU time of one busy process, and quorums would time out.
  setCgroupCpuWeight(HOSTS_CGROUP_NAME, STANDARD_HOST_NAMES.length);
  createCgroup(hostCgroupName(name));
  const folder = hostFolder(paths, name);
  const script = join(folder, "init.sh");
  writeHostConfigFiles(paths, hostNode(name), join(folder, "config"));
  writeFileSync(script, hostInitScript(cache, paths, name));
  const definition: ControlPlaneProcess = {
    name: hostProcessName(name),
    command: "unshare",
    args: ["--net", "--mount", "--pid", "--ipc", "--uts", "--fork", "--kill-child", "bash", script],
    files: [script],
    healthy: () => Promise.resolve(hasOwnNetwork(findRunningPid(paths, hostProcessName(name)))),
  };
  await startClusterProcess(paths, definition);
  await waitForProcessHealthy(paths, definition);
}

/** Until `unshare` has created the namespaces, commands that are meant for the host would change this machine. */
function hasOwnNetwork(pid: number | undefined): boolean {
  try {
    return pid !== undefined && readlinkSync(`/proc/${pid}/ns/net`) !== readlinkSync("/proc/self/ns/net");
  } catch {
    return false;
  }
}

/** Kills all processes of the host. Its folder is kept. */
export async function powerOff(paths: EmbeddedClusterPaths, name: HostName): Promise<void> {
  // The link goes first, because the kernel closes the connections of a killed process, which would warn its peers.
  await unplugHost(name);
  const pid = findRunningPid(paths, hostProcessName(name));
  if (pid !== undefined) await terminateProcess(pid, ["SIGKILL"]);
  // This waits for the other processes, and also finds them if the record of the pid is lost.
  await killCgroupProcesses(hostCgroupName(name));
  removeCgroup(hostCgroupName(name));
}
