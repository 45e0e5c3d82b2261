/** Carries the cluster id in the arguments of a node set, where the current code uses a deferred value. */
import type * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { kafkaPodSpec } from "../../components/brokers/nodePod.ts";
import type { KafkaNodeSetArgs } from "../../components/brokers/nodeSetArgs.ts";
import { brokerNodeSetArgs, controllerNodeSetArgs } from "../../components/brokers/roles.ts";
import { deferredValuesToOutputs } from "./outputs.ts";
import { rollingKafkaStatefulSetSpec } from "./rollingUpdates.ts";

interface ClusterIdArgs {
  readonly clusterId: pulumi.Input<string>;
}

export interface NodeSetArgs extends KafkaNodeSetArgs, Partial<ClusterIdArgs> {}

interface NodeSetBuilder<Args> {
  (args: Args & ClusterIdArgs): KafkaNodeSetArgs & ClusterIdArgs;
  (args: Args): NodeSetArgs;
}

const keepingClusterId = <Args>(build: (args: Args) => KafkaNodeSetArgs) =>
  ((args: Args & Partial<ClusterIdArgs>) => ({
    ...build(args),
    ...(args.clusterId === undefined ? {} : { clusterId: args.clusterId }),
  })) as NodeSetBuilder<Args>;

export const legacyBrokerNodeSetArgs = keepingClusterId(brokerNodeSetArgs);
export const legacyControllerNodeSetArgs = keepingClusterId(controllerNodeSetArgs);

export const legacyKafkaPodSpec = (args: NodeSetArgs): k8s.types.input.core.v1.PodSpec =>
  deferredValuesToOutputs(kafkaPodSpec(args), args.clusterId);

export const legacyKafkaStatefulSetSpec = (args: NodeSetArgs): k8s.types.input.apps.v1.StatefulSetSpec =>
  deferredValuesToOutputs(rollingKafkaStatefulSetSpec(args), args.clusterId);
