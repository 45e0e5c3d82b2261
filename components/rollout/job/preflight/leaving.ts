/** Finds and cordons the brokers that a deployment removes. */

import { type LiveBroker, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import {
  CORDON_METADATA_VERSION,
  cordonBrokers,
  findCordonedBrokers,
  markLeavingBrokers,
  supportsCordons,
  uncordonBrokers,
  waitForControllerCordons,
} from "../reassign/cordon.ts";
import {
  describeLeavingBrokers,
  formatBrokerIds,
  type RemainingBrokers,
  remainingBrokerIds,
} from "../reassign/remaining.ts";
import { hostnameResolves } from "./domain.ts";
import type { PreflightOptions } from "./options.ts";

/** A broker sends a heartbeat as soon as it has applied a cordon, and otherwise every two seconds. */
const CORDON_WAIT_MS = 20_000;

/** Returns the host name of a pod that the deployment removes, or undefined if no such pod exists. */
export async function findLeavingHost({ leaving }: PreflightOptions): Promise<string | undefined> {
  for (const host of [leaving ?? []].flat()) if (await hostnameResolves(host)) return host;
  return undefined;
}

/** Describes the brokers that the previous deployment had and this deployment removes, if there are any. */
export function describeScaleDown({ replicas, former, leavingIds }: PreflightOptions): string | undefined {
  if (leavingIds !== undefined) return formatBrokerIds(leavingIds);
  return former === null ? undefined : `brokers ${replicas} to ${former - 1}`;
}

/** Returns whether a broker that the deployment does not keep has a replica, or is about to get one. */
export async function hasReplicasToDrain(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  retry: RetryOptions,
): Promise<boolean> {
  const remainingIds = remainingBrokerIds(remaining);
  const { partitions } = await retryUntilDeadline("the partitions", retry, () => readClusterState(cluster));
  return partitions.some(({ replicas }) => replicas.some((id) => !remainingIds.includes(id)));
}

async function readLiveBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
): Promise<{ staying: LiveBroker[]; leaving: LiveBroker[] }> {
  const remainingIds = remainingBrokerIds(remaining);
  const { brokers } = await readClusterState(cluster);
  return {
    staying: brokers.filter(({ id }) => remainingIds.includes(id)),
    leaving: brokers.filter(({ id }) => !remainingIds.includes(id)),
  };
}

/**
 * Cordons the brokers that are being removed, if they support it. Any replica that still lands on them is found and
 * moved after the change.
 */
export async function cordonLeavingBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  out: Reporter,
): Promise<void> {
  try {
    const { staying, leaving } = await readLiveBrokers(cluster, remaining);
    // An interrupted scale-down may have cordoned brokers that now remain.
    await uncordonBrokers(cluster, staying, { say: out.line });
    if (leaving.length === 0) return;
    const leavingIds = leaving.map(({ id }) => id);
    if (!(await supportsCordons(cluster))) {
      await markLeavingBrokers(cluster, leaving);
      out.line(
        `Kafka cannot cordon ${formatBrokerIds(leavingIds)}, because the cluster's metadata version is below ${CORDON_METADATA_VERSION}. ` +
          "If new topics get replicas there, the deployment moves them before the pods stop.",
      );
      return;
    }
    const closed = await cordonBrokers(cluster, leaving);
    const cordoned = [...leavingIds, ...(await findCordonedBrokers(cluster, staying))];
    await waitForControllerCordons(cluster, cordoned, { deadline: Date.now() + CORDON_WAIT_MS, say: out.progress });
    if (closed > 0) out.progress(`cordoned ${pluralize(closed, "broker")}, so that no new replicas are placed there`);
  } catch (error) {
    out.progress(
      `could not cordon ${describeLeavingBrokers(remaining)}, so they may still get new replicas: ${describeError(error)}`,
    );
  }
}

/** Removes the cordons again, because the brokers cannot be removed after all. */
export async function uncordonLeavingBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  out: Reporter,
): Promise<void> {
  try {
    await uncordonBrokers(cluster, (await readLiveBrokers(cluster, remaining)).leaving, { say: out.progress });
  } catch (error) {
    out.progress(
      `could not uncordon ${describeLeavingBrokers(remaining)}, so they may still reject new replicas: ${describeError(error)}`,
    );
  }
}
