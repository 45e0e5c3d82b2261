/**
 * Finds load balancers without an address. Pulumi does not wait for them, because its wait fails the deployment on a
 * cluster that never reports addresses.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { CoreV1Api, CoreV1Event, V1Service } from "@kubernetes/client-node";
import { type ExternalListener, listExternalListeners } from "../../../components/externalAccess/externalListeners.ts";
import { listenerServiceName } from "../../../components/externalAccess/listener.ts";
import {
  hasLoadBalancerAddress,
  loadBalancerTimeoutMs,
} from "../../../components/externalAccess/loadBalancerStatus.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import { listBrokerPods } from "../../../kafka/brokers/ids.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";

export type ServiceReader = Pick<CoreV1Api, "listNamespacedService" | "listNamespacedEvent">;
export type LoadBalancerSettings = Pick<Settings, "externalAccess" | "listeners" | "namespace" | "names" | "kafka">;

export interface PendingLoadBalancer {
  readonly service: string;
  /** When the Service was created, or last changed by a deployment. */
  readonly changedAtMs: number;
  /** Whether there has been a warning event since that change. An earlier warning may have been fixed by it. */
  readonly isRejected: boolean;
  /** Whether an annotation tells cloud-provider-aws to leave the Service to the AWS Load Balancer Controller. */
  readonly needsAwsController: boolean;
  /** The reason and message of the newest warning event. */
  readonly warning: string | undefined;
  /** The reason and message of the newest event of any type. */
  readonly lastEvent: string | undefined;
}

export interface LoadBalancerStatus {
  readonly namespace: string;
  readonly listener: ExternalListener;
  /** The number of the listener's Services that have the type LoadBalancer. */
  readonly total: number;
  readonly pending: readonly PendingLoadBalancer[];
  /**
   * Whether any of the Services has an address, an event or a finalizer. If none has, the cluster has no controller for
   * these load balancers, or a controller that leaves no trace, so a missing address proves nothing.
   */
  readonly hasController: boolean;
}

const POLL_MS = 2_000;
/** A controller adds its finalizer or first event within seconds. */
const CONTROLLER_RESPONSE_MS = 30_000;
/** These components also record events on Services, even on a cluster that has no controller for load balancers. */
const UNRELATED_REPORTERS = /^(?:endpoint-slice-controller|(?:ip|port)allocator-repair-controller|kyverno)/;
const AWS_TYPE_ANNOTATION = "service.beta.kubernetes.io/aws-load-balancer-type";

/** Stands for the path of the listener's settings in a remedy. */
const LISTENER_PATH = "$listener";

/** Remedies for the messages of cloud-provider-aws and the AWS Load Balancer Controller, and for exhausted quotas. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    /LoadBalancerIP cannot be specified/,
    `Remove ${LISTENER_PATH}.addresses, and request Elastic IPs in ${LISTENER_PATH}.brokerAnnotations.`,
  ],
  [
    /EIP allocations can only be set for internet facing/,
    "Set the annotation service.beta.kubernetes.io/aws-load-balancer-scheme to internet-facing, or remove the Elastic IPs.",
  ],
  [/EIP alloc/i, "List one Elastic IP for each subnet of the load balancer."],
  [
    /suitable subnets|unable to resolve at least one subnet|auto-discover subnets/i,
    "Tag the subnets for load balancers, or list them in the annotation service.beta.kubernetes.io/aws-load-balancer-subnets.",
  ],
  [/quota|TooManyLoadBalancers|LimitReached/i, "Raise the account's quota, or use one gateway for all brokers."],
];
const DEFAULT_REMEDY = `Check ${LISTENER_PATH}.annotations and ${LISTENER_PATH}.addresses against that message.`;

/** Returns the listeners that have load balancers whose status is not ignored. */
export const listLoadBalancerListeners = (settings: LoadBalancerSettings): ExternalListener[] =>
  listExternalListeners(settings).filter((listener) => loadBalancerTimeoutMs(listener) !== undefined);

/** Returns undefined if the account may not list Services. Each listener has its own status, because its controller may differ. */
export async function readLoadBalancerStatus(
  core: ServiceReader,
  { namespace: { name: namespace }, names, kafka }: LoadBalancerSettings,
  listener: ExternalListener,
): Promise<LoadBalancerStatus | undefined> {
  const list = await core.listNamespacedService({ namespace }).catch(ignoreStatus(403));
  if (!list) return undefined;
  const pods = listBrokerPods({ names, kafka }).map(({ pod }) => pod);
  const own = new Set([names.bootstrap, ...pods].map((name) => listenerServiceName(listener, name)));
  const services = list.items.filter(
    ({ metadata, spec }) => spec?.type === "LoadBalancer" && own.has(metadata?.name ?? ""),
  );
  const withoutAddress = services.filter((service) => !hasLoadBalancerAddress(service));
  const events = withoutAddress.length > 0 ? await listServiceEvents(core, namespace) : [];
  const pending = withoutAddress.map((service) => toPendingLoadBalancer(service, events));
  const hasController =
    pending.length < services.length ||
    pending.some(({ lastEvent }) => lastEvent !== undefined) ||
    services.some(({ metadata }) => (metadata?.finalizers ?? []).length > 0);
  return { namespace, listener, total: services.length, pending, hasController };
}

async function readAllStatuses(core: ServiceReader, settings: LoadBalancerSettings): Promise<LoadBalancerStatus[]> {
  const reads = listLoadBalancerListeners(settings).map((listener) => readLoadBalancerStatus(core, settings, listener));
  return (await Promise.all(reads)).filter((status) => status !== undefined);
}

