/** Detects network policies that the cluster accepts but does not enforce. */
import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { type PolicyProbeTarget, UNENFORCED_POLICIES_PREFIX } from "../policyProbe.ts";

/** Most network plugins drop a denied packet, so an enforced policy costs this much time. */
const TIMEOUT_MS = 3_000;
/** A plugin needs a moment to apply a new policy, so the probe must get through several times. */
const ATTEMPTS = 3;
const PAUSE_MS = 1_000;

/**
 * Returns a line for the Job's log, and never rejects. Only a successful response counts as getting through, because a
 * service mesh's proxy accepts the connection even if the target is unreachable.
 */
export async function probeNetworkPolicies(target: PolicyProbeTarget, pauseMs = PAUSE_MS): Promise<string> {
  const address = `${target.host}:${target.port}`;
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    if (attempt > 0) await sleep(pauseMs);
    const obstacle = await findObstacle(target);
    if (obstacle !== undefined) return `network policies: this pod did not reach ${address}, as intended (${obstacle})`;
  }
  return (
    `${UNENFORCED_POLICIES_PREFIX}the verification reached ${address}, although the policies should block it. Any pod may therefore ` +
    "reach ports without authentication, such as the REST API of Kafka Connect. Enable enforcement in the cluster's " +
    "network plugin, or remove any other policy that opens this port (docs/security/network-policies.md#enforcement)."
  );
}

/** Returns why the request failed, or undefined if it succeeded. */
function findObstacle(target: PolicyProbeTarget): Promise<string | undefined> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return new Promise((resolve) => {
    get({ ...target, agent: false, signal }, (response) => {
      response.destroy();
      resolve(response.statusCode === 200 ? undefined : `status ${response.statusCode}`);
    }).on("error", (error) => {
      resolve(signal.aborted ? `no answer within ${TIMEOUT_MS / 1000} s` : getErrorMessage(error));
    });
  });
}
