/** The input from which roles.ts derives the arguments of a StatefulSet. components/allNodeSets.ts builds it. */

import type { Labels } from "../shared/labels.ts";
import type { ContainerResources, SchedulingSettings } from "../shared/pod.ts";
import type { KafkaClusterSpec } from "./cluster.ts";
import type { SidecarRuntime } from "./sidecarObjects.ts";
import type { ZoneReaderOptions } from "./zone.ts";

export interface NodeSetInput {
  /** The stack's settings. */
  readonly cluster: KafkaClusterSpec;
  readonly labels: Labels;
  /**
   * For a dynamic quorum, the node ids of the voters that the cluster was created with. Defaults to all configured
   * voters.
   */
  readonly firstVoters?: readonly number[] | undefined;
  readonly resources: ContainerResources;
  readonly scheduling: SchedulingSettings;
  readonly sidecar: SidecarRuntime;
}

export interface BrokerNodeSetInput extends NodeSetInput {
  readonly cluster: KafkaClusterSpec & {
    readonly names: { readonly bootstrap: string; readonly aliases: readonly string[] };
  };
  /** The container that reads the zone of the pod's Kubernetes node. It is used only if the stack lists no zones. */
  readonly zoneReader: ZoneReaderOptions;
}
