/**
 * Keeps partitions off new brokers until external clients can reach them. The wait comes after the brokers have started,
 * because some controllers publish an address only for a Service that has a running pod.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { hasLoadBalancerAddress, type LoadBalancerService } from "../../../externalAccess/loadBalancerStatus.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";

export interface BrokerLoadBalancers {
  /** The names of the brokers' external Services, by broker id. */
  readonly services: readonly string[];
  /** The longest wait, in milliseconds. */
  readonly timeout: number;
}

/**
 * Waits until the load balancers of the new brokers have addresses. If no other broker's Service has an address either,
 * it returns at once, because that cluster does not report addresses and the wait could never end.
 *
 * @throws Error if an address is still missing after the timeout
 */
export async function waitForNewLoadBalancers(
  api: ApiServerClient,
  { services, timeout }: BrokerLoadBalancers,
  newBrokers: readonly number[],
  { deadline, say }: RetryOptions,
): Promise<void> {
  const findPending = async (names: readonly string[]): Promise<string[]> => {
    const pending: string[] = [];
    for (const name of names) {
      const response = await api.send<LoadBalancerService>("GET", { api: "api/v1", plural: "services", name });
      if (!hasLoadBalancerAddress(bodyOrUndefined(response, `Service ${name}`) ?? {})) pending.push(name);
    }
    return pending;
  };
  const added = services.filter((_, id) => newBrokers.includes(id));
  const others = services.filter((name) => !added.includes(name));
  const retry = { deadline: Math.min(deadline, Date.now() + timeout), say };
  let pending: string[] = [];
  await retryUntilDeadline("load balancers", retry, async () => {
    pending = await findPending(added);
    if (pending.length === 0) return;
    if ((await findPending(others)).length < others.length)
      throw new TransientError(`${pending.join(", ")} without an address`);
    say("not waiting for load balancers, because this cluster reports no address for any other broker either");
  }).catch((error: unknown) => {
    if (!(error instanceof TransientError) || pending.length === 0) throw error;
    // This error has no cause, because the agent would print the cause instead of the remedy.
    throw new Error(
      `found no load balancer address for Service ${pending.join(", ")}, so no partitions were moved to the new brokers. ` +
        `See the events with \`kubectl -n ${api.namespace} describe service ${pending.join(" ")}\`, fix the cause and ` +
        "deploy again. To move partitions without an address, set externalAccess.addressTimeout=null",
    );
  });
}
