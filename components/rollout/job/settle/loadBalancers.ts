/**
 * Keeps partitions off new brokers until external clients can reach them. A Job waits before the brokers start, because
 * Kafka puts new topics on every running broker. The settle Job waits again before it moves partitions, because with
 * `trafficPolicy: Local` some controllers publish an address only for a Service that has a running pod.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { hasLoadBalancerAddress, type LoadBalancerService } from "../../../externalAccess/loadBalancerStatus.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";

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

export interface LoadBalancersBeforeStart {
  readonly listeners: readonly (BrokerLoadBalancers & { readonly mayNeedPod: boolean })[];
  readonly newBrokers: readonly number[];
}

/** Most providers report an address within this time. A longer wait would be wasted on a controller that needs the pod. */
const LONGEST_WAIT_WITHOUT_POD_MS = 120_000;

/** @throws Error if an address that needs no pod is still missing after its listener's timeout */
export async function waitBeforeBrokersStart(
  api: ApiServerClient,
  { listeners, newBrokers }: LoadBalancersBeforeStart,
  { say }: Pick<RetryOptions, "say">,
): Promise<AgentExitCode> {
  const start = Date.now();
  for (const listener of listeners) {
    const { timeout, mayNeedPod } = listener;
    const deadline = start + (mayNeedPod ? Math.min(timeout, LONGEST_WAIT_WITHOUT_POD_MS) : timeout);
    const pending = await waitForListener(api, listener, newBrokers, { deadline, say });
    if (pending.length === 0) continue;
    if (!mayNeedPod) throw missingAddressError(api, listener, pending, "the new brokers were not started");
    say(`starting the brokers, because ${pending.join(", ")} may get an address only once a pod runs`);
  }
  return AGENT_EXIT_CODES.ok;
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
  for (const listener of listeners) {
    const retry = { deadline: Math.min(deadline, start + listener.timeout), say };
    const pending = await waitForListener(api, listener, newBrokers, retry);
    if (pending.length > 0)
      throw missingAddressError(api, listener, pending, "no partitions were moved to the new brokers");
  }
}

const missingAddressError = (
  { namespace }: ApiServerClient,
  { setting = "externalAccess.addressTimeout" }: BrokerLoadBalancers,
  pending: readonly string[],
  consequence: string,
): Error =>
  new Error(
    `found no load balancer address for Service ${pending.join(", ")}, so ${consequence}. ` +
      `See the events with \`kubectl -n ${namespace} describe service ${pending.join(" ")}\`, fix the cause and ` +
      `deploy again. To continue without an address, set ${setting}=null`,
  );

/**
 * Returns at once if no other broker's Service of this listener has an address either, because then its controller does
 * not report addresses and the wait could never end.
 * @returns the Services that still have no address at the deadline
 */
async function waitForListener(
  api: ApiServerClient,
  { services, brokerIds }: BrokerLoadBalancers,
  newBrokers: readonly number[],
  retry: RetryOptions,
): Promise<string[]> {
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
    pending = [];
  }).catch((error: unknown) => {
    if (!(error instanceof TransientError) || pending.length === 0) throw error;
  });
  return pending;
}
