/**
 * How much of a broker's volume must stay free. Everything that fills or sizes a volume derives its limit from `diskGuard.free` here,
 * so that no Job fills a volume to the point at which the disk guard throttles producers.
 */

/** The disk guard stops throttling when this many times its threshold is free again. */
export const DISK_GUARD_RELEASE_FACTOR = 1.5;

/** The lowest threshold of the disk guard in bytes, for a file system of `total` bytes. */
export const minDiskGuardThreshold = (total: number): number => Math.min(128 * 2 ** 20, total / 4);

/**
 * The percentage of a volume that a reassignment or a replacement must leave free.
 * @param guardFree `diskGuard.free` in percent, or null if the guard throttles nobody
 */
export function reservedDiskPercent(guardFree: number | null): number {
  return Math.max(10, DISK_GUARD_RELEASE_FACTOR * (guardFree ?? 0));
}

/**
 * The percentage of free space below which the disk guard expands a volume. It is above {@link reservedDiskPercent} for
 * every allowed `diskGuard.free` (at most 50), so a volume grows before producers are throttled. The cap keeps an empty
 * volume from growing.
 * @param guardFree `diskGuard.free` in percent, or null if the guard throttles nobody
 */
export function expandBelowFreePercent(guardFree: number | null): number {
  return Math.min(80, Math.max(25, 2 * (guardFree ?? 0)));
}
