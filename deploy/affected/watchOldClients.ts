/** Identifies the clients that Kafka 4 would disconnect, by switching the brokers' request log on for a short time. */

import type { V1Pod } from "@kubernetes/client-node";
import { formatElapsed } from "../../kafka/values/elapsedTime.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { listPodsByApp } from "../cluster/cluster.ts";
import { withBrokerClient } from "../cluster/direct/brokerClient.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { readPodAddresses } from "../cluster/podAddresses.ts";
import { resolveStackAccess } from "../cluster/stackAccess.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { createOwnerLookup } from "./owners.ts";
import { describeOldClients, parseOldRequests } from "./requestLog.ts";
import { logOldRequests } from "./requestLogger.ts";
import type { Affected } from "./result.ts";

/** The time for connecting and for resetting the level. */
const MARGIN_MS = 60_000;
const MAX_LOG_BYTES = 20 * 2 ** 20;

export interface WatchOldClientsOptions extends EngineOptions {
  readonly seconds: number;
  /** Ends the watch early. The result then covers the time until then. */
  readonly signal?: AbortSignal | undefined;
}

/** The stack file may already ask for Kafka 4, so only the pod can tell what runs. */
const imageTag = ({ spec }: V1Pod): string =>
  /:([^:/@]+)(?:@.*)?$/.exec(spec?.containers.find(({ name }) => name === "kafka")?.image ?? "")?.[1] ?? "";

export async function watchOldClients(stack: string, options: WatchOldClientsOptions): Promise<Affected> {
  const { access, settings } = resolveStackAccess(stack, options);
  const namespace = settings.namespace.name;
  const { core } = createKubernetesClient(access);
  const pods = await listPodsByApp(core, namespace, "kafka").catch(explainForbidden("list pods", namespace));
  const running = pods.filter(({ status }) => status?.phase === "Running");
  const readLog = ({ metadata }: V1Pod, sinceSeconds: number): Promise<string> => {
    const range = { sinceSeconds, limitBytes: MAX_LOG_BYTES, timestamps: true };
    return core
      .readNamespacedPodLog({ namespace, name: metadata?.name ?? "", container: "kafka", ...range })
      .catch(explainForbidden("get pods/log", namespace));
  };
  // An account that cannot read the logs must fail before it switches anything on.
  if (running[0]) await readLog(running[0], 1);

  const begin = Date.now();
  const ms = options.seconds * 1000;
  // The client does not get the signal, because it must stay connected to reset the level.
  const problems = await withBrokerClient(
    { access, settings },
    (client) => logOldRequests(client, ms, options.signal),
    {
      timeoutMs: ms + MARGIN_MS,
    },
  );
  const watchedMs = Math.min(ms, Date.now() - begin);
  const logs = await Promise.all(running.map((pod) => readLog(pod, Math.ceil((Date.now() - begin) / 1000) + 1)));
  if (logs.some((log) => Buffer.byteLength(log) >= MAX_LOG_BYTES))
    problems.push("Only the first 20 MiB of a broker's log were read.");
  if (running.length < pods.length) problems.push("Some brokers are not running.");
  if (running.some((pod) => /^(?:3\.9\.0\b|7\.9\.0\b)/.test(imageTag(pod))))
    problems.push("Kafka 3.9.0 cannot limit its request log to old requests. Upgrade to the newest 3.9 release first.");
  if (running.some((pod) => /^[48]\./.test(imageTag(pod))))
    problems.push("Brokers that already run Kafka 4 reject old requests, and do not log who sent them.");

  const podAt = await readPodAddresses(core, pods);
  const clients = describeOldClients(logs.flatMap(parseOldRequests), podAt, createOwnerLookup(settings));
  const title = "Kafka 4 disconnects very old clients";
  return {
    changes: [{ kind: "upgrade", subject: "4", title, clients, isComplete: problems.length === 0 }],
    notes: [
      ...problems,
      `Requests were watched for ${formatElapsed(watchedMs / 1000)}. A client that was idle cannot be seen.`,
    ],
    checkedAt: new Date(begin).toISOString(),
    seconds: Math.round((Date.now() - begin) / 100) / 10,
  };
}
