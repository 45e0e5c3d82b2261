import { type CoordinationInput, phaseFacts } from "../../kafka/coordination.ts";
import { firstPods, type QuorumInput, voters } from "../../kafka/quorum.ts";
import { type EnsembleInput, members } from "../zookeeper/zookeeper.ts";

/** Pods that vote: on metadata, or in a ZooKeeper ensemble. Controllers that wait for a migration keep nothing yet. */
export function votingPods(
  input: QuorumInput &
    EnsembleInput & { readonly names: QuorumInput["names"]; readonly coordination: CoordinationInput },
): string[] {
  const { ensemble, controllers } = phaseFacts(input.coordination);
  const onQuorum = controllers === "kraft" || controllers === "kraft-dual-write";
  const brokers = input.controllers.joining === true ? firstPods(input, input.kafka.replicas, false) : [];
  return [...(ensemble ? members(input) : []), ...(onQuorum ? [...brokers, ...voters(input)] : [])].map(
    ({ pod }) => pod,
  );
}
