/** Describes the topics that a rolling restart interrupts, for plans and for the log of the restart. */
import { summarizeList } from "../values/messageText.ts";

export interface TopicsWithFewReplicas {
  /** The topics that have a partition with only one replica. */
  readonly single: readonly string[];
  /** The other topics whose `min.insync.replicas` demands all replicas of a partition. */
  readonly strict: readonly string[];
}

/** @param shown how many names each sentence lists */
export const describeRestartDowntime = ({ single, strict }: TopicsWithFewReplicas, shown = 10): string[] => [
  ...(single.length > 0
    ? [`Topics with replication factor 1 are unavailable while their broker restarts: ${summarizeList(single, shown)}.`]
    : []),
  ...(strict.length > 0
    ? [
        `Topics that need all replicas in sync reject writes with acks=all while a broker restarts: ${summarizeList(strict, shown)}.`,
      ]
    : []),
];
