/**
 * Computes the throughput that a write load requires from the brokers' volumes. Each replica of each record is written
 * once.
 */
import { formatBytes } from "../../kafka/values/units.ts";

export interface VolumeWriteLoad {
  /** The records per second for the whole cluster. */
  readonly rate: number;
  readonly recordBytes: number;
  readonly replicationFactor: number;
  readonly brokers: number;
}

/** Returns the bytes per second that each broker's volume must sustain, assuming no compression. */
export const requiredVolumeThroughput = ({ rate, recordBytes, replicationFactor, brokers }: VolumeWriteLoad): number =>
  (rate * recordBytes * replicationFactor) / brokers;

/** Returns a text such as `1,000,000 records/s × 1,024 B × 3 replicas over 3 volumes are 977 MiB/s each`. */
export function describeVolumeLoad(load: VolumeWriteLoad): string {
  const formatNumber = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: 1 });
  const { rate, recordBytes, replicationFactor, brokers } = load;
  return `${formatNumber(rate)} records/s × ${formatNumber(recordBytes)} B × ${replicationFactor} replicas over ${brokers} volumes = ${formatBytes(requiredVolumeThroughput(load))}/s per volume`;
}
