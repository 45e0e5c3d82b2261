/** What a write load asks of the brokers' volumes: each copy of each record is written once. */
import { humanBytes } from "../../kafka/values/units.ts";

export interface VolumeLoad {
  /** Records a second, of the whole cluster. */
  readonly rate: number;
  readonly recordBytes: number;
  readonly replicationFactor: number;
  readonly brokers: number;
}

/** Bytes a second that each broker's volume has to take, if nothing is compressed. */
export const volumeNeed = ({ rate, recordBytes, replicationFactor, brokers }: VolumeLoad): number =>
  (rate * recordBytes * replicationFactor) / brokers;

/** `1,000,000 records/s × 1,024 B × 3 replicas over 3 volumes are 977 MiB/s each` */
export function volumeSum(load: VolumeLoad): string {
  const count = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: 1 });
  const { rate, recordBytes, replicationFactor, brokers } = load;
  return `${count(rate)} records/s × ${count(recordBytes)} B × ${replicationFactor} replicas over ${brokers} volumes are ${humanBytes(volumeNeed(load))}/s each`;
}
