/** Decides what the preflight must check before the brokers restart with a stack's listeners. */
import { isAnonymousListener } from "../../kafka/additionalListeners.ts";
import { nodeListeners } from "../../kafka/listeners.ts";
import { clusterTlsOffer } from "../../kafka/security/listenerOptions.ts";
import { buildListenerSets, enabledSecurityModes, usesTls } from "../../kafka/security/modes.ts";
import { requiredClosedEndpoint } from "../networkPolicies/enforcement.ts";
import type { Settings } from "../settings.ts";
import type { ListenerChecks, ListenerPort } from "./job/preflight/listeners.ts";

export function listenerChecks(stack: Settings): ListenerChecks {
  const { security, users } = stack;
  const choosesTls = usesTls(stack) && (security.tlsVersions ?? security.cipherSuites) !== undefined;
  return {
    ...(choosesTls && { tls: clusterTlsOffer(security) }),
    ports: listPorts(stack),
    ...(enabledSecurityModes(stack).includes("plaintext") && { hasPlaintextMode: true }),
    ...(users.anonymous && { anonymous: { closed: requiredClosedEndpoint(stack) } }),
  };
}

const listPorts = (stack: Settings): ListenerPort[] =>
  nodeListeners("combined", buildListenerSets(stack)).map((listener) => {
    const additional = listener.purpose === "ADDITIONAL" ? listener.additional : undefined;
    return {
      name: listener.name,
      port: listener.port,
      isAnonymous: additional !== undefined && isAnonymousListener(additional),
      isInternal: additional?.type === "internal",
    };
  });
