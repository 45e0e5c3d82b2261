/** Reads the sizes of a release's pods: volumes, CPU, memory and heap. */
import { JVM_PEAK_OVERHEAD_BYTES, jvmOverheadBytes } from "../../../kafka/sizing.ts";
import { MIB, parseHeapBytes, parseQuantityBytes } from "../../../kafka/values/units.ts";
import { MIN_CACHE_FRACTION } from "../../../stacks/settings/rules/memory.ts";
import type { FieldReader } from "../fields.ts";
import {
  convertNodeSets,
  type ImportedNodeSizes,
  type NodeSetSize,
  normalizeHeap,
  type Resources,
  readResources,
} from "../nodeSizes.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { Chart } from "./chart.ts";
import { hasChartDefault } from "./defaults.ts";
import type { Pool, Pools } from "./pools.ts";
import { findVariable } from "./variables.ts";

const DEFAULT_VOLUME_BYTES = 8 * 2 ** 30;
const DEFAULT_HEAP = "1024m";
/** Below this size, half of the memory is too small a heap, and the other half has no room for the JVM's peaks. */
const MIN_MEMORY_BYTES = 1024 * MIB;
/** The log cleaner alone allocates half of this heap. */
const MIN_HEAP_BYTES = 256 * MIB;
const HEAP_FLAG = /^-Xm[sx]|^-XX:(?:Initial|Max|Min)RAMPercentage=/;

const preset = (cpu: string, memory: string, cpuLimit: string, memoryLimit: string): Resources => ({
  requests: { cpu, memory },
  limits: { cpu: cpuLimit, memory: memoryLimit },
});
/** The values of `resourcesPreset`. The presets nano, micro and small have too little memory for a stack's nodes. */
const RESOURCE_PRESETS: ReadonlyMap<string, Resources | undefined> = new Map([
  ["none", undefined],
  ["nano", undefined],
  ["micro", undefined],
  ["small", undefined],
  ["medium", preset("500m", "1Gi", "750m", "1536Mi")],
  ["large", preset("1", "2Gi", "1500m", "3Gi")],
  ["xlarge", preset("1", "3Gi", "3", "6Gi")],
  ["2xlarge", preset("1", "3Gi", "6", "12Gi")],
]);

export function convertBitnamiNodes(chart: Chart, { kafka, zookeeper }: Pools): ImportedNodeSizes {
  return convertNodeSets([
    ...kafka.map((pool) => ({ roles: pool.roles, size: readSize(chart, pool, readHeap(chart, pool)) })),
    ...(zookeeper ? [{ roles: zookeeper.roles, size: readSize(chart, zookeeper, undefined) }] : []),
  ]);
}

interface Heap {
  readonly size: string | undefined;
  /** Whether the user chose the size, so that the memory must follow it. */
  readonly isChosen: boolean;
}

function readSize(chart: Chart, { name, count, values }: Pool, heap: Heap | undefined): NodeSetSize {
  const persistence = values.at("persistence");
  const global = chart.values.at("global");
  // This is the order in which the chart looks for a class. A dash means no class.
  const storageClass = [
    global.text("storageClass"),
    persistence.text("storageClass"),
    global.text("defaultStorageClass"),
  ].find(Boolean);
  const changes = [
    ...(persistence.flag("enabled") === false ? ["a persistent volume instead of ephemeral storage"] : []),
    ...(storageClass === "-" ? ["the default StorageClass instead of volumes without a class"] : []),
  ];
  const memory = fitMemory(readPoolResources(values, changes), heap, changes);
  const volumeBytes = persistence.bytes("size") ?? DEFAULT_VOLUME_BYTES;
  return { name, count, volumeBytes, class: storageClass === "-" ? undefined : storageClass, ...memory, changes };
}

function readPoolResources(values: FieldReader, changes: string[]): Resources | undefined {
  const { resources, isOpen } = readResources(values.at("resources"));
  const presetName = values.text("resourcesPreset") || undefined;
  if (presetName !== undefined && !RESOURCE_PRESETS.has(presetName))
    values.field("resourcesPreset").reportInvalid(`one of ${[...RESOURCE_PRESETS.keys()].join(", ")}`);
  for (const section of ["requests", "limits"]) values.at("resources").at(section).bytes("memory");
  if (isOpen) changes.push("memory has a limit, but the source has none");
  const chosen = resources ?? RESOURCE_PRESETS.get(presetName ?? "none");
  if (chosen === undefined)
    changes.push(
      presetName === undefined || presetName === "none"
        ? "the stack's default CPU and memory, because the values specify none"
        : `the stack's default CPU and memory, because the preset ${presetName} is too small`,
    );
  return chosen;
}

