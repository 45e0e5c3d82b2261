/** The arguments of the broker and controller components. */

import type * as pulumi from "@pulumi/pulumi";
import type { Labels } from "../shared/labels.ts";
import type { ContainerResources, SchedulingSettings } from "../shared/pod.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";
import type { KafkaClusterSpec } from "./cluster.ts";
import type { SidecarRuntime } from "./sidecarObjects.ts";
import type { ZoneReaderOptions } from "./zone.ts";

export interface KafkaBrokersArgs extends PodNamespaceArgs {
  readonly labels: Labels;
  readonly clusterId: pulumi.Input<string>;
  readonly cluster: KafkaClusterSpec & {
    readonly names: { readonly bootstrap: string; readonly aliases: readonly string[] };
  };
  /**
   * For a dynamic quorum, the node ids of the voters that the cluster was created with. Defaults to all configured
   * voters.
   */
  readonly firstVoters?: readonly number[] | undefined;
  readonly resources: ContainerResources;
  readonly scheduling: SchedulingSettings;
  readonly sidecar: SidecarRuntime;
  /** The container that reads the zone of the pod's Kubernetes node. It is used only if the stack lists no zones. */
  readonly zoneReader: ZoneReaderOptions;
  /** Protects the brokers from being deleted or replaced. */
  readonly deletionProtection: boolean;
}

export interface KafkaControllersArgs extends PodNamespaceArgs {
  readonly labels: Labels;
  readonly clusterId: pulumi.Input<string>;
  readonly cluster: KafkaClusterSpec;
  /**
   * For a dynamic quorum, the node ids of the voters that the cluster was created with. Defaults to all configured
   * voters.
   */
  readonly firstVoters?: readonly number[] | undefined;
  readonly resources: ContainerResources;
  readonly scheduling: SchedulingSettings;
  readonly sidecar: SidecarRuntime;
  /** Protects the controllers from being deleted or replaced. */
  readonly deletionProtection: boolean;
}
