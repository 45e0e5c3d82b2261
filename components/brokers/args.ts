/** What brokers and controllers are made of. */

import type * as pulumi from "@pulumi/pulumi";
import type { Labels } from "../shared/labels.ts";
import type { ContainerResources, Scheduling } from "../shared/pod.ts";
import type { PodNamespace } from "../shared/podAccount.ts";
import type { ClusterShape } from "./cluster.ts";
import type { SidecarRuntime } from "./sidecarObjects.ts";
import type { ZoneReader } from "./zone.ts";

export interface KafkaBrokersArgs extends PodNamespace {
  readonly labels: Labels;
  readonly clusterId: pulumi.Input<string>;
  readonly cluster: ClusterShape & {
    readonly names: { readonly bootstrap: string; readonly aliases: readonly string[] };
  };
  /** Where the set of voters can change: node ids of those that the cluster began with; default all that there are to be. */
  readonly firstVoters?: readonly number[] | undefined;
  readonly resources: ContainerResources;
  readonly scheduling: Scheduling;
  readonly sidecar: SidecarRuntime;
  /** Reads the zone of a pod's node; used where zones come from there. */
  readonly zoneReader: ZoneReader;
  /** Refuse to delete or replace the brokers. */
  readonly deletionProtection: boolean;
}

export interface KafkaControllersArgs extends PodNamespace {
  readonly labels: Labels;
  readonly clusterId: pulumi.Input<string>;
  readonly cluster: ClusterShape;
  /** Where the set of voters can change: node ids of those that the cluster began with; default all that there are to be. */
  readonly firstVoters?: readonly number[] | undefined;
  readonly resources: ContainerResources;
  readonly scheduling: Scheduling;
  readonly sidecar: SidecarRuntime;
  /** Refuse to delete or replace the controllers. */
  readonly deletionProtection: boolean;
}
