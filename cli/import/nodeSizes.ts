/** Converts the sizes of a source's brokers and controllers to stack file settings. */
import { sum } from "../../kafka/values/lists.ts";
import { MIB, parseQuantityBytes } from "../../kafka/values/units.ts";
import type { FieldReader } from "./fields.ts";
import type { SourceNodeSettings } from "./source.ts";

export interface ImportedNodeSizes {
  readonly brokers: number;
  readonly volumeBytes: number | undefined;
  readonly settings: SourceNodeSettings;
  readonly changes: readonly string[];
  readonly problems: readonly string[];
}

/** The size of one Kafka node. */
export interface NodeSize {
  /** This is 0 if the size is unknown. */
  readonly volumeBytes: number;
  readonly class: string | undefined;
  readonly resources: Resources | undefined;
  readonly heap: string | undefined;
}

/** The size of one set of Kafka nodes. */
export interface NodeSetSize extends NodeSize {
  readonly name: string;
  readonly count: number;
  /** The ways in which the stack differs from the source, as sentence fragments. */
  readonly changes: readonly string[];
  /** The StorageClasses of single nodes, if the nodes of the set do not all have the same class. */
  readonly nodeClasses?: readonly string[];
}
export interface Resources {
  readonly requests: { readonly cpu?: string; readonly memory: string };
  readonly limits: { readonly cpu?: string; readonly memory: string };
}

const GIB = 2 ** 30;

export interface NodeSet {
  readonly size: NodeSetSize;
  /** `broker`, `controller` or both. */
  readonly roles: readonly string[];
}

/** Checks whether the stack's brokers are also its controllers, which needs an odd number of nodes with both roles. */
export const staysCombined = (sets: readonly NodeSet[]): boolean =>
  sets.every(({ roles }) => roles.includes("broker") && roles.includes("controller")) &&
  sum(sets.map(({ size }) => size.count)) % 2 === 1;

/**
 * Returns the node counts and sizes for the stack. At least one node set must have the broker role.
 * @param pooledBrokers the settings of the brokers if they keep their pools; otherwise all get the largest size
 */
export function convertNodeSets(
  sets: readonly NodeSet[],
  pooledBrokers?: SourceNodeSettings["kafka"],
): ImportedNodeSizes {
  const brokerPools = sets.filter(({ roles }) => roles.includes("broker"));
  const brokers = brokerPools.map(({ size }) => size);
  const controllers = sets.filter(({ roles }) => !roles.includes("broker")).map(({ size }) => size);
  const combinedPools = brokerPools.filter((pool) => pool.roles.includes("controller"));
  const count = sum(brokers.map((size) => size.count));
  const largest = largestSize(brokers);
  const brokerClass = pooledBrokers ? pooledBrokers.storage?.class : largest.class;
  const [controllerPool] = controllers;
  const voters = sum(controllers.map((size) => size.count));
  // An even number of voters tolerates no more failures than the odd number below it.
  const oddVoters = voters % 2 === 1 ? voters : Math.max(3, voters - 1);
  const isCombined = staysCombined(sets);
  return {
    brokers: count,
    volumeBytes: pooledBrokers ? undefined : largest.volumeBytes || undefined,
    settings: {
      kafka: pooledBrokers ?? toNodeSettings(largest),
      controllers: {
        mode: isCombined ? "combined" : "dedicated",
        ...(controllerPool ? { replicas: oddVoters, ...toSettingsWithVolume(largestSize(controllers)) } : {}),
      },
    },
    changes: [
      ...brokers.flatMap(describeChanges),
      ...controllers.flatMap(describeChanges),
      ...(pooledBrokers ? [] : describeMixedSizes(brokers)),
      ...describeMixedSizes(controllers),
      ...(controllerPool && brokerClass && controllers.every((size) => classesOf(size).length === 0)
        ? [
            `controllers get the brokers' StorageClass ${brokerClass} instead of the default class; to keep that class, write its name in controllers.storage.class`,
          ]
        : []),
      ...(combinedPools.length > 0 && !isCombined
        ? [
            `controllers have dedicated pods (controllers.mode), but the nodes of ${combinedPools.map(({ size }) => size.name).join(", ")} have both roles${controllerPool ? "" : "; the controllers have the stack's default number and size"}`,
          ]
        : []),
      ...(controllerPool && oddVoters !== voters
        ? [`${oddVoters} controllers instead of ${voters}, because the number of voters must be odd`]
        : []),
    ],
    problems: [
      ...(pooledBrokers ? [] : describeClassConflict(brokers, "kafka.storage.class")),
      ...describeClassConflict(controllers, "controllers.storage.class"),
    ],
  };
}

const classesOf = ({ class: name, nodeClasses }: NodeSetSize): readonly string[] =>
  nodeClasses ?? (name === undefined ? [] : [name]);

const hasClassConflict = (sizes: readonly NodeSetSize[]): boolean =>
  new Set(sizes.flatMap(classesOf)).size > 1 || sizes.some(({ nodeClasses }) => nodeClasses !== undefined);

/**
 * Asks for a class if nodes with different classes become one set. No class can be chosen for them, because each may be
 * limited to one zone, where only some of the nodes can run.
 */
