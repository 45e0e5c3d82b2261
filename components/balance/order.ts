/** What the pods of this component are told. */

import type { Pacing } from "./guard/pacing.ts";

export interface BalanceOrder {
  /**
   * plan: only show what would move. move: move it. scheduled: move it where that is worth it, as nobody was asked. finish: begin
   * nothing, wait for the reassignments that run and remove their throttles.
   */
  readonly action: "plan" | "move" | "scheduled" | "finish";
  readonly replicas: number;
  /** Bytes that the stack declares for each data volume. */
  readonly volumeBytes: number;
  /** Percent that a broker may be over the average. */
  readonly within: number;
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** Share of a volume that no copy may take. */
  readonly keepFree: number;
  /** Names of Jobs, before their suffix, that also move replicas or restart brokers; null outside Kubernetes. */
  readonly jobs: Readonly<Record<"preflight" | "settle" | "renewals" | "balance", string>> | null;
  /** Names of the StatefulSets whose rolling restart a balance gives way to. */
  readonly nodeSets: readonly string[];
}

export interface GuardOrder {
  /** Percent of a volume; with less free, producers are throttled. Null: never. */
  readonly free: number | null;
  /** Names of the data volumes' claims by broker id, and the most that each may request. Null: none is expanded. */
  readonly expand: { readonly claims: readonly string[]; readonly maxBytes: number } | null;
  /** The data claims of the stack's brokers by broker id, and `kafka.storage.data` in bytes. A smaller claim is raised to that size. */
  readonly declared?: { readonly claims: readonly string[]; readonly bytes: number };
  /** Defaults to that of a stack with default settings. */
  readonly pacing?: Pacing;
  /** The port of the readiness probe. By default the guard opens no port. */
  readonly port?: number;
  /** As for a balance. The guard removes no replication throttle of another rate. */
  readonly throttle: number | null;
}
