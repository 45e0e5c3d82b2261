/** Gives each pod set the label by which the restart plan refers to it. A role is not enough, because pools share one. */

import { describePodSets, type PodSet } from "../../../components/podTemplates.ts";
import { poolsInRestartOrder } from "../../../kafka/brokers/pools.ts";
import type { AppliedSettings } from "../appliedSettings.ts";

export interface LabelledPodSet extends PodSet {
  /** `pool <name>` for an entry of `kafka.pools`, and the role for every other set. */
  readonly label: string;
}

export const poolLabel = (name: string): string => `pool ${name}`;

/** Returns the pod sets in the order in which a deployment restarts them. */
export function labelPodSets(settings: AppliedSettings): LabelledPodSet[] {
  const sets = describePodSets(settings);
  const pools = poolsInRestartOrder(settings).flatMap(({ statefulSet, name: pool }) =>
    sets
      .filter(({ role, name }) => role === "brokers" && name === statefulSet)
      .map((set) => ({ ...set, label: pool === undefined ? set.role : poolLabel(pool) })),
  );
  return [...sets.filter(({ role }) => role !== "brokers").map((set) => ({ ...set, label: set.role })), ...pools];
}

export const findPodSet = (settings: AppliedSettings, label: string): LabelledPodSet | undefined =>
  labelPodSets(settings).find((set) => set.label === label);
