/** Tests whether this pod gets through to a port that the network policies close to it. */
import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";

/** An HTTP endpoint that always answers. */
export interface ClosedEndpoint {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Most network plugins drop a denied packet, so an enforced policy costs this much time. */
const TIMEOUT_MS = 3_000;
/** A plugin needs a moment to apply a new policy, so the probe must get through several times. */
const ATTEMPTS = 3;
const PAUSE_MS = 1_000;

/**
 * Returns why a request failed, or undefined if all of them got through. Only a successful response counts as getting
 * through, because a service mesh's proxy accepts the connection even if the target is unreachable.
 */
export async function findNetworkObstacle(target: ClosedEndpoint, pauseMs = PAUSE_MS): Promise<string | undefined> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    if (attempt > 0) await sleep(pauseMs);
    const obstacle = await request(target);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

/** Returns why a listener without authentication would be open to every pod, or undefined if the policies are enforced. */
export async function findUnprotectedListener(closed: ClosedEndpoint): Promise<string | undefined> {
  if ((await findNetworkObstacle(closed)) !== undefined) return undefined;
  return `this Job reached ${closed.host}:${closed.port}, although the network policies should block it, so any pod could use the listener without authentication; enable enforcement in the cluster's network plugin (docs/security/network-policies.md#enforcement)`;
}

function request({ host, port, path }: ClosedEndpoint): Promise<string | undefined> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return new Promise((resolve) => {
    get({ host, port, path, agent: false, signal }, (response) => {
      response.destroy();
      resolve(response.statusCode === 200 ? undefined : `status ${response.statusCode}`);
    }).on("error", (error) => {
      resolve(signal.aborted ? `no answer within ${TIMEOUT_MS / 1000} s` : getErrorMessage(error));
    });
  });
}
