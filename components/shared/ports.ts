/** The settings that decide which pods a stack has and which ports they open. */
import type { CoordinationInput } from "../../kafka/coordination.ts";
import type { MetricsInput } from "../../kafka/metrics.ts";
import type { QuorumInput } from "../../kafka/quorum.ts";
import type { SecurityInput } from "../../kafka/security/modes.ts";

export type ExternalType = "loadBalancer" | "nodePort" | "gateway";

/** Settings of the access; {@link Settings}.externalAccess fits. */
export interface ExternalAccess {
  readonly enabled: boolean;
  readonly type: ExternalType;
  /** Port of the listener in each pod, and of load balancers. */
  readonly port: number;
  /** Port of load balancers, and of what stands before them; null for that of the listener. */
  readonly advertisedPort: number | null;
  /** Port of a second listener on the same hosts, for the MirrorMaker of a standby cluster. Default none. */
  readonly mirrorPort?: number | null;
  /** Whether the listener for clients refuses connections. Default false. */
  readonly closed?: boolean;
  /** Addresses of load balancers by ordinal, which brokers advertise where they have no names. */
  readonly addresses: { readonly brokers: readonly string[] };
  /** Host that a broker advertises; `{id}` stands for its node id. Null where access is off, or goes by addresses. */
  readonly hostTemplate: string | null;
  /** Ports of the nodes: of the bootstrap Service, and of broker 0, from which the others count. */
  readonly nodePorts: { readonly bootstrap: number | null; readonly first: number | null };
}

/** {@link Settings} fits. */
export interface PortsInput extends SecurityInput, Pick<MetricsInput, "monitoring">, Pick<QuorumInput, "controllers"> {
  readonly coordination: CoordinationInput & QuorumInput["coordination"];
  readonly externalAccess: ExternalAccess;
}