const eventTimeMs = ({ series, lastTimestamp, eventTime, metadata }: CoreV1Event): number =>
  new Date(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp ?? 0).getTime();

/** Returns the events that may concern load balancers in chronological order, or none if the account may not list them. */
async function listServiceEvents(core: ServiceReader, namespace: string): Promise<CoreV1Event[]> {
  const request = core.listNamespacedEvent({ namespace, fieldSelector: "involvedObject.kind=Service" });
  return ((await request.catch(ignoreStatus(403)))?.items ?? [])
    .filter(
      ({ source, reportingComponent }) => !UNRELATED_REPORTERS.test(source?.component ?? reportingComponent ?? ""),
    )
    .toSorted((a, b) => eventTimeMs(a) - eventTimeMs(b));
}

function toPendingLoadBalancer({ metadata }: V1Service, events: readonly CoreV1Event[]): PendingLoadBalancer {
  // Events outlive their object, so the name alone could match those of a deleted Service.
  const own = events.filter(({ involvedObject }) => involvedObject.uid === metadata?.uid);
  const describe = (event: CoreV1Event | undefined): string | undefined =>
    event && `${event.reason}: ${(event.message ?? "").replaceAll(/\s+/g, " ").trim().replace(/\.$/, "")}`;
  // The time of a field manager covers its annotations too. Controllers write only finalizers and the status.
  const writes = (metadata?.managedFields ?? []).filter(({ fieldsV1 }) => "f:spec" in (fieldsV1 ?? {}));
  const times = [metadata?.creationTimestamp, ...writes.map(({ time }) => time)];
  const changedAtMs = Math.max(...times.map((time) => time?.getTime() ?? 0));
  const warning = own.findLast(({ type }) => type === "Warning");
  return {
    service: metadata?.name ?? "",
    changedAtMs,
    isRejected: warning !== undefined && eventTimeMs(warning) >= changedAtMs,
    needsAwsController: ["external", "nlb-ip"].includes(metadata?.annotations?.[AWS_TYPE_ANNOTATION] ?? ""),
    warning: describe(warning),
    lastEvent: describe(own.at(-1)),
  };
}

function missingControllerRemedy(listener: ExternalListener): string {
  const { name, loadBalancerClass } = listener;
  if (loadBalancerClass !== undefined)
    return `Install the controller for the class ${loadBalancerClass}, or correct ${listenerSettingPath(listener, "loadBalancerClass")}.`;
  return `Install a controller for load balancers${name === undefined ? ", or choose another externalAccess.type" : ""}.`;
}

/** Returns one line with a remedy for each distinct cause. */
export function describePendingLoadBalancers({
  namespace,
  listener,
  pending,
  hasController,
}: LoadBalancerStatus): string[] {
  const path = listenerSettingPath(listener);
  const explain = ({ warning, lastEvent, needsAwsController }: PendingLoadBalancer): string => {
    if (warning !== undefined) {
      const remedy = REMEDIES.find(([pattern]) => pattern.test(warning))?.[1] ?? DEFAULT_REMEDY;
      return `${warning}. ${remedy.replaceAll(LISTENER_PATH, path)}`;
    }
    if (!hasController)
      return (
        `no controller has answered. ${missingControllerRemedy(listener)} ` +
        `If your load balancers work without reporting an address, set ${path}.addressTimeout=null.`
      );
    const events = lastEvent === undefined ? "no event was found" : `the last event is ${lastEvent}`;
    // cloud-provider-aws adds its event and its finalizer even to a Service that it then ignores.
    const remedy = needsAwsController
      ? "check that the AWS Load Balancer Controller is installed, and read its log"
      : "read the log of the cluster's controller for load balancers";
    return `${events}. If this lasts, ${remedy}.`;
  };
  return [...Map.groupBy(pending, explain)].map(([cause, entries]) => {
    const services = entries.map(({ service }) => service).join(", ");
    return `No load balancer address for Service ${services} in namespace ${namespace}: ${cause}`;
  });
}

/** Describes only the load balancers whose controller has reported a problem, because the others may just be new. */
export async function describeRejectedLoadBalancers(
  core: ServiceReader,
  settings: LoadBalancerSettings,
): Promise<string[]> {
  return (await readAllStatuses(core, settings)).flatMap((status) =>
    describePendingLoadBalancers({ ...status, pending: status.pending.filter(({ isRejected }) => isRejected) }),
  );
}

/**
 * Waits for the addresses of new load balancers, and describes those that have none. The time counts from the last
 * change of a Service, so a load balancer that never gets an address delays no deployment that leaves it alone.
 */
export async function waitForLoadBalancers(
  core: ServiceReader,
  settings: LoadBalancerSettings,
  say: (text: string) => void,
  pollMs = POLL_MS,
): Promise<string[]> {
  const start = Date.now();
  const listAwaited = ({ listener, pending, hasController }: LoadBalancerStatus): PendingLoadBalancer[] => {
    const timeout = loadBalancerTimeoutMs(listener) ?? 0;
    const limit = hasController ? timeout : Math.min(timeout, CONTROLLER_RESPONSE_MS);
    // The time of a change may lie in the future if this machine's clock is behind.
    return pending.filter(
      ({ isRejected, changedAtMs }) => !isRejected && Date.now() < Math.min(changedAtMs, start) + limit,
    );
  };
  for (let round = 0; ; round += 1) {
    const statuses = await readAllStatuses(core, settings);
    const awaited = statuses.flatMap(listAwaited);
    if (awaited.length === 0) return statuses.flatMap(describePendingLoadBalancers);
    if (round === 0) say(`Waiting for the load balancers of ${awaited.map(({ service }) => service).join(", ")}.`);
    await sleep(pollMs);
  }
}
