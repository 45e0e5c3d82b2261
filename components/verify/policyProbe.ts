/** What the verification Job and the CLI share about the probe that detects unenforced network policies. */
import { listAnonymousListeners } from "../../kafka/additionalListeners.ts";
import { closedSidecarEndpoint, requiresEnforcedPolicies } from "../networkPolicies/enforcement.ts";
import type { Settings } from "../settings.ts";
import type { ClosedEndpoint } from "../shared/runtime/closedPort.ts";

/** An endpoint on a port that the network policies close to the Job. */
export interface PolicyProbeTarget extends ClosedEndpoint {
  /** The listeners without authentication, which only the policies protect. By default there are none. */
  readonly anonymousListeners?: readonly string[];
  /** Whether the Job fails if it gets through. By default it only warns. */
  readonly mustBeClosed?: boolean;
}

/** The start of the line in the Job's log that the CLI turns into a warning. */
export const UNENFORCED_POLICIES_PREFIX = "Network policies are not enforced: ";

export const isUnenforcedPoliciesWarning = (line: string): boolean => line.startsWith(UNENFORCED_POLICIES_PREFIX);

/** Returns the sidecar of the first broker, which the verify Job may not reach, or undefined without policies. */
export function policyProbeTarget(settings: Settings): PolicyProbeTarget | undefined {
  const endpoint = closedSidecarEndpoint(settings);
  const anonymousListeners = listAnonymousListeners(settings.listeners).map(({ name }) => name);
  if (endpoint === undefined || anonymousListeners.length === 0) return endpoint;
  return { ...endpoint, anonymousListeners, mustBeClosed: requiresEnforcedPolicies(settings) };
}
