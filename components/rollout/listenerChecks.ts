/** Decides what the preflight must check before the brokers restart with a stack's listeners. */
import { clusterTlsOffer } from "../../kafka/security/listenerOptions.ts";
import { usesTls } from "../../kafka/security/modes.ts";
import { closedSidecarEndpoint, requiresEnforcedPolicies } from "../networkPolicies/enforcement.ts";
import type { Settings } from "../settings.ts";
import type { ListenerChecks } from "./job/preflight/listeners.ts";

/** Returns undefined for a stack that needs no such check, so that its Job stays the same. */
export function listenerChecks(stack: Settings): ListenerChecks | undefined {
  const { security, users } = stack;
  const choosesTls = usesTls(stack) && (security.tlsVersions ?? security.cipherSuites) !== undefined;
  if (!choosesTls && users.anonymous === undefined) return undefined;
  const closed = requiresEnforcedPolicies(stack) ? closedSidecarEndpoint(stack) : undefined;
  return { ...(choosesTls && { tls: clusterTlsOffer(security) }), ...(users.anonymous && { anonymous: { closed } }) };
}
