/** The arguments of the released classes KafkaBrokers and KafkaControllers. */

import type * as pulumi from "@pulumi/pulumi";
import type { BrokerNodeSetInput, NodeSetInput } from "../../components/brokers/nodeSetInput.ts";
import type { PodNamespaceArgs } from "../../components/shared/podAccount.ts";

interface NodeClassArgs extends PodNamespaceArgs {
  readonly clusterId: pulumi.Input<string>;
  /** Protects the Kafka nodes from being deleted or replaced. */
  readonly deletionProtection: boolean;
}

export interface KafkaBrokersArgs extends BrokerNodeSetInput, NodeClassArgs {}

export interface KafkaControllersArgs extends NodeSetInput, NodeClassArgs {}

/** The arguments that are known before a deployment starts, from which the objects are built. */
export type NodeArgsWithoutDeployedValues<Args> = Omit<Args, "namespace" | "clusterId">;
