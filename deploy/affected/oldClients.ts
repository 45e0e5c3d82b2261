/**
 * Finds the clients that Kafka 4 would disconnect. It only reads: the brokers' counters show whether there are any, and
 * the brokers' logs show who they are if request logging has been on. A preview never switches that logging on, because
 * it may run unattended and be killed, and a busy old client would then fill the logs until the broker restarts.
 */

import type { V1Pod } from "@kubernetes/client-node";
import { formatAge } from "../../kafka/values/elapsedTime.ts";
import { createKubernetesClient, type KubernetesClient } from "../../stacks/apiServer/client.ts";
import { describeApiError } from "../../stacks/apiServer/retry.ts";
import { listPodsByApp } from "../cluster/cluster.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { readPodAddresses } from "../cluster/podAddresses.ts";
import type { RiskyChange } from "./changes.ts";
import {
  asSentence,
  brokerTimeoutMs,
  type FoundClients,
  formatCount,
  type LookupContext,
  type LookupResult,
} from "./lookup.ts";
import { fetchBrokerMetrics, parseOldRequestCounts, type RequestCount } from "./requestCounters.ts";
import { describeOldClients, type OldRequest, parseOldRequests } from "./requestLog.ts";
import type { AffectedClient } from "./result.ts";

/** A logged request takes about 1 KB. */
const LOG_LINES = 2_000;
/** An older line says little about the clients of today. */
const LOG_SECONDS = 86_400;

/** What one broker knows about old clients. */
export interface BrokerEvidence {
  readonly pod: string;
  readonly uptimeMs: number;
  /** The counters, or the reason why they could not be read. Undefined if the stack has no monitoring. */
  readonly counts: readonly RequestCount[] | string | undefined;
  readonly logged: readonly OldRequest[];
}

export async function lookUpOldClients(changes: readonly RiskyChange[], context: LookupContext): Promise<LookupResult> {
  const { stack, timeoutMs, ownerOf } = context;
  const namespace = stack.settings.namespace.name;
  const kubernetes = createKubernetesClient(stack.access, { timeoutMs: brokerTimeoutMs(timeoutMs), retryMs: 0 });
  const pods = await listPodsByApp(kubernetes.core, namespace, "kafka").catch(explainForbidden("list pods", namespace));
  if (pods.length === 0) throw new Error(`Namespace ${namespace} has no broker pods.`);
  const brokers = await Promise.all(pods.map((pod) => readEvidence(kubernetes, pod, context)));
  const logged = brokers.flatMap((broker) => broker.logged);
  const named =
    logged.length > 0 ? describeOldClients(logged, await readPodAddresses(kubernetes.core, pods), ownerOf) : [];
  const { notes, ...clients } = summarizeOldClients(brokers, named, context);
  return { found: new Map(changes.map((change) => [change, clients])), notes };
}

async function readEvidence(
  { core, kubeconfig }: KubernetesClient,
  { metadata, status }: V1Pod,
  { stack, running, timeoutMs }: LookupContext,
): Promise<BrokerEvidence> {
  const [namespace, pod] = [stack.settings.namespace.name, metadata?.name ?? ""];
  const startedAt = status?.containerStatuses?.find(({ name }) => name === "kafka")?.state?.running?.startedAt;
  const timeout = AbortSignal.timeout(brokerTimeoutMs(timeoutMs));
  const recent = { tailLines: LOG_LINES, sinceSeconds: LOG_SECONDS, timestamps: true };
  const [counts, log] = await Promise.all([
    running.monitoring.enabled
      ? fetchBrokerMetrics(kubeconfig, namespace, pod, timeout)
          .then(parseOldRequestCounts)
          .catch((error: unknown) => (timeout.aborted ? "it did not answer in time" : describeApiError(error)))
      : undefined,
    // The log only adds names to what the counters show.
    core.readNamespacedPodLog({ namespace, name: pod, container: "kafka", ...recent }).catch(() => ""),
  ]);
  const uptimeMs = startedAt ? Date.now() - new Date(startedAt).getTime() : 0;
  return { pod, uptimeMs, counts, logged: parseOldRequests(log) };
}

/** @param named the clients in the brokers' logs */
export function summarizeOldClients(
  brokers: readonly BrokerEvidence[],
  named: readonly AffectedClient[],
  { ownerOf, command }: Pick<LookupContext, "ownerOf" | "command">,
): FoundClients & Pick<LookupResult, "notes"> {
  const counted = brokers.filter(({ counts }) => typeof counts === "object");
  const counts = brokers.flatMap((broker) => (typeof broker.counts === "object" ? broker.counts : []));
  const explained = new Set(brokers.flatMap(({ logged }) => logged.map(({ request }) => request)));
  const unexplained = [...Map.groupBy(counts, ([request]) => request)]
    .filter(([request]) => !explained.has(request))
    .map(([request, all]) =>
      formatCount(
        all.reduce((sum, [, count]) => sum + count, 0),
        `${request} request`,
      ),
    );
  const unidentified: AffectedClient[] =
    unexplained.length === 0
      ? []
      : [{ kind: "client", name: "unknown", effect: `sent ${unexplained.sort().join(", ")}`, ...ownerOf({}) }];
  const isComplete = counted.length === brokers.length;
  const uptime = formatAge(Math.min(...counted.map(({ uptimeMs }) => uptimeMs)));
  const notes = [
    ...(counted.length > 0
      ? [`The brokers' request counters cover the last ${uptime}. A client that connects less often cannot be seen.`]
      : []),
    ...(named.length > 0 ? ["The names come from an earlier watch. Other clients may send the same requests."] : []),
    ...(brokers.some((broker) => broker.counts === undefined)
      ? ["Old requests were not counted, because monitoring.enabled is false."]
      : []),
    ...[...Map.groupBy(brokers, (broker) => broker.counts)].flatMap(([reason, failed]) =>
      typeof reason === "string"
        ? [asSentence(`The counters of ${failed.map(({ pod }) => pod).join(", ")} are missing: ${reason}`)]
        : [],
    ),
    ...(counts.length > 0 || !isComplete
      ? [`To identify the old clients that are active now, run: ${command("connections", "--old-clients")}`]
      : []),
  ];
  return { clients: [...named, ...unidentified], isComplete, notes };
}
