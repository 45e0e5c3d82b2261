/** Finds the brokers whose pods are not Ready, for the Jobs that must not wait for them. */
import type { ApiServerClient } from "../../../shared/runtime/apiServer.ts";
import { type NodePod, readPodStatus } from "./nodePod.ts";
import { readPod } from "./pods.ts";

export interface UnreadyBroker extends NodePod {
  readonly id: number;
}

/**
 * @param ids the ids of the brokers
 * @param addresses the `host:port` of each broker, in the same order. Each host name begins with the name of the pod.
 */
export async function findUnreadyBrokers(
  api: ApiServerClient,
  ids: readonly number[],
  addresses: readonly string[],
): Promise<UnreadyBroker[]> {
  const brokers = ids.map(async (id, index) => {
    const [name = ""] = (addresses[index] ?? "").split(".");
    return { id, name, ...readPodStatus(await readPod(api, name)) };
  });
  return (await Promise.all(brokers)).filter(({ isReady }) => !isReady);
}
