/** What `npm run deploy -- groups` asks of the agent, and what it gets back. */

/** Where a group is to go on reading. `time` is in milliseconds since the epoch. */
export type Position = "earliest" | "latest" | { readonly time: number } | { readonly offset: number };

export interface TopicChoice {
  readonly topic: string;
  /** Default all. */
  readonly partitions?: readonly number[] | undefined;
}

/** `from` is null where the group has committed no offset. A tuple, as a whole reset has to fit into one argument. */
export type Move = readonly [partition: number, from: number | null, to: number];

export type GroupsOrder =
  | { readonly action: "list" }
  | {
      readonly action: "plan";
      readonly group: string;
      /** Empty for all in which the group has committed offsets. */
      readonly topics: readonly TopicChoice[];
      readonly to: Position;
    }
  | { readonly action: "reset"; readonly group: string; readonly moves: Readonly<Record<string, readonly Move[]>> };

export interface GroupLag {
  readonly group: string;
  /** In Kafka's words, such as `Stable` or `Empty`. */
  readonly state: string;
  readonly members: number;
  /** Null where a partition of the topic has no leader. */
  readonly topics: readonly { readonly topic: string; readonly lag: number | null }[];
}

/** Counts are differences of offsets: compaction and transaction markers make the records fewer. */
export interface PartitionReset {
  readonly topic: string;
  readonly partition: number;
  readonly from: number | null;
  readonly to: number;
  readonly readTwice: number;
  readonly skipped: number;
  /** What is left to read afterwards. */
  readonly lag: number;
}

export type GroupsReport =
  | { readonly outcome: "listed"; readonly groups: readonly GroupLag[] }
  | { readonly outcome: "planned"; readonly partitions: readonly PartitionReset[] }
  | { readonly outcome: "reset" }
  /** Nothing was changed. */
  | { readonly outcome: "refused"; readonly reason: string };
