/** The inputs of the `balance` and `guard` agent commands. */

import type { DeclaredVolume } from "./brokerVolumes.ts";
import type { ThrottlePacing } from "./guard/pacing.ts";

/** What a user confirms with a plan. */
export interface BalanceScope {
  /** A digest of the brokers, the replica assignments and the settings that the plan was made for. */
  readonly layout: string;
  /** The bytes that the plan copies. */
  readonly bytes: number;
}

export interface BalanceInput {
  /**
   * `plan` only shows the moves, and `move` executes them. `scheduled` runs unattended, so it executes them only if
   * that is worthwhile. `finish` starts nothing, waits for the running reassignments and removes their throttles.
   */
  readonly action: "plan" | "move" | "scheduled" | "finish";
  /** The plan that `move` must keep to. Without it, any plan is accepted. */
  readonly confirmed?: BalanceScope | undefined;
  /** The number of brokers in all pools. */
  readonly replicas: number;
  /** The declared size of the default pool's data volumes, in bytes. */
  readonly volumeBytes: number;
  /** The brokers of all pools with their volumes. Only stacks with pools have this list. */
  readonly volumes?: readonly DeclaredVolume[];
  /** How far above the average a broker may be, in percent. */
  readonly within: number;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** The fraction of each volume that copies must leave free. */
  readonly keepFree: number;
  /** This field has no effect. Programs that were written for earlier releases still set it. */
  readonly jobs?: Readonly<Record<"preflight" | "settle" | "renewals" | "balance", string>> | null;
  /** Like `jobs`, this field has no effect. */
  readonly nodeSets?: readonly string[];
}

/** The data claims of one pool of brokers. */
export interface GuardedPool {
  /** Where the stack file configures the pool, such as `kafka` or `kafka.pools.a`. */
  readonly path: string;
  readonly firstId: number;
  readonly replicas: number;
  /** The names of the claims by ordinal. Those beyond `replicas` belong to brokers that a deployment may add. */
  readonly claims: readonly string[];
  /** The pool's `storage.data` in bytes. A smaller claim is raised to that size. */
  readonly bytes: number;
  /** The maximum size of each claim. Null disables expansion. */
  readonly maxBytes: number | null;
}

export interface DiskGuardInput {
  /** Producers are throttled when less than this percentage of a volume is free. Null disables throttling. */
  readonly free: number | null;
  /**
   * The names of the data claims, indexed by broker id, and the maximum size of each claim. Null disables expansion.
   */
  readonly expand: { readonly claims: readonly string[]; readonly maxBytes: number } | null;
  /** The data claims of the stack's brokers by broker id, and `kafka.storage.data` in bytes. A smaller claim is raised to that size. */
  readonly declared?: { readonly claims: readonly string[]; readonly bytes: number };
  /** The pools in the order of their ids. Only stacks with pools have this list, which replaces `expand` and `declared`. */
  readonly pools?: readonly GuardedPool[];
  /** Defaults to the pacing of a stack with default settings. */
  readonly pacing?: ThrottlePacing;
  /** The port of the readiness probe. By default the guard opens no port. */
  readonly port?: number;
  /** The stack's replication throttle. The guard never removes a throttle that has a different rate. */
  readonly throttle: number | null;
}
