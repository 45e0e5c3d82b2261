/**
 * The id of a KRaft cluster: drawn once, kept in the state, and never drawn again. Formatted volumes carry it, so a new
 * one would lock every broker out of its own data.
 */
import type { PlatformObject } from "../shared/objects.ts";

/** Name of the component in a stack. */
export const CLUSTER = "cluster";

/** Name of the resource in it that draws the id. */
export const drawnId = (name: string): string => `${name}-id`;

export interface KafkaClusterIdArgs {
  /** Refuse to delete or redraw the id. */
  readonly deletionProtection: boolean;
}

// A redrawn id would not match the formatted volumes.
export const clusterIdObjects = ({ deletionProtection }: KafkaClusterIdArgs): PlatformObject[] => [
  { kind: "RandomId", id: "id", options: { protect: deletionProtection } },
];
