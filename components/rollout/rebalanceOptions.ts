/** Derives the limits for every Job that moves replicas. */

import { reservedDiskPercent } from "../../kafka/diskHeadroom.ts";
import type { Settings } from "../settings.ts";
import type { RebalanceSettings } from "../shared/jobs/rebalance.ts";

/**
 * A move must not fill a volume so far that the disk guard throttles producers.
 */
export const rebalanceOptions = ({ kafka }: Settings): RebalanceSettings => ({
  ...kafka.rebalance,
  keepFree: reservedDiskPercent(kafka.diskGuard?.free ?? null) / 100,
});