/** Raises the memory if the heap does not fit into it, because a stack refuses such sizes. */
function fitMemory(
  resources: Resources | undefined,
  heap: Heap | undefined,
  changes: string[],
): Pick<NodeSetSize, "resources" | "heap"> {
  const bytes = (quantity: string | undefined) => parseQuantityBytes(quantity ?? "") ?? 0;
  const heapBytes = parseHeapBytes(heap?.size ?? "") ?? 0;
  const withOverhead = Math.max(
    heapBytes + JVM_PEAK_OVERHEAD_BYTES,
    (heapBytes + jvmOverheadBytes(heapBytes)) / (1 - MIN_CACHE_FRACTION),
  );
  const fits = resources !== undefined && bytes(resources.limits.memory) >= withOverhead;
  const size = heap?.isChosen || fits ? heap?.size : undefined;
  if (heap !== undefined && size === undefined && resources !== undefined)
    changes.push("the heap follows the stack's default instead of the chart's (kafka.heap)");
  const needed = size === undefined ? MIN_MEMORY_BYTES : withOverhead;
  const enough = `${Math.ceil(needed / MIB)}Mi`;
  if (resources === undefined) {
    if (size === undefined) return { resources, heap: size };
    // Half of the memory is left for the page cache, as with the stack's defaults.
    const memory = `${Math.ceil(Math.max(needed, 2 * heapBytes) / MIB)}Mi`;
    changes.push(`${memory} of memory for the heap of ${size}`);
    return { resources: { requests: { memory }, limits: { memory } }, heap: size };
  }
  const { requests, limits } = resources;
  const isRequestLow =
    bytes(requests.memory) < (size === undefined ? MIN_MEMORY_BYTES : heapBytes + jvmOverheadBytes(heapBytes));
  const isLimitLow = bytes(limits.memory) < needed;
  if (isRequestLow) changes.push(`the memory request is ${enough} instead of ${requests.memory}, so that the JVM fits`);
  if (isLimitLow)
    changes.push(`the memory limit is ${enough} instead of ${limits.memory}, so that the JVM and the page cache fit`);
  return {
    heap: size,
    resources: {
      requests: { ...requests, ...(isRequestLow ? { memory: enough } : {}) },
      limits: { ...limits, ...(isLimitLow ? { memory: enough } : {}) },
    },
  };
}

function readHeap(chart: Chart, pool: Pool): Heap {
  const fields = [
    findVariable(pool, "KAFKA_HEAP_OPTS")?.field("value"),
    ...pool.sections.map((section) => section.field("heapOpts")),
  ]
    .filter((field) => field !== undefined)
    .filter(({ value }) => typeof value === "string" && value !== "");
  const [field] = fields;
  if (field === undefined)
    return { size: chart.isLegacy || (chart.major ?? 32) < 32 ? DEFAULT_HEAP : undefined, isChosen: false };
  field.markAsRead();
  if (!chart.isLegacy && field.path === "heapOpts" && !hasChartDefault(field))
    chart.changes.push(
      `${pool.name}: heapOpts applies, although the chart prefers its default of ${pool.values.path}.heapOpts`,
    );
  const flags = String(field.value).trim().split(/\s+/);
  // The values of system properties are not imported, so they may be placeholders.
  if (field.reportPlaceholder(flags.filter((flag) => !flag.startsWith("-D")).join(" ")))
    return { size: undefined, isChosen: false };
  const others = flags
    .filter((flag) => flag.startsWith("-") && !HEAP_FLAG.test(flag))
    .map((flag) => flag.split("=")[0]);
  if (others.length > 0) chart.notes.push(`the flags ${others.join(", ")} in ${field.path}: ${SKIP_REASONS.jvmFlags}`);
  const size = normalizeHeap(flags.findLast((flag) => flag.startsWith("-Xmx"))?.slice("-Xmx".length));
  if (size !== undefined && parseHeapBytes(size) === undefined) field.reportInvalid("a heap such as -Xmx2g");
  if (size === undefined && !hasChartDefault(field))
    chart.notes.push(`${field.path}: use kafka.heap, which is a fixed size`);
  if ((parseHeapBytes(size ?? "") ?? MIN_HEAP_BYTES) < MIN_HEAP_BYTES) {
    chart.changes.push(`${pool.name}: a larger heap than ${size}, which is too small for Kafka's log cleaner`);
    return { size: `${MIN_HEAP_BYTES / MIB}m`, isChosen: true };
  }
  return { size, isChosen: size !== undefined && !hasChartDefault(field) };
}
