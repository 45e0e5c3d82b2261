/** Converts the node selectors and tolerations of a source's node sets, of which a stack may have fewer. */
import { isDeepStrictEqual } from "node:util";
import { commonLabels, formatLabels, type NodeLabels } from "./affinity.ts";
import { type MergedPodSettings, mergePodSettings } from "./podSettings.ts";
import type { OptionalSetting } from "./source.ts";

export interface NodeSetPlacement {
  /** How messages refer to the nodes. */
  readonly name: string;
  readonly isBroker: boolean;
  /** The name of the stack's pool for these brokers, which already has their labels. */
  readonly poolName?: string | undefined;
  readonly labels: NodeLabels;
  /** The conditions of the node affinity that a node selector cannot express. */
  readonly droppedConditions: readonly string[];
  /** Returns one setting for each toleration, as items of the list at the path. */
  readonly tolerations: (path: readonly string[]) => OptionalSetting[];
}

const SCHEDULING = ["scheduling"];
const CONTROLLERS = ["controllers"];

export function convertPlacement(sets: readonly NodeSetPlacement[]): MergedPodSettings {
  const brokers = sets.filter(({ isBroker }) => isBroker);
  const controllers = sets.filter(({ isBroker }) => !isBroker);
  const hasPools = brokers.some(({ poolName }) => poolName !== undefined);
  const brokerLabels = hasPools ? {} : commonLabels(brokers.map(({ labels }) => labels));
  const controllerLabels = commonLabels(controllers.map(({ labels }) => labels));
  const selector = (section: readonly string[], owners: readonly NodeSetPlacement[], value: NodeLabels) => ({
    source: `the node selector of ${owners.map(({ name }) => name).join(" and ")}`,
    path: [...section, "nodeSelector"],
    value,
  });
  const tolerations = convertTolerations(brokers, controllers, hasPools);
  return {
    settings: [
      ...(Object.keys(brokerLabels).length > 0 ? [selector(SCHEDULING, brokers, brokerLabels)] : []),
      ...(controllers.length > 0 && !isDeepStrictEqual(controllerLabels, brokerLabels)
        ? [selector(CONTROLLERS, controllers, controllerLabels)]
        : []),
      ...tolerations.settings,
    ],
    notes: [
      ...(hasPools ? [] : describeDroppedLabels(brokers, brokerLabels, "brokers")),
      ...describeDroppedLabels(controllers, controllerLabels, "controllers"),
      ...sets.flatMap(({ name, droppedConditions }) =>
        droppedConditions.map(
          (condition) =>
            `the node affinity ${condition} of ${name}: a node selector can require only one value of each label`,
        ),
      ),
      ...tolerations.notes,
    ],
    changes: tolerations.changes,
  };
}

function describeDroppedLabels(sets: readonly NodeSetPlacement[], kept: NodeLabels, nodes: string): string[] {
  const dropped = sets.flatMap(({ name, labels }) => {
    const own = Object.entries(labels).filter(([key]) => !Object.hasOwn(kept, key));
    return own.length > 0 ? [`${formatLabels(Object.fromEntries(own))} of ${name}`] : [];
  });
  return dropped.length > 0
    ? [
        `the node labels ${dropped.join("; ")}: these ${nodes} become one set, which requires only the labels that they share`,
      ]
    : [];
}

/** A pool and the controllers get their own list only if it differs from the list in `scheduling`. */
function convertTolerations(
  brokers: readonly NodeSetPlacement[],
  controllers: readonly NodeSetPlacement[],
  hasPools: boolean,
): MergedPodSettings {
  const merge = (sets: readonly NodeSetPlacement[], section: readonly string[]) =>
    mergePodSettings(
      sets.map(({ isBroker, tolerations }) => ({ isBroker, settings: tolerations([...section, "tolerations"]) })),
    );
  const valuesOf = ({ settings }: MergedPodSettings) => settings.map(({ value }) => value);
  const lists = brokers.map(({ tolerations }) => tolerations(SCHEDULING).map(({ value }) => value));
  const areOwn = hasPools && lists.some((list) => !isDeepStrictEqual(list, lists[0]));
  const shared = merge(areOwn ? [] : brokers, SCHEDULING);
  const parts = [shared, ...(areOwn ? brokers.map((set) => merge([set], ["kafka", "pools", set.poolName ?? ""])) : [])];
  const own = merge(controllers, CONTROLLERS);
  if (controllers.length > 0 && !isDeepStrictEqual(valuesOf(own), valuesOf(shared))) {
    const none = { source: "the controllers' tolerations", path: [...CONTROLLERS, "tolerations"], value: [] };
    parts.push(own.settings.length > 0 ? own : { ...own, settings: [none] });
  }
  return {
    settings: parts.flatMap(({ settings }) => settings),
    notes: parts.flatMap(({ notes }) => notes),
    changes: parts.flatMap(({ changes }) => changes),
  };
}