export function describeClassConflict(sizes: readonly NodeSetSize[], setting: string): string[] {
  if (!hasClassConflict(sizes)) return [];
  const found = sizes.map((size) => `${classesOf(size).join(" and ") || "the default class"} (${size.name})`);
  return [
    `${setting}: found the StorageClasses ${found.join(", ")}, expected one, because these nodes become one set; set ${setting} to a class that provides volumes in all of their zones`,
  ];
}

const memoryLimitBytes = ({ resources }: NodeSetSize): number =>
  parseQuantityBytes(resources?.limits.memory ?? "") ?? 0;

/** Returns the size with the most memory, combined with the largest volume of any node set and its class. */
function largestSize(sizes: readonly [NodeSetSize, ...NodeSetSize[]] | readonly NodeSetSize[]): NodeSetSize {
  const [first, ...others] = [...sizes].sort((size, other) => memoryLimitBytes(other) - memoryLimitBytes(size)) as [
    NodeSetSize,
    ...NodeSetSize[],
  ];
  const volume = others.reduce((largest, size) => (size.volumeBytes > largest.volumeBytes ? size : largest), first);
  return { ...first, volumeBytes: volume.volumeBytes, class: hasClassConflict(sizes) ? undefined : volume.class };
}

export const formatVolumeSize = (bytes: number): string => `${Math.ceil(bytes / GIB)}Gi`;

const toNodeSettings = ({ class: name, resources, heap }: NodeSize) => ({
  ...(heap === undefined ? {} : { heap }),
  ...(resources === undefined ? {} : { resources }),
  ...(name === undefined ? {} : { storage: { class: name } }),
});

export const toSettingsWithVolume = (size: NodeSize) => ({
  ...toNodeSettings(size),
  storage: {
    ...(size.class === undefined ? {} : { class: size.class }),
    ...(size.volumeBytes > 0 ? { data: formatVolumeSize(size.volumeBytes) } : {}),
  },
});

const describeChanges = ({ name, changes }: NodeSetSize): string[] => changes.map((change) => `${name}: ${change}`);

export const haveMixedSizes = (sizes: readonly NodeSetSize[]): boolean =>
  new Set(sizes.map((size) => JSON.stringify([size.volumeBytes, classesOf(size), size.resources, size.heap]))).size > 1;

function describeValues({ volumeBytes, class: name, resources, heap }: NodeSize): Record<string, string> {
  const amounts = (key: "cpu" | "memory"): string =>
    resources?.requests[key] === undefined
      ? "default"
      : `${resources.requests[key]} (limit ${resources.limits[key] ?? "none"})`;
  return {
    volume: volumeBytes > 0 ? formatVolumeSize(volumeBytes) : "default",
    StorageClass: name ?? "default",
    CPU: amounts("cpu"),
    memory: amounts("memory"),
    heap: heap ?? "default",
  };
}

/** Lists each value that a node set loses. A conflict of classes is reported as a problem instead. */
function describeMixedSizes(sizes: readonly NodeSetSize[]): string[] {
  if (!haveMixedSizes(sizes)) return [];
  const chosen = describeValues(largestSize(sizes));
  const ignored = hasClassConflict(sizes) ? "StorageClass" : undefined;
  const losses = sizes.flatMap((size) => {
    const lost = Object.entries(describeValues(size))
      .filter(([key, value]) => key !== ignored && value !== chosen[key])
      .map(([key, value]) => `${key} ${chosen[key]} instead of ${value}`);
    return lost.length > 0 ? [`for ${size.name}, ${lost.join(", ")}`] : [];
  });
  const names = sizes.map(({ name }) => name).join(" and ");
  return losses.length > 0 ? [`${names}: all nodes get the largest size; ${losses.join("; ")}`] : [];
}

/** As in Kubernetes, a limit without a request also serves as the request. */
export function readResources(fields: FieldReader): {
  readonly resources: Resources | undefined;
  readonly isOpen: boolean;
} {
  const [requests, limits] = [fields.at("requests"), fields.at("limits")];
  const requested = { cpu: requests.quantity("cpu"), memory: requests.quantity("memory") };
  const limited = { cpu: limits.quantity("cpu"), memory: limits.quantity("memory") };
  const memory = requested.memory ?? limited.memory;
  const cpu = requested.cpu ?? limited.cpu;
  if (memory === undefined && cpu === undefined) return { resources: undefined, isOpen: false };
  const memoryRequest = memory ?? "2Gi";
  const resources = {
    requests: { ...(cpu === undefined ? {} : { cpu }), memory: memoryRequest },
    // The memory limit is always written, because the stack's default limit would apply otherwise.
    limits: { ...(limited.cpu === undefined ? {} : { cpu: limited.cpu }), memory: limited.memory ?? memoryRequest },
  };
  return { resources, isOpen: limited.memory === undefined };
}

/** The JVM accepts a plain number of bytes, but a stack file requires a unit. */
export const normalizeHeap = (text: string | undefined): string | undefined =>
  text !== undefined && /^\d+$/.test(text) ? `${Math.ceil(Number(text) / MIB)}m` : text;
