import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CLUSTER_RUNTIME_FOLDER, EMBEDDED_NETWORK, POD_CGROUP_NAME } from "../layout.ts";
import { runHostCommand } from "../run.ts";

/**
 * The kernel settings that the network setup and the kubelet change. Their values are saved so that they can be
 * restored.
 */
const kernelSettings = [
  "net/ipv4/ip_forward",
  "vm/overcommit_memory",
  "vm/panic_on_oom",
  "kernel/panic",
  "kernel/panic_on_oops",
  "kernel/keys/root_maxkeys",
  "kernel/keys/root_maxbytes",
];
/** This file exists in cgroup v2 but not in cgroup v1. */
const cgroupControllersFile = "/sys/fs/cgroup/cgroup.controllers";
const savedSettingsFile = join(CLUSTER_RUNTIME_FOLDER, "kernel-settings.json");
const settingFile = (setting: string): string => join("/proc/sys", setting);

/**
 * Creates the Kubernetes node's address, the route that keeps Service traffic on this machine, and the pods' cgroup.
 */
export async function createClusterNetwork(): Promise<void> {
  if (!existsSync(savedSettingsFile)) {
    const values = kernelSettings.map((setting) => [setting, readFileSync(settingFile(setting), "utf8").trim()]);
    writeFileSync(savedSettingsFile, JSON.stringify(Object.fromEntries(values)));
  }
  if (!existsSync(`/sys/class/net/${EMBEDDED_NETWORK.bridge}`)) {
    await runHostCommand("ip", ["link", "add", EMBEDDED_NETWORK.bridge, "type", "bridge"]);
  }
  await runHostCommand("ip", ["address", "replace", `${EMBEDDED_NETWORK.node}/24`, "dev", EMBEDDED_NETWORK.bridge]);
  await runHostCommand("ip", ["link", "set", EMBEDDED_NETWORK.bridge, "up"]);
  // Packets for a Service without endpoints stay here instead of taking the machine's default route.
  await runHostCommand("ip", ["route", "replace", EMBEDDED_NETWORK.services, "dev", "lo"]);
  writeFileSync(settingFile("net/ipv4/ip_forward"), "1");
  for (const folder of podCgroupFolders()) mkdirSync(folder, { recursive: true });
  if (existsSync(cgroupControllersFile)) await enableControllers();
}

/**
 * In cgroup v2 a group only has the controllers that its parent delegates, and the kubelet needs all available
 * controllers.
 */
async function enableControllers(): Promise<void> {
  for (const name of readFileSync(cgroupControllersFile, "utf8").trim().split(" ")) {
    await writeFile(join(dirname(cgroupControllersFile), "cgroup.subtree_control"), `+${name}`).catch(() => undefined);
  }
}

/** Undoes {@link createClusterNetwork}, and removes what kube-proxy and the pod network left behind. */
export async function removeClusterNetwork(): Promise<void> {
  const runIgnoringErrors = (command: string, ...args: string[]): Promise<unknown> =>
    runHostCommand(command, args).catch(() => undefined);
  await runIgnoringErrors("ip", "link", "delete", EMBEDDED_NETWORK.bridge);
  await runIgnoringErrors("ip", "route", "delete", EMBEDDED_NETWORK.services, "dev", "lo");
  for (const family of ["ip", "ip6"]) await runIgnoringErrors("nft", "delete", "table", family, "kube-proxy");
}

/** Restores the values that the kernel settings had before the cluster was started. */
export function restoreKernelSettings(): void {
  if (!existsSync(savedSettingsFile)) return;
  const values = JSON.parse(readFileSync(savedSettingsFile, "utf8")) as Record<string, string>;
  for (const [setting, value] of Object.entries(values)) writeFileSync(settingFile(setting), value);
}

/** Returns the folder of the pods' cgroup in each hierarchy of this machine, for both cgroup v1 and v2. */
export function podCgroupFolders(): string[] {
  const base = dirname(cgroupControllersFile);
  if (existsSync(cgroupControllersFile)) return [join(base, POD_CGROUP_NAME)];
  return readdirSync(base, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(base, entry.name, POD_CGROUP_NAME));
}
