/** The names of a host's folder, process, cgroup and logs. A host exists if its folder does. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { LocalSetupError } from "../../errors.ts";
import { type EmbeddedClusterPaths, HOST_NAMES, type HostName } from "../../layout.ts";
import { assertNoOtherEmbeddedCluster } from "../owner.ts";

/** The cgroup that contains one cgroup for each host. */
export const HOSTS_CGROUP_NAME = "kafka-platform-hosts";

/** The programs that run on every host, in the order in which they start. */
export const HOST_DAEMONS = ["containerd", "kubelet", "kube-proxy"] as const;

export const hostCgroupName = (name: HostName): string => `${HOSTS_CGROUP_NAME}/${name}`;

/** Returns the name under which the host is recorded as a process of the cluster. */
export const hostProcessName = (name: HostName): string => `host-${name}`;

/** Returns the folder that serves as the host's disk. */
export const hostFolder = (paths: EmbeddedClusterPaths, name: HostName): string => join(paths.hosts, name);

/** Returns the hosts that have been added, whether or not they are running. */
export const listHosts = (paths: EmbeddedClusterPaths): HostName[] =>
  HOST_NAMES.filter((name) => existsSync(hostFolder(paths, name)));

export const hostDaemonLogName = (name: HostName, daemon: string): string => `${hostProcessName(name)}-${daemon}`;

/** Returns the names of the logs of all hosts. */
export const hostLogNames = (paths: EmbeddedClusterPaths): string[] =>
  listHosts(paths).flatMap((name) => [
    hostProcessName(name),
    ...HOST_DAEMONS.map((daemon) => hostDaemonLogName(name, daemon)),
  ]);

/** @throws LocalSetupError if the cluster has no hosts, or if this user may not change them */
export function assertHostsCanBeChanged(paths: EmbeddedClusterPaths): void {
  // The hosts of every cache folder have the same network devices and cgroups.
  assertNoOtherEmbeddedCluster(paths);
  if (listHosts(paths).length === 0) {
    throw new LocalSetupError(
      `The local cluster has no hosts. Add them with \`${commandLine("local up --nodes 3")}\`.`,
    );
  }
  if (process.geteuid?.() !== 0) throw new LocalSetupError("Hosts run as root. Run the command with sudo -E.");
}

/** Like {@link assertHostsCanBeChanged}, but also throws if this host has not been added. */
export function assertHostExists(paths: EmbeddedClusterPaths, name: HostName): void {
  assertHostsCanBeChanged(paths);
  const hosts = listHosts(paths);
  if (hosts.includes(name)) return;
  throw new LocalSetupError(
    `The local cluster has no host ${name}, only ${hosts.join(", ")}. Add it with \`${commandLine(`local host start ${name}`)}\`.`,
  );
}
