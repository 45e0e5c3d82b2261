/** Selects the node sets that the renewal CronJob restarts, for the CronJob itself and for the plan. */
import { buildAllNodeSetArgs, kafkaNodeSets } from "../allNodeSets.ts";
import type { Settings } from "../settings.ts";
import { zookeeperSetArgs } from "../zookeeper/ensembleSet.ts";
import { setsRestartedOnRenewal } from "./job/renewals/restarts.ts";
import type { KafkaRenewalsArgs } from "./renewalsObjects.ts";

/**
 * Returns ZooKeeper first, then the controllers, then the brokers. As in any rolling restart, servers then restart
 * before the nodes that connect to them.
 */
export function renewalRestartSets(stack: Settings, firstVoters?: readonly number[]): KafkaRenewalsArgs["sets"] {
  const { ensemble } = buildAllNodeSetArgs(stack, firstVoters);
  return setsRestartedOnRenewal(stack, [
    ...(ensemble ? [zookeeperSetArgs(ensemble)] : []),
    ...kafkaNodeSets(stack, firstVoters).toReversed(),
  ]);
}
