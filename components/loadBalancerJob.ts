/** Builds the Job that waits for the load balancers of new brokers, before those brokers start and Kafka can use them. */
import { hasPools, listBrokerPods } from "../kafka/brokers/ids.ts";
import type { NodeContext } from "./context.ts";
import { listExternalListeners } from "./externalAccess/externalListeners.ts";
import { listenerServiceName } from "./externalAccess/listener.ts";
import { loadBalancerTimeoutMs } from "./externalAccess/loadBalancerStatus.ts";
import { waitForLoadBalancersCommand } from "./rollout/job/index.ts";
import type { BrokerLoadBalancers } from "./rollout/job/settle/loadBalancers.ts";
import { LOAD_BALANCERS_JOB_ID, ROLLOUT_ACCOUNT } from "./rollout/names.ts";
import type { KafkaSettleArgs } from "./rollout/settleObjects.ts";
import type { Settings } from "./settings.ts";
import { apiOnlyAgentRuntime } from "./shared/jobs/apiAccount.ts";
import { agentJobObject } from "./shared/jobs/contentJob.ts";
import { JOB_OVERHEAD_MS } from "./shared/jobs/rebalance.ts";
import { filterByKind, objectIds, type PlatformObject } from "./shared/objects.ts";
import { listenerSettingPath } from "./shared/settings/listenerPath.ts";

function listAwaitedListeners(
  settings: Settings,
): { readonly loadBalancers: BrokerLoadBalancers; readonly isLocal: boolean }[] {
  const brokers = listBrokerPods(settings);
  const brokerIds = hasPools(settings) ? brokers.map(({ id }) => id) : undefined;
  return listExternalListeners(settings).flatMap((listener) => {
    const timeout = loadBalancerTimeoutMs(listener);
    if (timeout === undefined) return [];
    const services = brokers.map(({ pod }) => listenerServiceName(listener, pod));
    const setting = listener.name !== undefined && { setting: listenerSettingPath(listener, "addressTimeout") };
    return [
      { loadBalancers: { services, brokerIds, timeout, ...setting }, isLocal: listener.trafficPolicy === "Local" },
    ];
  });
}

/** `externalAccess` has a separate key without `setting`, because any change to the input would run the settle Job again. */
export function brokerLoadBalancers(
  settings: Settings,
): Pick<KafkaSettleArgs, "loadBalancers" | "additionalLoadBalancers"> {
  const all = listAwaitedListeners(settings).map(({ loadBalancers }) => loadBalancers);
  const additional = all.filter(({ setting }) => setting !== undefined);
  return {
    loadBalancers: all.find(({ setting }) => setting === undefined),
    additionalLoadBalancers: additional.length > 0 ? additional : undefined,
  };
}

/** If the deployment adds brokers behind load balancers, puts the Job between the brokers' Services and their StatefulSets. */
export function withLoadBalancerJob(context: NodeContext, objects: readonly PlatformObject[]): PlatformObject[] {
  if ("isTemplateOnly" in context) return [...objects];
  const { stack, rollout, labels, adminAgent, brokers } = context;
  const ids = listBrokerPods(stack).map(({ id }) => id);
  const newBrokers = rollout.joiningBrokers ?? ids.filter((id) => id >= (rollout.joinedFrom ?? Infinity));
  const listeners = listAwaitedListeners(stack).map(({ loadBalancers, isLocal }) => ({
    ...loadBalancers,
    mayNeedPod: isLocal,
  }));
  if (newBrokers.length === 0 || listeners.length === 0) return [...objects];
  const timeout = Math.max(...listeners.map((listener) => listener.timeout));
  const job = agentJobObject({
    id: LOAD_BALANCERS_JOB_ID,
    labels: labels("kafka-agent"),
    name: "kafka-load-balancers",
    agent: apiOnlyAgentRuntime(adminAgent, ROLLOUT_ACCOUNT),
    run: {
      ...waitForLoadBalancersCommand.withInput({ listeners, newBrokers }, timeout),
      brokers,
      inputs: {},
      apiToken: true,
    },
    subject: rollout.number,
    deadline: timeout + JOB_OVERHEAD_MS,
    after: objectIds(filterByKind(objects, "Service")),
  });
  const firstSet = objects.findIndex(({ kind }) => kind === "StatefulSet");
  return objects
    .map((object) => (object.kind === "StatefulSet" ? { ...object, after: [...(object.after ?? []), job.id] } : object))
    .toSpliced(firstSet, 0, job);
}
