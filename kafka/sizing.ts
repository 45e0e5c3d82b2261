/**
 * Estimates the memory and disk that brokers need. The formulas come from Kafka's operations guide (page cache) and
 * from the JVM's memory accounting on small and large brokers.
 */

const KI = 2 ** 10;
const MI = 2 ** 20;
const GI = 2 ** 30;

/** A larger heap only makes garbage collection slower, because a broker reads from the page cache. */
const MAX_HEAP_BYTES = 6 * GI;
/** Our own minimum. A smaller value, such as 0g or 8k, is a typo. */
export const MIN_HEAP_BYTES = 64 * MI;
/** The operations guide recommends enough page cache to buffer 30 seconds of writes. */
const CACHE_SECONDS = 30;

/**
 * Returns the heap size for a memory limit in bytes, as text such as `512m` or `6g`. It is half the limit, but between
 * 64 MiB and 6 GiB.
 */
export function defaultHeapSize(memoryLimit: number): string {
  const mebibytes = Math.floor(Math.max(MIN_HEAP_BYTES, Math.min(memoryLimit / 2, MAX_HEAP_BYTES)) / MI);
  return mebibytes % KI === 0 ? `${mebibytes / KI}g` : `${mebibytes}m`;
}

/**
 * Returns a container's memory limit. It defaults to the request, because page cache beyond the request could be
 * reclaimed.
 */
export function effectiveMemoryLimit(resources: {
  readonly requests: { readonly memory: string };
  readonly limits: { readonly memory?: string | undefined };
}): string {
  return resources.limits.memory ?? resources.requests.memory;
}

/**
 * Estimates a JVM's non-heap memory (metaspace, threads, direct buffers and code). It grows with the heap, up to 1 GiB.
 */
export function jvmOverheadBytes(heap: number): number {
  return Math.min(GI, 128 * MI + heap / 4);
}

/**
 * The most non-heap memory that was observed for a broker with a small heap. The JIT compiler occasionally needs 300
 * MiB for a few seconds to compile one of Kafka's methods (JDK 17; see docs/sizing.md). The page
 * cache can shrink to make room for that, but the heap cannot.
 */
export const JVM_PEAK_OVERHEAD_BYTES = 480 * MI;

export interface WriteLoad {
  /** The average number of records per second that producers write to the whole cluster. */
  readonly messagesPerSecond: number;
  /** The average size of a record in bytes. */
  readonly recordBytes: number;
}

/** Returns the bytes per second that each broker writes, including replication. */
export function brokerWriteBytesPerSecond(load: WriteLoad, replicationFactor: number, brokers: number): number {
  return (load.messagesPerSecond * load.recordBytes * replicationFactor) / brokers;
}

export interface BrokerMemoryBudget {
  readonly limit: number;
  readonly heap: number;
  readonly overhead: number;
  /**
   * The memory left for the page cache, which counts against the same cgroup. It is negative if heap and overhead
   * exceed the limit.
   */
  readonly cache: number;
  /** The page cache needed for 30 seconds of writes, or 0 if no load is configured. */
  readonly cacheNeeded: number;
  /** The smallest limit that fits the heap, the overhead and the needed cache. */
  readonly needed: number;
  readonly fits: boolean;
}

/**
 * Breaks down a broker's memory, in bytes.
 * @param rate the result of {@link brokerWriteBytesPerSecond}; defaults to 0
 */
export function brokerMemoryBudget(limit: number, heap: number, rate = 0): BrokerMemoryBudget {
  const overhead = jvmOverheadBytes(heap);
  const cacheNeeded = rate * CACHE_SECONDS;
  const needed = heap + overhead + cacheNeeded;
  return { limit, heap, overhead, cache: limit - heap - overhead, cacheNeeded, needed, fits: needed <= limit };
}

export interface DiskSizingInput {
  readonly load: WriteLoad;
  /** The retention in milliseconds, or -1 for unlimited. */
  readonly retention: number;
  readonly replicationFactor: number;
  readonly brokers: number;
  /**
   * The total size limit of all partitions before replication, in bytes. It is `undefined` if any partition has no
   * limit.
   */
  readonly sizeBound?: number | undefined;
}

/**
 * Returns the bytes that each broker stores under the given load, until the time or size limit is reached. The result
 * may be infinite.
 */
export function requiredDiskBytes({ load, retention, replicationFactor, brokers, sizeBound }: DiskSizingInput): number {
  const rate = brokerWriteBytesPerSecond(load, replicationFactor, brokers);
  const byTime = retention < 0 ? Number.POSITIVE_INFINITY : rate * (retention / 1000);
  const bySize = sizeBound === undefined ? Number.POSITIVE_INFINITY : (sizeBound * replicationFactor) / brokers;
  return rate === 0 ? 0 : Math.min(byTime, bySize);
}

/** The key and Kafka's default size in bytes for the log cleaner's buffer, which is allocated on the broker's heap. */
export const LOG_CLEANER_BUFFER = { key: "log.cleaner.dedupe.buffer.size", bytes: 128 * 2 ** 20 } as const;
