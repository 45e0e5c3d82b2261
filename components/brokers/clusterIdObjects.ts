/**
 * The id of a KRaft cluster, which is generated once and kept in the Pulumi state. It must never change, because
 * formatted volumes record it and a new id would lock every broker out of its data.
 */
import type { PlatformObject } from "../shared/objects.ts";

/** The name of the cluster id component within a stack. */
export const CLUSTER_ID_COMPONENT = "cluster";

/** Returns the name of the resource that generates the id, given the name of its component. */
export const clusterIdResourceName = (name: string): string => `${name}-id`;

export interface KafkaClusterIdArgs {
  /** Protects the id from being deleted or regenerated. */
  readonly deletionProtection: boolean;
}

// A regenerated id would not match the formatted volumes.
export const clusterIdObjects = ({ deletionProtection }: KafkaClusterIdArgs): PlatformObject[] => [
  { kind: "RandomId", id: "id", options: { protect: deletionProtection } },
];
