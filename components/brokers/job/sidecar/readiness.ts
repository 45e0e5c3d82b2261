/** Checks the node's readiness periodically and caches the result, so that probes are cheap at any frequency. */
import { setTimeout as sleep } from "node:timers/promises";
import type { SidecarClusterReader } from "./clusterView.ts";
import type { SafeShutdownGate } from "./gate.ts";
import { checkBrokerIsolation } from "./isolation.ts";
import { brokerUnreadyReasons, controllerUnreadyReasons, outOfSyncReplicas } from "./rules.ts";

export interface NodeReadiness {
  /** The reasons why the node is not ready. Empty if it is ready. */
  readonly reasons: readonly string[];
}

/** An unready node is checked more often, because a rolling restart is waiting for it. */
const CHECK_INTERVAL_MS = { ready: 5_000, unready: 250 };
/**
 * The pause for each millisecond of CPU time, so that the checks do not keep a broker with very many partitions busy.
 */
const PAUSE_PER_CPU_MS = { ready: 200, unready: 10 };

/**
 * Runs a check and returns the reasons why the node is not ready.
 * @param wasReady whether the node was ready at the previous check
 */
export async function findUnreadyReasons(clusterView: SidecarClusterReader, wasReady = false): Promise<string[]> {
  const { id, broker, controller, dynamic } = clusterView.node;
  const metadata = broker && (await clusterView.metadata());
  const reasons: string[] = [];
  if (metadata) {
    const behind = outOfSyncReplicas(id, metadata.held);
    const added = behind.length === 0 ? new Set<string>() : await clusterView.added(metadata);
    reasons.push(...brokerUnreadyReasons(id, metadata, added, wasReady));
  }
  const view = controller && (await clusterView.quorum());
  // Controllers cannot work without a leader, but a combined node that was ready keeps serving as a broker.
  if (controller && (view || !metadata || !wasReady)) {
    reasons.push(...controllerUnreadyReasons(id, view, dynamic !== undefined));
  }
  // If the quorum leader knows a combined node, that node is not cut off.
  if (metadata && !view && reasons.length === 0)
    reasons.push(...(await checkBrokerIsolation(clusterView, metadata, wasReady)));
  return reasons;
}

/** Starts the periodic checks. The timer does not keep the process alive. */
export function watchReadiness(
  clusterView: SidecarClusterReader,
  gate: SafeShutdownGate,
  log: (line: string) => void,
): NodeReadiness {
  const readiness = { reasons: ["not checked yet"] };
  const poll = async () => {
    let lastLogged = "";
    for (;;) {
      const before = process.cpuUsage();
      try {
        readiness.reasons = await findUnreadyReasons(clusterView, readiness.reasons.length === 0);
      } catch (error) {
        readiness.reasons = [error instanceof Error ? error.message : String(error)];
      }
      // Ignore a timeout, because it shows neither that the server has stopped nor that it is running again.
      if (gate.stopping)
        await clusterView.serving().then(
          (up) => {
            gate.observe(up);
          },
          () => undefined,
        );
      const status = readiness.reasons.length === 0 ? "ready" : `not ready: ${readiness.reasons.join("; ")}`;
      if (status !== lastLogged) log(status);
      lastLogged = status;
      const kind = readiness.reasons.length === 0 && !gate.stopping ? "ready" : "unready";
      const { user, system } = process.cpuUsage(before);
      await sleep(Math.max(CHECK_INTERVAL_MS[kind], ((user + system) / 1000) * PAUSE_PER_CPU_MS[kind]), undefined, {
        ref: false,
      });
    }
  };
  void poll();
  return readiness;
}
