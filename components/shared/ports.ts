/** Declares the settings that determine which pods a stack has and which ports they open. */
import type { CoordinationSettingsView } from "../../kafka/coordination.ts";
import type { MetricsSettingsView } from "../../kafka/metrics.ts";
import type { QuorumSettingsView } from "../../kafka/quorum.ts";
import type { SecuritySettingsView } from "../../kafka/security/modes.ts";

export type ExternalAccessType = "loadBalancer" | "nodePort" | "gateway" | "route";

/** The `externalAccess` section of the settings. */
export interface ExternalAccessSettings {
  readonly enabled: boolean;
  readonly type: ExternalAccessType;
  /** The port of the external listener in each pod. Load balancers use it too by default. */
  readonly port: number;
  /** The port of the load balancers and of any proxy in front of them. If it is null, they use the listener's port, and Routes use 443. */
  readonly advertisedPort: number | null;
  /**
   * The port of a second listener on the same hosts, for the MirrorMaker of a standby cluster. By default there is
   * none.
   */
  readonly mirrorPort?: number | null;
  /** Whether the external client listener rejects connections. Defaults to false. */
  readonly closed?: boolean;
  /** The load balancer addresses, by broker ordinal. Brokers advertise them if they have no host names. */
  readonly addresses: { readonly brokers: readonly string[] };
  /**
   * The host name that a broker advertises, where `{id}` stands for its node id. It is null if external access is off
   * or uses addresses.
   */
  readonly hostTemplate: string | null;
  /** The node ports of the bootstrap Service and of broker 0. The other brokers use the ports that follow. */
  readonly nodePorts: { readonly bootstrap: number | null; readonly first: number | null };
}

/** The subset of {@link Settings} that determines the ports. */
export interface PortsSettingsView
  extends SecuritySettingsView,
    Pick<MetricsSettingsView, "monitoring">,
    Pick<QuorumSettingsView, "controllers"> {
  readonly coordination: CoordinationSettingsView & QuorumSettingsView["coordination"];
  readonly externalAccess: ExternalAccessSettings;
}
