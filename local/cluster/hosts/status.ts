/** Describes the hosts for `local status`. */
import { type EmbeddedClusterPaths, type HostName, hostNode } from "../../layout.ts";
import type { MinimalKubeObject } from "../api.ts";
import { findRunningPid } from "../processes.ts";
import { readCut } from "./network.ts";
import { hostProcessName, listHosts } from "./paths.ts";

export interface HostStatus {
  readonly name: HostName;
  readonly zone: string;
  /** The pid, or undefined if the host is not running. */
  readonly pid: number | undefined;
  /** `running` or `down`, followed by the faults that `heal` undoes, as in `running, cut off from peers, drained`. */
  readonly state: string;
}

/** @param nodes the cluster's Node objects */
export async function readHostStatuses(
  paths: EmbeddedClusterPaths,
  nodes: readonly MinimalKubeObject[],
): Promise<HostStatus[]> {
  return await Promise.all(
    listHosts(paths).map(async (name) => {
      const pid = findRunningPid(paths, hostProcessName(name));
      const cut = await readCut(name);
      const states = [pid === undefined ? "down" : "running"];
      if (cut !== undefined) states.push(`cut off from ${cut}`);
      if (nodes.some(({ metadata, spec }) => metadata.name === name && spec?.unschedulable)) states.push("drained");
      return { name, zone: hostNode(name).zone, pid, state: states.join(", ") };
    }),
  );
}
