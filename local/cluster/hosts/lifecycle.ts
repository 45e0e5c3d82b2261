/** Adds hosts to the running cluster and removes them. Each function can be run again after an interruption. */

import { existsSync, renameSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { buildContainerImages } from "../../build/images.ts";
import { buildFolderOnce, type ProgressCallback } from "../../cache.ts";
import { finishAll } from "../../concurrency.ts";
import { errorWithLogTail, LocalSetupError } from "../../errors.ts";
import {
  type EmbeddedClusterPaths,
  embeddedClusterPaths,
  HOST_NAMES,
  type HostName,
  STANDARD_HOST_NAMES,
} from "../../layout.ts";
import { deleteClusterObject, listClusterObjects, type MinimalKubeObject } from "../api.ts";
import { removeCgroup } from "../cgroups.ts";
import { findRunningPid, processLogFile, stopClusterProcess } from "../processes.ts";
import { copyImageTemplate, importImagesIntoHosts, TEMPLATE_PROCESS_NAME, updateImageTemplate } from "./images.ts";
import { hostExitedError, powerOff, powerOn } from "./machine.ts";
import { removeCut, removeHostNetwork } from "./network.ts";
import {
  assertHostsCanBeChanged,
  HOSTS_CGROUP_NAME,
  hostDaemonLogName,
  hostFolder,
  hostProcessName,
  listHosts,
} from "./paths.ts";

const READY_SECONDS = 120;

/** Kubernetes removes these taints a few seconds after a node becomes Ready. */
const NOT_READY_TAINTS = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

/** Adds the hosts a, b and c, or starts and reconnects them, and waits until pods can be scheduled on them. */
export async function addHosts(cache: string, progress: ProgressCallback): Promise<void> {
  await startHosts(cache, STANDARD_HOST_NAMES, progress);
}

/** Does the same as {@link addHosts} for one host, in a cluster that already has hosts. */
export async function startHost(cache: string, name: HostName, progress: ProgressCallback): Promise<void> {
  const paths = embeddedClusterPaths(cache);
  assertHostsCanBeChanged(paths);
  if (findRunningPid(paths, "kube-apiserver") === undefined) {
    throw new LocalSetupError(
      `The local cluster is not running. Start it with \`${commandLine("local up --nodes 3")}\`.`,
    );
  }
  await startHosts(cache, [name], progress);
}

async function startHosts(cache: string, names: readonly HostName[], progress: ProgressCallback): Promise<void> {
  const paths = embeddedClusterPaths(cache);
  const images = await buildContainerImages(cache, progress);
  await updateImageTemplate(cache, images, progress);
  await finishAll(
    names.map(async (name) => {
      await buildFolderOnce(hostFolder(paths, name), (folder) => copyImageTemplate(paths, folder));
      await removeCut(name);
      const now = Date.now();
      const wasStarted = await powerOn(cache, name);
      if (wasStarted) progress(`started host ${name}`);
      await waitForHostReady(paths, name, wasStarted ? now : 0);
    }),
  );
  await importImagesIntoHosts(cache, images, progress);
}

/** @param since an earlier report of the kubelet does not count, because a node stays Ready for a while after it dies */
async function waitForHostReady(paths: EmbeddedClusterPaths, name: HostName, since: number): Promise<void> {
  const isReady = ({ metadata, spec, status }: MinimalKubeObject): boolean => {
    const ready = status?.conditions?.find(({ type }) => type === "Ready");
    // The time of a report is rounded down to a whole second.
    const isRecent = Date.parse(ready?.lastHeartbeatTime ?? "") + 1000 > since;
    const isTainted = spec?.taints?.some(({ key }) => NOT_READY_TAINTS.includes(key)) ?? false;
    return metadata.name === name && ready?.status === "True" && isRecent && !isTainted;
  };
  const deadline = Date.now() + READY_SECONDS * 1000;
  while (Date.now() < deadline) {
    if (findRunningPid(paths, hostProcessName(name)) === undefined) throw hostExitedError(paths, name);
    if ((await listClusterObjects(paths, "/api/v1/nodes")).some(isReady)) return;
    await sleep(500);
  }
  throw errorWithLogTail(
    `Host ${name} did not become Ready within ${READY_SECONDS} s. The end of its kubelet's log:`,
    processLogFile(paths, hostDaemonLogName(name, "kubelet")),
  );
}

/** Removes all hosts from the running cluster, with their Nodes, pods and PersistentVolumes. */
export async function removeHosts(cache: string, progress: ProgressCallback): Promise<void> {
  const paths = embeddedClusterPaths(cache);
  await destroyHosts(paths, progress);
  const isHost = (name: string | undefined): boolean => HOST_NAMES.some((host) => host === name);
  for (const { metadata } of await listClusterObjects(paths, "/api/v1/nodes")) {
    if (isHost(metadata.name)) await deleteClusterObject(paths, `/api/v1/nodes/${metadata.name}`);
  }
  for (const { metadata, spec } of await listClusterObjects(paths, "/api/v1/pods")) {
    const path = `/api/v1/namespaces/${metadata.namespace ?? ""}/pods/${metadata.name}`;
    if (isHost(spec?.nodeName)) await deleteClusterObject(paths, path);
  }
  // A volume that is still bound disappears when its claim is deleted.
  for (const { metadata, spec } of await listClusterObjects(paths, "/api/v1/persistentvolumes")) {
    const requirements = spec?.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions;
    const node = requirements?.find(({ key }) => key === "kubernetes.io/hostname")?.values?.[0];
    if (isHost(node)) await deleteClusterObject(paths, `/api/v1/persistentvolumes/${metadata.name}`);
  }
}

/** Removes the processes, networks, cgroups and folders of all hosts. It does not need the API server. */
export async function destroyHosts(paths: EmbeddedClusterPaths, progress: ProgressCallback): Promise<void> {
  const existing = listHosts(paths);
  if (existing.length > 0) progress(`removing the hosts ${existing.join(", ")}`);
  await stopClusterProcess(paths, TEMPLATE_PROCESS_NAME);
  // Every name is tried, because a host keeps running if somebody deletes its folder.
  await finishAll(
    HOST_NAMES.map(async (name) => {
      await powerOff(paths, name);
      await stopClusterProcess(paths, hostProcessName(name));
      await removeHostNetwork(name);
    }),
  );
  removeCgroup(HOSTS_CGROUP_NAME);
  // The folder is renamed first, so that an interruption cannot leave a host with only some of its files.
  const discarded = `${paths.hosts}.removed`;
  rmSync(discarded, { recursive: true, force: true });
  if (existsSync(paths.hosts)) renameSync(paths.hosts, discarded);
  rmSync(discarded, { recursive: true, force: true });
}
