/**
 * Waits for the pods that a scale-down removes. Without a cordon, such a broker can get the replicas of a topic that is
 * created after the last drain. Its sidecar then delays the stop, which leaves time to move those replicas away.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { ordinalOfPod, statefulSetOfPod } from "../../../../kafka/values/podNames.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { drainBrokers } from "../reassign/reassign.ts";
import type { RemainingBrokers } from "../reassign/remaining.ts";
import type { PodJson } from "./nodePod.ts";
import type { NodeSetRef, RestartContext } from "./target.ts";

/** The kubelet reports a pod as gone shortly after its grace period, unless its Kubernetes node is dead. */
const REMOVAL_MARGIN_MS = 30_000;
const POLL_INTERVAL_MS = 500;
/** A cluster that does not answer may need this deployment's restart, so an attempt must end soon after the pods do. */
const ATTEMPT_MS = 30_000;

/** Returns the pods that a scale-down removes and that may still be running. */
export async function listRemovedPods(api: ApiServerClient, sets: readonly NodeSetRef[]): Promise<string[]> {
  const answer = await api.send<{ items: PodJson[] }>("GET", { api: "api/v1", plural: "pods", metadataOnly: true });
  return responseBodyOrThrow(answer, "pods").items.flatMap(({ metadata: { name = "", deletionTimestamp } }) => {
    const set = sets.find((each) => each.name === statefulSetOfPod(name));
    const isOverdue = deletionTimestamp !== undefined && Date.now() > Date.parse(deletionTimestamp) + REMOVAL_MARGIN_MS;
    return set !== undefined && ordinalOfPod(name) >= set.replicas && !isOverdue ? [name] : [];
  });
}

/** Keeps the removed brokers empty until their pods are gone. The settle Job moves or reports whatever is left. */
export async function drainRemovedPods(
  { api, cluster, say }: Pick<RestartContext, "api" | "cluster" | "say">,
  sets: readonly NodeSetRef[],
  remaining: RemainingBrokers,
  deadline: number,
): Promise<void> {
  while (Date.now() < deadline) {
    try {
      if ((await listRemovedPods(api, sets)).length === 0) return;
      const retry = { deadline: Math.min(deadline, Date.now() + ATTEMPT_MS), say };
      // The topics are only seconds old, and throttled copies might not catch up before the brokers have to stop.
      const options = { retry, throttle: undefined, asTheyAre: true, skipsUnmovable: true };
      const moved = await drainBrokers(cluster, remaining, options);
      if (moved > 0) say(`Moved ${pluralize(moved, "new partition")} off the brokers that are stopping.`);
    } catch (error) {
      // A broker that stops during a handshake can cause any error, including an authentication error.
      if (error instanceof LeaseLostError) throw error;
      say(`Could not empty the brokers that are stopping: ${describeError(error)}`);
    }
    await sleep(POLL_INTERVAL_MS);
  }
}
