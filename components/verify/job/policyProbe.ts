/** Detects network policies that the cluster accepts but does not enforce. */
import { findNetworkObstacle } from "../../shared/runtime/closedPort.ts";
import { type PolicyProbeTarget, UNENFORCED_POLICIES_PREFIX } from "../policyProbe.ts";

/** Returns a line for the Job's log, and never rejects. */
export async function probeNetworkPolicies(target: PolicyProbeTarget, pauseMs?: number): Promise<string> {
  const address = `${target.host}:${target.port}`;
  const obstacle = await findNetworkObstacle(target, pauseMs);
  if (obstacle !== undefined) return `network policies: this pod did not reach ${address}, as intended (${obstacle})`;
  const example = target.anonymousListeners
    ? `the listener ${target.anonymousListeners.join(" and the listener ")}`
    : "the REST API of Kafka Connect";
  return (
    `${UNENFORCED_POLICIES_PREFIX}the verification reached ${address}, although the policies should block it. Any pod may therefore ` +
    `reach ports without authentication, such as ${example}. Enable enforcement in the cluster's ` +
    "network plugin, or remove any other policy that opens this port (docs/security/network-policies.md#enforcement)."
  );
}
