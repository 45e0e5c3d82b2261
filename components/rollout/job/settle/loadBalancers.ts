/**
 * Keeps partitions off new brokers until external clients can reach them. The wait comes after the brokers have started,
 * because some controllers publish an address only for a Service that has a running pod.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { hasLoadBalancerAddress, type LoadBalancerService } from "../../../externalAccess/loadBalancerStatus.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";

export interface BrokerLoadBalancers {
  /** The names of the brokers' external Services. */
  readonly services: readonly string[];
  /** The id of each Service's broker. Defaults to the Service's position in the list. */
  readonly brokerIds?: readonly number[] | undefined;
  /** The longest wait, in milliseconds. */
  readonly timeout: number;
  /** The path of the setting that turns the wait off. Defaults to `externalAccess.addressTimeout`. */
  readonly setting?: string;
}

/**
 * Waits until the load balancers of the new brokers have addresses, for each listener. All timeouts count from the
 * start, because the load balancers are provisioned at the same time.
 *
 * @throws Error if an address is still missing after its listener's timeout
 */
export async function waitForNewLoadBalancers(
  api: ApiServerClient,
  listeners: readonly BrokerLoadBalancers[],
  newBrokers: readonly number[],
  { deadline, say }: RetryOptions,
): Promise<void> {
  const start = Date.now();
  for (const listener of listeners)
    await waitForListener(api, listener, newBrokers, { deadline: Math.min(deadline, start + listener.timeout), say });
}

/**
 * Returns at once if no other broker's Service of this listener has an address either, because then its controller does
 * not report addresses and the wait could never end.
 */
async function waitForListener(
  api: ApiServerClient,
  { services, brokerIds, setting = "externalAccess.addressTimeout" }: BrokerLoadBalancers,
  newBrokers: readonly number[],
  retry: RetryOptions,
): Promise<void> {
  const findPending = async (names: readonly string[]): Promise<string[]> => {
    const pending: string[] = [];
    for (const name of names) {
      const response = await api.send<LoadBalancerService>("GET", { api: "api/v1", plural: "services", name });
      if (!hasLoadBalancerAddress(bodyOrUndefined(response, `Service ${name}`) ?? {})) pending.push(name);
    }
    return pending;
  };
  const added = services.filter((_, index) => newBrokers.includes(brokerIds?.[index] ?? index));
  const others = services.filter((name) => !added.includes(name));
  let pending: string[] = [];
  await retryUntilDeadline("load balancers", retry, async () => {
    pending = await findPending(added);
    if (pending.length === 0) return;
    if ((await findPending(others)).length < others.length)
      throw new TransientError(`${pending.join(", ")} without an address`);
    retry.say("not waiting for load balancers, because this cluster reports no address for any other broker either");
  }).catch((error: unknown) => {
    if (!(error instanceof TransientError) || pending.length === 0) throw error;
    // This error has no cause, because the agent would print the cause instead of the remedy.
    throw new Error(
      `found no load balancer address for Service ${pending.join(", ")}, so no partitions were moved to the new brokers. ` +
        `See the events with \`kubectl -n ${api.namespace} describe service ${pending.join(" ")}\`, fix the cause and ` +
        `deploy again. To move partitions without an address, set ${setting}=null`,
    );
  });
}
