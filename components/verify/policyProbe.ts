/** What the verification Job and the CLI share about the probe that detects unenforced network policies. */
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { SIDECAR_CONTRACT } from "../brokers/sidecarContract.ts";
import type { Settings } from "../settings.ts";

/** An HTTP endpoint that always answers, on a port that the network policies close to the Job. */
export interface PolicyProbeTarget {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** The start of the line in the Job's log that the CLI turns into a warning. */
export const UNENFORCED_POLICIES_PREFIX = "Network policies are not enforced: ";

export const isUnenforcedPoliciesWarning = (line: string): boolean => line.startsWith(UNENFORCED_POLICIES_PREFIX);

/** Returns the sidecar of the first broker, which the verify Job may not reach, or undefined without policies. */
export function policyProbeTarget(settings: Settings): PolicyProbeTarget | undefined {
  const [first] = listBrokers(settings);
  if (!settings.security.networkPolicies || first === undefined) return undefined;
  return { host: first.host, port: SIDECAR_CONTRACT.port, path: SIDECAR_CONTRACT.paths.live };
}
