/** Builds the preflight and settle Jobs with their released parameters, so that they never use the platform's shared account. */
import type { CheckedWorkload } from "../../components/rollout/imageProbes.ts";
import { type KafkaPreflightArgs, preflightObjects } from "../../components/rollout/preflightObjects.ts";
import { type KafkaSettleArgs, postRolloutJobObjects } from "../../components/rollout/settleObjects.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";

/** Accepts both a value of an interface type and a literal with more fields. */
type WithOtherFields<T> = T | (T & Readonly<Record<string, unknown>>);
type PodTemplate = CheckedWorkload["template"];
type Container = WithOtherFields<PodTemplate["spec"]["containers"][number]>;

interface PodSpec extends Omit<PodTemplate["spec"], "containers" | "initContainers"> {
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
}

/** Only the images of the template are checked. The other fields are accepted and ignored. */
interface LegacyNodeSetTemplate extends Omit<CheckedWorkload, "template"> {
  readonly name?: string;
  readonly role?: "zookeeper" | "controllers" | "brokers";
  readonly replicas?: number;
  readonly pool?: { readonly name: string; readonly firstId: number } | undefined;
  readonly votes?: boolean;
  readonly template: Omit<PodTemplate, "spec"> & { readonly spec: WithOtherFields<PodSpec> };
}

export interface LegacyPreflightArgs extends Omit<KafkaPreflightArgs, "sets"> {
  /** The StatefulSets of the Kafka and ZooKeeper nodes, in update order. If this is set, the preflight checks their images. */
  readonly sets?: readonly LegacyNodeSetTemplate[] | undefined;
}

export const legacyPreflightObjects = (args: Omit<LegacyPreflightArgs, "namespace" | "clusterId">): PlatformObject[] =>
  preflightObjects({ ...args, sets: args.sets?.map((set) => ({ ...set })) });

export const legacySettleObjects = (args: Omit<KafkaSettleArgs, "namespace">): PlatformObject[] =>
  postRolloutJobObjects(args);
