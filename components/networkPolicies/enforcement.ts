/** What Jobs need to find out whether the Kubernetes cluster enforces the network policies. */
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { SIDECAR_CONTRACT } from "../brokers/sidecarContract.ts";
import type { Settings } from "../settings.ts";
import type { ClosedEndpoint } from "../shared/runtime/closedPort.ts";

/** Returns the sidecar of the first broker, which a probing Job may not reach, or undefined without policies. */
export function closedSidecarEndpoint(settings: Settings): ClosedEndpoint | undefined {
  const [first] = listBrokers(settings);
  if (!settings.security.networkPolicies || first === undefined) return undefined;
  return { host: first.host, port: SIDECAR_CONTRACT.port, path: SIDECAR_CONTRACT.paths.live };
}

/** Development stacks only get a warning, because local clusters often enforce no policies. */
export const requiresEnforcedPolicies = ({ users, profile }: Settings): boolean =>
  users.anonymous !== undefined && profile === "production";

/** Returns the endpoint that Jobs must find closed before they admit anonymous clients, if the stack requires that. */
export const requiredClosedEndpoint = (settings: Settings): ClosedEndpoint | undefined =>
  requiresEnforcedPolicies(settings) ? closedSidecarEndpoint(settings) : undefined;
