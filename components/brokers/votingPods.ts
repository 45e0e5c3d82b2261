import { type CoordinationSettingsView, migrationPhaseLayout } from "../../kafka/coordination.ts";
import { listQuorumVoters, listVoterCandidates, type QuorumSettingsView } from "../../kafka/quorum.ts";
import { type ZooKeeperInput, zookeeperMembers } from "../zookeeper/zookeeper.ts";

/**
 * Returns the pods that vote in the metadata quorum or the ZooKeeper ensemble. Controllers that are waiting for a
 * migration are excluded, because they store nothing yet.
 */
export function voterPodNames(
  input: QuorumSettingsView &
    ZooKeeperInput & { readonly names: QuorumSettingsView["names"]; readonly coordination: CoordinationSettingsView },
): string[] {
  const { ensemble, controllers } = migrationPhaseLayout(input.coordination);
  const onQuorum = controllers === "kraft" || controllers === "kraft-dual-write";
  const brokers = input.controllers.joining === true ? listVoterCandidates(input, input.kafka.replicas, false) : [];
  return [
    ...(ensemble ? zookeeperMembers(input) : []),
    ...(onQuorum ? [...brokers, ...listQuorumVoters(input)] : []),
  ].map(({ pod }) => pod);
}
